/**
 * Frameworks go on after many failures: the store is down, the term is over, a node does not answer.
 * Such failures are standing problems, and are not logged. A programming error is logged.
 */
import { errorMessage } from "../../model/error-message";
import type { FrameworkHost } from "../../ports/framework";

type Host = Pick<FrameworkHost, "log">;

export const unexpectedError = "a framework hit an internal error and goes on";

/** JavaScript itself throws these. Ports report their failures with other classes. */
const unexpectedNames = ["TypeError", "RangeError", "ReferenceError", "SyntaxError", "URIError"];
/** These messages quote only code. Others may quote a value, which may be a secret. */
const harmless =
  /^(Cannot (read|set) properties of \w+ \(\w+ '\w{1,24}'\)|[\w.()]+ is not (a function|iterable|defined))$/;

/** @param work what has failed: `removing retired services` */
export function logIfUnexpected(host: Host, work: string, error: unknown): void {
  // Not `instanceof`, which fails for an error from another realm.
  const { name = "", stack = "" } = Object(error) as Partial<Error>;
  if (!unexpectedNames.includes(name)) return;
  const message = errorMessage(error);
  const title = harmless.test(message) ? `${name}: ${message}` : name;
  const calls = stack
    .split("\n")
    .slice(message.split("\n").length)
    .filter((line) => line.startsWith("    at "));
  host.log.error(unexpectedError, { work, error: [title, ...calls].join("\n") });
}

/** The handler for a rejection after which the framework goes on without the result. */
export function tolerate(host: Host, work: string): (error: unknown) => undefined {
  return (error) => {
    logIfUnexpected(host, work, error);
    return undefined;
  };
}
