/** Settings that all containers of a node have in common. */
export interface NodePlace {
  readonly cluster: string;
  readonly node: string;
  /** Host ports are bound on it. */
  readonly address: string;
  /** Docker network that bridge tasks join; undefined: Docker's default bridge. */
  readonly network: string | undefined;
  /** Resolver given to containers; undefined: Docker's own choice. */
  readonly dns: string | undefined;
  readonly dnsSearch: readonly string[];
}
