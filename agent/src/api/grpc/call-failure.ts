/** Says in plain words why a call to another agent failed. gRPC's own texts describe its internals. */
import { type ServiceError, status } from "@grpc/grpc-js";

const causes: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED/, "nothing listens on its port"],
  [/E(HOST|NET)UNREACH|ETIMEDOUT/, "its machine is off or behind a firewall"],
  [/Name resolution failed/, "its host name does not resolve"],
  [/certificate|SSL|TLS/, "the TLS handshake failed"],
  [/^No connection established/, "no connection could be made"],
];
/** The error of the socket, which the library quotes. */
const lastError =
  /Last error: (?:Error[^:]*: )?(.+?)(?: \(\d{4}-[^)]*\))?(?:\. Resolution note:.*)?$/s;

/** How the library's own texts begin. Any other text is the reason that the other agent gave. */
const ofLibrary =
  /^(No connection established|Name resolution failed|Connection dropped|Received RST_STREAM|Stream refused|Call cancelled|Write error|(read|write) E[A-Z]+)/;

export function plainDetails(details: string): string {
  if (!ofLibrary.test(details)) return details;
  const cause = causes.find(([sign]) => sign.test(details))?.[1] ?? "the connection was lost";
  const said = lastError.exec(details)?.[1]?.trim();
  return said === undefined || said === "null" ? cause : `${cause} (${said})`;
}

/** Replaces the error's message, and keeps its `code`. `deadlineMs` is that of the call, if it has one. */
export function explained(error: ServiceError, address: string, deadlineMs?: number): Error {
  const agent = `the agent at ${address}`;
  if (error.code === status.DEADLINE_EXCEEDED && deadlineMs !== undefined)
    error.message = `${agent} did not answer within ${deadlineMs / 1000} s`;
  else if (error.code === status.UNIMPLEMENTED)
    error.message = `${agent} is too old for this request: upgrade it`;
  else error.message = `the call to ${agent} failed: ${plainDetails(error.details)}`;
  return error;
}

/** The other agent is too old for the call. */
export function isUnknownCall(error: unknown): boolean {
  return (error as Partial<ServiceError> | undefined)?.code === status.UNIMPLEMENTED;
}
