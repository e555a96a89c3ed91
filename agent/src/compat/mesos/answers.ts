/** How both of Mesos' APIs answer. */
import { ControlError } from "../../ports/control";
import type { SchedulerAnswer, SchedulerRequest } from "../../ports/control/scheduler-door";
import type { MediaType } from "./codec";
import { CallRefused, MesosCodecError } from "./refusal";

export function inSeconds(seconds: number): Record<string, string> {
  return { "retry-after": `${seconds}` };
}

/** Throws CallRefused. */
export function answerTypeOf({ accept }: SchedulerRequest): MediaType {
  const type = acceptedType(accept);
  if (type !== undefined) return type;
  throw new CallRefused(
    406,
    "Expecting 'Accept' to allow 'application/json' or 'application/x-protobuf'",
  );
}

const faultStatus: Readonly<Record<ControlError["fault"], number>> = {
  "not-found": 400,
  invalid: 400,
  gone: 400,
  forbidden: 403,
  conflict: 409,
  "store-unavailable": 503,
  recovering: 503,
  deposed: 503,
};

/** A refusal in plain text, as in Mesos. Internal faults are thrown on. */
export function refusalAnswer(error: unknown): SchedulerAnswer {
  const text = { "content-type": "text/plain; charset=utf-8" };
  if (error instanceof CallRefused)
    return { status: error.status, headers: { ...text, ...error.headers }, body: error.message };
  if (error instanceof MesosCodecError) return { status: 400, headers: text, body: error.message };
  if (!(error instanceof ControlError)) throw error;
  const status = faultStatus[error.fault];
  const seconds = error.fault === "store-unavailable" ? 5 : 1;
  const headers = status === 503 ? { ...text, ...inSeconds(seconds) } : text;
  return { status, headers, body: error.message };
}

/**
 * The first type that the client accepts; JSON comes before protobuf, as in Mesos. undefined: it
 * accepts neither.
 */
export function acceptedType(accept: string | undefined): MediaType | undefined {
  const ranges = (accept ?? "*/*").split(",").flatMap(acceptedRange);
  const types: readonly MediaType[] = ["application/json", "application/x-protobuf"];
  return types.find((type) =>
    ranges.some((range) => range === type || range === "application/*" || range === "*/*"),
  );
}

/** A weight matters only if it is zero (RFC 9110, 12.4.2). */
function acceptedRange(text: string): string[] {
  const [range = "", ...parameters] = text.split(";").map((part) => part.trim().toLowerCase());
  const refused = parameters.some((parameter) => /^q=0(\.0*)?$/.test(parameter));
  return refused || range === "" ? [] : [range];
}
