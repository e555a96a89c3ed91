import type { StoredOf } from "../definition/field";
import { choice, command, flag, map, text, whole } from "../definition/field";
import { headerLimits, taskLimits } from "./limits";

/** RFC 9110, 5.1 and 5.5: a token, and no control characters. */
export const headerPatterns = {
  name: {
    regex: /^(?!connection$|content-length$|transfer-encoding$)[!#$%&'*+.^_`|~0-9A-Za-z-]{1,128}$/i,
    rule: "the name of a header, of letters, digits and '-', other than Connection, Content-Length and Transfer-Encoding, which are the check's own",
  },
  value: { regex: /^[\t\x20-\x7e]{0,1024}$/, rule: "at most 1024 printable ASCII characters" },
} as const;

export const longestGraceMs = 3_600_000;

/** Rails or a JVM can take minutes to start on a busy node. */
export const usualStartMs = 300_000;

/** Longer than a database's failover or the lock of a migration, which a new instance would not mend. */
export const usualReplaceAfterMs = 120_000;

/** Beside `replaceAfterMs`, only agents of 0.5.0 go by `maxFailures`. They get the highest value. */
export const mostFailures = 100;

/** Readiness is checked more often during its grace period. Its `maxFailures` has no effect. */
export const readinessPace = { graceMs: 10_000, maxFailures: 1 } as const;

const checkKinds = ["http", "tcp", "grpc", "command"] as const;

/**
 * The question of a check. Health and readiness have these fields in common. Only its pace changes in
 * place: a wrong question to all instances at once would get all of them killed, while a rolling
 * update stops at the first.
 */
export const askedFields = {
  kind: choice({ wire: 1, words: checkKinds, says: "How the instance is asked." }),
  /** The name of one of the task's ports; '' for kind `command`. */
  port: text({
    wire: 2,
    default: "",
    max: 15,
    says: "Name of the port to check; needed by all but `command`.",
  }),
  /** Kind `http` only. */
  path: text({
    wire: 3,
    default: "/",
    max: 1024,
    pattern: { regex: /^\//, rule: "a path beginning with '/'" },
    says: "An HTTP GET of this path must answer 2xx or 3xx.",
  }),
  /** Kind `http` only. */
  headers: map({
    optional: true,
    wire: 13,
    keys: headerPatterns.name,
    of: text({ pattern: headerPatterns.value }),
    max: headerLimits.entries,
    says: "With `http`: headers of the request, such as `Host` for a server that answers to its domain only. Whoever may see the service sees them.",
  }),
  /** Kind `grpc` only: the service on the server to ask for. Absent: the server as a whole. */
  service: text({
    optional: true,
    wire: 8,
    max: 256,
    says: 'This service of `grpc.health.v1.Health` must be serving; `""` is the server as a whole.',
  }),
  /** Kind `command` only. */
  command: command({
    optional: true,
    wire: 9,
    max: taskLimits.commandWords,
    says: "This command runs in the container, as a list of words, and must exit with 0.",
  }),
  intervalMs: whole({
    inPlace: true,
    wire: 4,
    default: 1000,
    min: 100,
    max: 3_600_000,
    says: "Time from one check to the next.",
  }),
  timeoutMs: whole({
    inPlace: true,
    wire: 5,
    default: 1000,
    min: 50,
    max: 60_000,
    says: "A check without an answer in this time has failed.",
  }),
  minSuccesses: whole({
    inPlace: true,
    optional: true,
    wire: 10,
    min: 1,
    max: 100,
    says: "Successes in a row after which the instance is healthy (again). Default: 1.",
  }),
  minFailures: whole({
    inPlace: true,
    optional: true,
    wire: 11,
    min: 1,
    max: 100,
    says: "Failures in a row after which the instance leaves DNS; if its port refuses connections, one is enough. Default: 3.",
  }),
} as const;

const maxFailures = {
  inPlace: true,
  wire: 7,
  min: 1,
  max: mostFailures,
  says: "Failures in a row after which the instance is replaced at once, even together with all others. Default: `replace_after_ms` decides.",
} as const;

/** A health check as the API takes it. */
export const healthInputFields = {
  ...askedFields,
  graceMs: whole({
    inPlace: true,
    wire: 6,
    default: usualStartMs,
    min: 0,
    max: longestGraceMs,
    says: "How long a start may take. Until its first success, an instance is not replaced within this time.",
  }),
  replaceAfterMs: whole({
    inPlace: true,
    optional: true,
    wire: 14,
    since: "0.6.0",
    withoutIt: `it is replaced after ${mostFailures} failures in a row`,
    min: 0,
    max: 86_400_000,
    says: `An instance that has failed for this long is replaced, but only when the successor of the one before it has started. Default: ${usualReplaceAfterMs}.`,
  }),
  maxFailures: whole({ ...maxFailures, optional: true }),
} as const;

/** A check by which the worker finds out whether a task's process works. */
export const checkFields = {
  ...healthInputFields,
  maxFailures: whole({ ...maxFailures, default: mostFailures }),
  /**
   * Kind `tcp` only: the worker looks at the container's sockets, and does not connect. Nobody has
   * asked for this check, and servers log empty connections or, as MariaDB does, ban their source.
   */
  passive: flag({
    internal: true,
    optional: true,
    unless: false,
    wire: 15,
    since: "0.6.0",
    withoutIt: "the agent connects to the port",
  }),
  /** Time from the start to the first check. */
  delayMs: whole({
    internal: true,
    optional: true,
    wire: 12,
    min: 0,
    max: 3_600_000,
  }),
} as const;

export type HealthCheck = StoredOf<typeof checkFields>;

/**
 * One failure is not enough. If all instances wait a second for the same database, they would leave
 * DNS together, and a slow service would become an unreachable one. Kubernetes and Swarm wait for
 * three, too.
 */
export const usualMinFailures = 3;
