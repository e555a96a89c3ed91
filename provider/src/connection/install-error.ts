/** The node's setting that caused the error, so that the diagnostic points at its line. */
export type InstallField =
  | "address"
  | "cluster"
  | "consul_binary"
  | "data_dir"
  | "encryption"
  | "firewall"
  | "docker"
  | "docker_socket"
  | "local"
  | "network"
  | "prepare"
  | "runtime"
  | "ssh";

/**
 * A failed step of installing, starting or removing a node. The message names the thing, the value
 * and the way out.
 */
export class InstallError extends Error {
  constructor(
    /** The step, as in `check the Docker engine`. */
    readonly step: string,
    message: string,
    readonly field?: InstallField,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = "InstallError";
  }
}

export function reasonOf(error: unknown): string {
  const { message } = (error ?? {}) as { message?: unknown };
  return typeof message === "string" ? message : String(error);
}
