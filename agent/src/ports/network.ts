import type { Isolation } from "../model/node/cluster-network";

/** The settings of a machine for its part of the cluster network. */
export interface SubnetSettings {
  readonly subnet: string;
  readonly mtu: number;
  /** No task has an address, so a Docker network with outdated options may be made again. */
  readonly isUnused: boolean;
}

/** Each call rejects with cause and remedy. */
export interface NetworkMachine {
  /** Makes Docker's network, and repairs the bridge's flags and the rules in Docker's chains. */
  set(settings: SubnetSettings): Promise<void>;
  /** Starts no program. */
  hasBridge(): boolean;
  /** Whether the bridge exists and filters its packets. Starts no program. */
  isSet(): boolean;
  /** Succeeds if there is nothing to remove. */
  remove(): Promise<void>;
}

export interface TaskAddresses {
  /**
   * Waits until the node can start a task on the cluster network, and then calls `take` with the
   * task's address. Throws ContainerError `refused`.
   */
  assign(taskId: string, take: (address: string) => void): Promise<void>;
}

/** The facts of the cluster network on which a node's packet rules depend. */
export interface NetworkPlace {
  readonly subnet: string;
  readonly ranges: readonly string[];
  /** The addresses of all nodes. */
  readonly nodes: readonly string[];
  readonly isolation: Isolation;
}
