import { askedFields, serviceInputFields, templateFields } from "@covey/agent/contract";
import { usualReplaceAfterMs } from "@covey/agent/contract";
import type { ServiceInput, ServiceView } from "@covey/agent/contract";
import { attributes, custom, exactlyOneOf, lengthBetween, stringMatches } from "../../plugin";
import type { Model, Validator } from "../../plugin";
import { attributesOf } from "../defined/attributes";
import { inputOf, modelOf } from "../defined/convert";

/**
 * The API has the kind of a check as a field. Terraform has an attribute for each kind instead, so
 * that a configuration reads `health = { http = "/ready", port = "web" }`.
 */
const { kind, port, path, service, command, ...sameAsked } = askedFields;
const { graceMs, replaceAfterMs, maxFailures } = serviceInputFields.health.fields;
const watched = { graceMs, replaceAfterMs, maxFailures };

const { bool, single, string } = attributes;

const asked = {
  http: string({
    optional: true,
    validators: [stringMatches(path.pattern.regex, path.pattern.rule)],
    description: path.says,
  }),
  tcp: bool({
    optional: true,
    validators: [
      custom("true", (value) => (value ? undefined : "leave tcp out instead of setting it false")),
    ],
    description: "The port must accept connections.",
  }),
  grpc: string({
    optional: true,
    validators: [lengthBetween(0, service.max)],
    description: service.says,
  }),
  port: string({
    optional: true,
    validators: [lengthBetween(1, port.max)],
    description: port.says,
  }),
  ...attributesOf({ command, ...sameAsked }),
} as const;

type Fields = Readonly<Record<string, unknown>>;

const headersOfHttp: Validator<Fields> = custom(
  "combined with `http` if it has headers",
  ({ headers, http }) =>
    http === null && headers !== null ? "headers belong to http: leave them out" : undefined,
);

/** Accepts values that are not known yet. */
const portWhereAsked: Validator<Fields> = custom(
  "given a port with http, tcp and grpc, and none with command",
  ({ port, command }) => {
    const hasCommand = Array.isArray(command);
    if (hasCommand && typeof port === "string") return "a command asks no port: leave port out";
    if (!hasCommand && command === null && port === null) return "port is missing";
    return undefined;
  },
);

const oneLimit: Validator<Fields> = custom(
  "given `replace_after_ms` or `max_failures`, not both",
  ({ replace_after_ms: afterMs, max_failures: failures }) =>
    afterMs !== null && failures !== null
      ? "replace_after_ms and max_failures both say when an instance is replaced: leave out one of the two"
      : undefined,
);

const validators = [exactlyOneOf("http", "tcp", "grpc", "command"), portWhereAsked, headersOfHttp];

export const healthAttribute = single(
  { ...asked, ...attributesOf(watched) },
  {
    optional: true,
    validators: [...validators, oneLimit],
    description: templateFields.health.says,
  },
);

export const readinessAttribute = single(asked, {
  optional: true,
  validators,
  description: templateFields.readiness.says,
});

type Readiness = Model<{ readonly attributes: typeof asked }>;
type Health = Model<{ readonly attributes: typeof asked }> & ReturnType<typeof watchedModel>;
type Check = NonNullable<ServiceView["spec"]["health"]>;
type ReadinessInput = NonNullable<ServiceInput["readiness"]>;

export function healthInput(health: Health): NonNullable<ServiceInput["health"]> {
  return { ...readinessInput(health), ...inputOf(watched, health) };
}

export function readinessInput(check: Readiness): ReadinessInput {
  return {
    ...inputOf(sameAsked, check),
    ...kindInput(check),
    ...(check.port !== null && { port: check.port }),
  };
}

function kindInput({ http, grpc, command }: Readiness): ReadinessInput {
  if (http !== null) return { kind: "http", path: http };
  if (command !== null) return { kind: "command", command };
  if (grpc === null) return { kind: "tcp" };
  return grpc === "" ? { kind: "grpc" } : { kind: "grpc", service: grpc };
}

/** The model has none of the limits that the cluster has filled in. */
function watchedModel(check: Check, isTimeGiven = false) {
  const { graceMs, replaceAfterMs } = check;
  if (replaceAfterMs === undefined) return modelOf(watched, check, null);
  const isUsual = replaceAfterMs === usualReplaceAfterMs && !isTimeGiven;
  return modelOf(watched, isUsual ? { graceMs } : { graceMs, replaceAfterMs }, null);
}

export function healthModel(check: Check, prior: Health | null): Health {
  const isTimeGiven = typeof prior?.replace_after_ms === "number";
  return { ...readinessModel(check, prior), ...watchedModel(check, isTimeGiven) };
}

export function readinessModel(check: Check, prior: Readiness | null): Readiness {
  const { kind, path, port, service = "", command = null } = check;
  return {
    ...modelOf(sameAsked, check, prior),
    http: kind === "http" ? path : null,
    tcp: kind === "tcp" ? true : null,
    grpc: kind === "grpc" ? service : null,
    command: kind === "command" ? command : null,
    port: kind === "command" ? null : port,
  };
}
