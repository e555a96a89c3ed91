import type { InputOf, StoredOf } from "./definition/field";
import { choice, flag, list, object, text, whole } from "./definition/field";
import { readStored } from "./definition/read";
import { serviceFields, servicePattern, type ServiceSpec } from "./service";
import { provisionInputFields } from "./task/provision";
import { templateFields } from "./task/task";

export { jobsRole } from "./task/task-labels";

export const jobLimits = {
  parents: 32,
  retries: 100,
  parallel: 1000,
  runsKept: 1000,
  /** Runs that may wait for one another, and missed times that are caught up. */
  waiting: 100,
  /** One-off commands of all jobs at once. */
  oneOffs: 100,
  /** Bounds the default of `startWithinMs`. */
  startWithin: { leastMs: 30_000, mostMs: 24 * 3_600_000 },
  outputKiB: 16 * 1024,
  longestMs: 366 * 24 * 3_600_000,
} as const;

const longest = jobLimits.longestMs;

const keepFields = {
  runs: whole({
    default: 20,
    min: 1,
    max: jobLimits.runsKept,
    says: "How many ended runs are remembered, with their output.",
  }),
  outputKiB: whole({
    default: 1024,
    min: 0,
    max: jobLimits.outputKiB,
    says: "How much of the end of each attempt's output is copied to two other nodes, where it outlives the container and its node. 0 copies none.",
  }),
} as const;

const notifyFields = {
  url: text({
    min: 1,
    max: 4096,
    sensitive: true,
    pattern: { regex: /^https?:\/\/\S+$/, rule: "a URL of http or https" },
    says: "The master sends a POST request with JSON there when a run fails, when one is late, and when the job succeeds again. Webhooks of Slack, Discord, Teams and Google Chat take it.",
  }),
  lateAfterMs: whole({
    optional: true,
    min: 1000,
    max: longest,
    says: "A run is late if it has not succeeded this long after its time. Default: no run is late.",
  }),
} as const;

const {
  health: _health,
  readiness: _readiness,
  member: _member,
  imageBuild: _build,
  dnsNames: _names,
  mayStop: _mayStop,
  beforeStop: _beforeStop,
  problems: _problems,
  loadCommand: _load,
  consulToken: _token,
  ...container
} = templateFields;

/** Work that starts, does something and ends, as it is stored. */
export const jobFields = {
  name: text({
    pattern: servicePattern,
    says: "The job's name: 1 to 63 of a-z, 0-9 and '-'.",
  }),
  scope: serviceFields.scope,
  stack: serviceFields.stack,
  sharedWith: serviceFields.sharedWith,
  survives: serviceFields.survives,
  ...container,
  ports: list({ ...serviceFields.ports, says: "Ports that the container publishes." }),
  constraints: list({ ...serviceFields.constraints, says: "Which nodes may run the job." }),
  schedule: text({
    optional: true,
    min: 1,
    max: 256,
    says: "When it runs: five cron fields such as `0 2 * * *`, a name such as `@daily`, or an ISO 8601 repeat such as `R/2026-01-01T02:00:00Z/PT24H`. Without `schedule` and `after` it runs on request.",
  }),
  timeZone: text({
    optional: true,
    min: 1,
    max: 64,
    says: "The IANA time zone of the schedule, such as `Europe/Berlin`. Default: `UTC`.",
  }),
  /**
   * Calendar time. Earlier times of the schedule, and earlier successes of the jobs in `after`, do
   * not count. Set when the job is stored with another schedule or other parents.
   */
  sinceMs: whole({ internal: true, optional: true, min: 0, max: Number.MAX_SAFE_INTEGER }),
  after: list({
    optional: true,
    of: text({ pattern: servicePattern }),
    max: jobLimits.parents,
    says: "Names of other jobs. This job runs once for each round in which all of them succeed, and stands for the time of the run that began the round. If they do not descend from one job, it runs once whenever all of them have succeeded since its last run.",
  }),
  beforeUpdate: text({
    optional: true,
    since: "0.6.0",
    pattern: servicePattern,
    says: "The name of a job that must succeed before this one is created or gets another container, as for a database's migration. Until then the former definition stays and runs. Jobs and services that name the same job share one run for a release.",
  }),
  retries: whole({
    optional: true,
    unless: 0,
    min: 0,
    max: jobLimits.retries,
    says: "How often a failed attempt is repeated. Default: 0.",
  }),
  retryDelayMs: whole({
    optional: true,
    min: 0,
    max: longest,
    says: "The pause before the first retry. Each further pause is twice as long, an hour at most. Default: 10000.",
  }),
  timeoutMs: whole({
    optional: true,
    min: 1000,
    max: longest,
    says: "An attempt that runs longer is stopped and has failed. Default: no limit.",
  }),
  startWithinMs: whole({
    optional: true,
    min: 1000,
    max: longest,
    says: "A run that waits this long for a node or a volume, while none of its containers runs, has failed. Default: 24 hours, or until the schedule's next time if that would be skipped or would replace the run, but 30 seconds at least.",
  }),
  overlap: choice({
    words: ["skip", "queue", "replace", "allow"],
    default: "skip",
    says: 'What happens when a run is due while the previous one still runs. `"skip"`: the new run is skipped. `"queue"`: it waits. `"replace"`: the previous run is stopped first. `"allow"`: both run.',
  }),
  missed: choice({
    words: ["latest", "all", "none"],
    default: "latest",
    says: 'What happens to times that passed while no master could start the job. `"latest"`: it runs once, for the last of them. `"all"`: it runs for each, one after the other, 100 at most. `"none"`: a time that is more than a minute past is skipped.',
  }),
  missedWithinMs: whole({
    optional: true,
    min: 1000,
    max: longest,
    says: "Times that passed longer ago are skipped. Default: no limit.",
  }),
  mayRepeat: flag({
    optional: true,
    unless: false,
    says: "The job may run twice for the same time. If its node is lost, it starts anew elsewhere at once. Otherwise the run waits until the node is back or is declared gone.",
  }),
  yields: flag({
    optional: true,
    unless: false,
    says: "For a job that may repeat: attempts use spare capacity and can be preempted. They then start again, which costs no retry.",
  }),
  everywhere: flag({
    optional: true,
    unless: false,
    says: "Each run has one container on every node that meets the constraints.",
  }),
  parallel: whole({
    optional: true,
    unless: 1,
    min: 1,
    max: jobLimits.parallel,
    says: "Each run has this many containers. Each finds its number, from 0, in `COVEY_JOB_INDEX`. Default: 1.",
  }),
  keep: object({
    default: {},
    fields: keepFields,
    says: "How much is remembered of ended runs.",
  }),
  notify: object({
    optional: true,
    fields: notifyFields,
    says: "Who is told about trouble.",
  }),
} as const;

export type JobSpec = StoredOf<typeof jobFields>;

/** A job with the service's container and constraints, and without its checks, ports and names in DNS. */
export function jobLike(service: ServiceSpec): JobSpec {
  const taken = ["name", "scope", "constraints", ...Object.keys(container)];
  const fields = Object.entries(service).filter(([name]) => taken.includes(name));
  return readStored(jobFields, Object.fromEntries(fields));
}

/** The fields as the API takes them, where they differ from the stored ones. */
export const jobInputFields = {
  ...jobFields,
  provision: object({ optional: true, fields: provisionInputFields }),
} as const;

export type JobInput = InputOf<typeof jobInputFields>;
