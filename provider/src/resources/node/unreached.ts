import { InstallError } from "../../connection";

/** ssh2's levels for a connection that was refused, and for a server that did not answer. */
const silences: ReadonlySet<unknown> = new Set(["client-socket", "client-timeout"]);
/**
 * RFC 4254, 5.1: the jump host could not connect. If it forbids the connection, the reason is 1.
 */
const connectFailed = 2;

/**
 * Whether the machine, or the connection to it, is down, so that its state is unknown. A refused
 * login or a changed host key are answers.
 */
export function isUnreached(error: unknown): boolean {
  if (!(error instanceof InstallError) || error.field !== "ssh") return false;
  const { level, reason } = (error.cause ?? {}) as { level?: unknown; reason?: unknown };
  return silences.has(level) || reason === connectFailed;
}
