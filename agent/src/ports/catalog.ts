export interface CatalogEntry {
  /** Unique on its node: `covey-task-<task id>` or `covey-agent-<node>`. */
  readonly id: string;
  readonly service: string;
  readonly address: string;
  readonly port: number;
  readonly tags: readonly string[];
  readonly meta: Readonly<Record<string, string>>;
  /**
   * `ttl`: the entry passes only while the agent says so, at least every `ttlMs`. `tcp`: Consul
   * itself connects to address:port every second, for entries that must turn critical when the
   * agent dies. A `tcp` entry passes from the start, because its agent already listens there and
   * DNS need not wait for the first check.
   */
  readonly check:
    | { readonly kind: "ttl"; readonly ttlMs: number }
    | { readonly kind: "tcp"; readonly intervalMs: number };
}

/**
 * The node's own entries in the catalog, and the master's right to sweep those of other nodes.
 * Every call has a deadline and throws Error.
 */
export interface Catalog {
  /**
   * A new `ttl` entry starts critical and a new `tcp` entry passing. A known entry keeps its
   * health.
   */
  register(entry: CatalogEntry): Promise<void>;
  setHealth(id: string, passing: boolean, note: string): Promise<void>;
  /** Succeeds if the entry does not exist. */
  deregister(id: string): Promise<void>;
  /** Ids of Covey's entries that this node's Consul agent holds. */
  listOwn(): Promise<string[]>;
  /**
   * Ids of the own entries that are in the catalog itself, as far as that is known. A master that
   * took this node for dead has removed them, and the node's Consul agent may not notice for a
   * minute or two. Registering them again restores them at once. If the catalog shows another
   * health than the Consul agent, the agent is made to repeat it.
   */
  listEntered(): Promise<string[]>;
  /**
   * Master only: removes all Covey entries of another node and returns their number. If the Consul
   * agent there is alive, it registers them again within a minute or two.
   */
  removeNode(node: string): Promise<number>;
  /** Master only: nodes of this cluster that have entries, whether they are alive or not. */
  listNodes(): Promise<string[]>;
  /** Master only: the names that no node's death takes out of DNS, each with its address. */
  listFixed(): Promise<ReadonlyMap<string, string>>;
  /** Master only: sets the address of such a name. undefined removes the name. */
  setFixed(name: string, address: string | undefined): Promise<void>;
  /** Gives a service a token for its own keys in Consul. Every node gets the same token. */
  grantKeys(service: string): Promise<Record<"token" | "prefix" | "url", string>>;
  /** Ends that token. The keys stay. */
  revokeKeys(service: string): Promise<void>;
  /** undefined: Consul answers and has a leader. Otherwise the reason. */
  ping(): Promise<string | undefined>;
}
