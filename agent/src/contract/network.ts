/** `GET /v1/network` (master). */
export interface ClusterNetworkView {
  /** The subnet that the master has given to each node. */
  readonly subnets: Readonly<Record<string, string>>;
  /** The running tasks that reach everything, whatever the cluster's `isolation`. */
  readonly notIsolated: readonly NotIsolatedView[];
}

/** The tasks of one service or job, or of another framework. */
export interface NotIsolatedView {
  readonly framework: string;
  /** The service or job. undefined: the tasks belong to another framework. */
  readonly name: string | undefined;
  /** `cluster`: they have `isolated: false`. */
  readonly network: "bridge" | "host" | "cluster";
  readonly tasks: number;
}
