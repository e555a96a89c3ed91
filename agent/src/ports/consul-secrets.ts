/** The secrets of a managed Consul. Each method may be repeated, and throws Error. */
export interface ConsulSecrets {
  /** Makes all of Consul accept this management token too, and encrypt its gossip with this key. */
  add(token: string, gossipKey: string): Promise<void>;
  /** Deletes Covey's management tokens other than this agent's. */
  dropOthers(): Promise<void>;
}
