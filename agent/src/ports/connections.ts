/** One end of a TCP connection over IPv4. */
export interface End {
  readonly address: string;
  readonly port: number;
}

/** The ends as the socket on this machine has them. */
export interface Connection {
  readonly from: End;
  readonly to: End;
}

/** `peer` is where the packets go. It differs from `to` if packet rules rewrite that address. */
export interface LedConnection extends Connection {
  readonly peer: End;
}

export interface TaskContainer {
  readonly id: string;
  /** The file of its network namespace. */
  readonly namespace: string;
  readonly addresses: readonly string[];
}

/** The peers at these addresses. undefined: all peers. */
export type Peers = readonly string[] | undefined;

/** The TCP connections of this machine and its containers. Each call rejects with the reason. */
export interface Connections {
  /** The open connections whose destination the packet rules have rewritten. A peer may be a subnet. */
  forwarded(peers: Peers): Promise<readonly LedConnection[]>;
  /** The connections that these containers have on the host's network. */
  ofContainers(ids: readonly string[], peers: Peers): Promise<readonly Connection[]>;
  /**
   * Aborts those of the connections that exist in the namespace, and counts them.
   * @param namespace undefined: the host's
   */
  reset(namespace: string | undefined, connections: readonly Connection[]): Promise<number>;
  /** Whether a new connection is neither accepted nor refused in this time. Never rejects. */
  isSilent(end: End, forMs: number): Promise<boolean>;
}
