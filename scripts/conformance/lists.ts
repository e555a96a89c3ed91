/** All parts of Mesos' API, in its order. Each needs a row in the tables. */
import {
  readDeclarations,
  type Declarations,
} from "../../agent/src/compat/mesos/wire/declarations";
import { protoFiles } from "../../agent/src/compat/mesos/wire/proto-files";
import type { Kind } from "./test-file";

/**
 * The status codes that Mesos documents for its HTTP APIs, and 413 and 429, which only Covey uses.
 */
const statusCodes = [200, 202, 307, 400, 401, 403, 404, 405, 406, 409, 413, 415, 429, 501, 503];

export function rowNames(): Readonly<Record<Kind, readonly string[]>> {
  const declared: Declarations = { messages: new Map(), enums: new Map() };
  for (const text of Object.values(protoFiles)) readDeclarations(text, declared);
  const valuesOf = (name: string): string[] => {
    const values = declared.enums.get(`mesos.v1.${name}`);
    if (values === undefined) throw new Error(`the .proto texts have no enum mesos.v1.${name}`);
    return [...values].sort(([, one], [, other]) => one - other).map(([value]) => value);
  };
  // No event has the type UNKNOWN: it represents types that a client does not know.
  const eventsOf = (name: string): string[] =>
    valuesOf(name).filter((value) => value !== "UNKNOWN");
  return {
    call: valuesOf("scheduler.Call.Type"),
    event: eventsOf("scheduler.Event.Type"),
    state: valuesOf("TaskState"),
    status: statusCodes.map(String),
    "operator-call": valuesOf("master.Call.Type"),
    "operator-event": eventsOf("master.Event.Type"),
  };
}
