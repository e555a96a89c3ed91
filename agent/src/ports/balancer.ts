import type { RequestReport } from "../model/requests";

/** A request or a TCP session that HAProxy has passed on to a server. */
export interface BalancerStream {
  /** `ADDRESS:PORT` */
  readonly server: string;
  readonly isHttp: boolean;
  /** Below 100: there is no answer yet. */
  readonly status: number;
  readonly niceness: number;
  /** It has been open for a second or longer. */
  readonly isSlow: boolean;
}

/** HAProxy in one instance of a load balancer on this node. Calls go one at a time. */
export interface BalancerLine {
  /**
   * Sends commands of HAProxy's runtime API in their order, and resolves to the answers. undefined:
   * HAProxy does not listen, because it has not started or is stopping. Rejects if the container
   * cannot be reached.
   */
  ask(commands: readonly string[]): Promise<string[] | undefined>;
  /** Also of a HAProxy that is stopping. Rejects if the container cannot be reached. */
  streams(): Promise<BalancerStream[]>;
  /** Leaves the files, by name, with which HAProxy starts. Later ones replace them until it does. */
  seed(files: Readonly<Record<string, string>>): Promise<void>;
  close(): void;
}

export type OpenBalancerLine = (taskId: string) => BalancerLine;

/**
 * The requests that an instance of a load balancer has not reported yet, about once a second while it
 * has any. Ends after the last report of an instance that stops. Throws if the container cannot be
 * reached.
 */
export type FollowReports = (
  taskId: string,
  signal: AbortSignal,
) => AsyncIterable<readonly RequestReport[]>;
