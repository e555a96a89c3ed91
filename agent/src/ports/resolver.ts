/** Resolves names as the machine does: from its hosts file, then by DNS. */
export interface Resolver {
  /**
   * At least one IPv4 address, the preferred one first. Rejects if there is none, or no answer
   * within some seconds.
   */
  resolve(name: string): Promise<readonly string[]>;
  /** As `resolve`, for IPv6. Nodes do not use these addresses, but visitors and authorities do. */
  resolveIpv6?(name: string): Promise<readonly string[]>;
}
