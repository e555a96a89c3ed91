import type { askedFields, HealthCheck, healthInputFields } from "../model/task/health";
import { mostFailures, usualReplaceAfterMs } from "../model/task/health";
import type { ParsedOf } from "./from-definition";
import type { RuleProblem } from "./rule";

type Health = ParsedOf<typeof healthInputFields>;
type Check = ParsedOf<typeof askedFields> & Partial<Health>;

interface Port {
  readonly name: string;
  readonly protocol: "tcp" | "udp";
}

/** The faults of a check, given the ports of its service. */
export function checkProblems(check: Check | undefined, ports: readonly Port[]): RuleProblem[] {
  if (!check) return [];
  const { kind, port, command, service } = check;
  return [
    ...(kind === "command" ? ofCommand(check) : ofPort(port, ports, kind)),
    ...(kind !== "command" && command !== undefined
      ? [{ path: ["command"], message: `belongs to kind 'command', and this is '${kind}'` }]
      : []),
    ...(kind !== "http" && check.headers !== undefined
      ? [{ path: ["headers"], message: `belong to kind 'http', and this is '${kind}'` }]
      : []),
    ...(kind !== "grpc" && service !== undefined
      ? [{ path: ["service"], message: `belongs to kind 'grpc', and this is '${kind}'` }]
      : []),
    ...ofReplacement(check),
  ];
}

/** A stored check has both fields, and may be put again as it is. */
function ofReplacement({ replaceAfterMs, maxFailures = mostFailures }: Check): RuleProblem[] {
  if (replaceAfterMs === undefined || maxFailures === mostFailures) return [];
  const message = `${maxFailures} contradicts replaceAfterMs, which also says when an instance is replaced: leave out one of the two`;
  return [{ path: ["maxFailures"], message }];
}

function ofCommand({ command, port }: Check): RuleProblem[] {
  return [
    ...(command === undefined ? [{ path: ["command"], message: "must say what is run" }] : []),
    ...(port === "" ? [] : [{ path: ["port"], message: "a command asks no port: leave it out" }]),
  ];
}

function ofPort(port: string, ports: readonly Port[], kind: string): RuleProblem[] {
  if (port === "") return [{ path: ["port"], message: `kind '${kind}' needs one` }];
  const asked = ports.find(({ name }) => name === port);
  if (asked?.protocol === "tcp") return [];
  const has = ports.length > 0 ? ports.map(({ name }) => name).join(", ") : "none";
  const message = asked
    ? `'${port}' is a UDP port, which kind '${kind}' cannot ask: name a TCP port, or use kind 'command'`
    : `'${port}' is no port of this service; it has ${has}`;
  return [{ path: ["port"], message }];
}

/** The check as it is stored. */
export function toHealthCheck({ maxFailures, ...check }: Health): HealthCheck {
  if (maxFailures !== undefined) return { ...check, maxFailures };
  const { replaceAfterMs = usualReplaceAfterMs } = check;
  return { ...check, replaceAfterMs, maxFailures: mostFailures };
}
