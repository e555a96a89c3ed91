import type { LinkPort } from "../model/link-ports";
import type { ScopeTable } from "../model/node/scope-table";

/** An entry of the catalog whose own check passes. */
export interface LinkInstance {
  /** The address of its node. */
  readonly address: string;
  /** Its own address on the cluster network. */
  readonly taskAddress?: string | undefined;
  readonly ports: readonly LinkPort[];
  /** false: Consul misses the node's Consul agent. The instance itself may well answer. */
  readonly isNodeSeen: boolean;
}

/**
 * Calls back later with all instances of a catalog service, and again after each change, but not
 * while the catalog does not answer. Returns the function that ends the watch.
 */
export type WatchInstances = (
  service: string,
  listener: (instances: readonly LinkInstance[]) => void,
) => () => void;

/** Calls back later with the node's table, and after each change. Returns the function that ends the watch. */
export type WatchScopes = (listener: (table: ScopeTable) => void) => () => void;
