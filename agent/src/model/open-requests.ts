/** What the node of an instance that stops needs to know, so that its stop cuts no request. */

/** The node asks the master this. */
export interface StopQuestion {
  readonly service: string;
  /** The instance's `ADDRESS:PORT` for each of its ports. */
  readonly servers: readonly string[];
}

export interface StopAnswer {
  /** The nodes with an instance of a load balancer. undefined: a new master does not know them yet. */
  readonly nodes?: readonly string[] | undefined;
  /** No other instance would take the service's requests. */
  readonly isLast: boolean;
}

/**
 * The answer of a node about all its load balancers. WebSockets, event streams and TCP sessions do
 * not count, because they never end by themselves.
 */
export interface OpenRequests {
  readonly open: number;
  /** How many of them have been open for a second or longer. */
  readonly slow: number;
  /** A domain still leads to the instance, so more requests may come. */
  readonly isRouted: boolean;
  /** The longest time-out of the load balancers that are concerned. */
  readonly timeoutMs: number;
}

export const noOpenRequests: OpenRequests = { open: 0, slow: 0, isRouted: false, timeoutMs: 0 };

/** The default of a load balancer's `serverTimeout`. */
export const usualRequestTimeoutMs = 60_000;
