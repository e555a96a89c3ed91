/** Reported if the port is closed. More patience would not help. */
export const nothingListens = "connection refused";

/** A short reason why a probe has failed. `late`: the reason, if the answer took too long. */
export type ProbeFault = string | { readonly late: string };

/** `what` did not come. */
export function tooLate(what: string, timeoutMs: number): ProbeFault {
  return { late: `${what} within ${timeoutMs} ms` };
}

/** An HTTP check with more than a path. */
export interface HttpQuestion {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** A TCP socket that listens. */
export interface Listener {
  /** `0.0.0.0` for every address, also of IPv6. Another address of IPv6 is `::1` or `ipv6`. */
  readonly address: string;
  readonly port: number;
  /** How many connections wait for the program to accept them. Absent: none. */
  readonly waiting?: number;
}

/**
 * The TCP sockets in a running container's network. undefined: the agent cannot see them, as when Docker
 * runs in a virtual machine.
 */
export interface ContainerSockets {
  /** How many listen or are connected. This costs next to nothing. */
  count(pid: number): number | undefined;
  /** How many connections have ever come in, to any port, whether the program has accepted them or not. */
  arrivals(pid: number): number | undefined;
  /** This costs some milliseconds of a processor. It may stop when one of them `isEnough`. */
  listeners(
    container: { readonly id: string; readonly pid: number },
    isEnough: (one: Listener) => boolean,
  ): Promise<readonly Listener[] | undefined>;
}

/** Probes a task's port once. undefined: healthy. */
export interface Prober {
  http(
    address: string,
    port: number,
    asked: string | HttpQuestion,
    timeoutMs: number,
  ): Promise<ProbeFault | undefined>;
  /** `service` '' means the server as a whole. */
  grpc(
    address: string,
    port: number,
    service: string,
    timeoutMs: number,
  ): Promise<ProbeFault | undefined>;
  tcp(address: string, port: number, timeoutMs: number): Promise<ProbeFault | undefined>;
  readonly sockets?: ContainerSockets;
  /**
   * Whether programs on this machine wait for a processor most of the time. A late answer then
   * says more about the node than about the task. undefined: nobody can tell.
   */
  readonly overloaded?: () => boolean;
}
