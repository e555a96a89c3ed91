/** Both in base64. */
export interface KeyPair {
  readonly privateKey: string;
  readonly publicKey: string;
}

export interface WireguardDevice extends KeyPair {
  readonly mtu: number;
  readonly peers: readonly {
    readonly address: string;
    readonly publicKey: string;
    /** The peer's part of the cluster network. */
    readonly subnet?: string | undefined;
  }[];
}

/** Everything that the encryption sets on a machine. */
export interface WireguardSettings {
  readonly device: WireguardDevice;
  /** The content of the node's table, in the language of nftables. */
  readonly packetRules: string;
  /** In the spelling of `listRoutingRules`. */
  readonly routingRules: readonly string[];
  /** These addresses are reached through the device or not at all. */
  readonly routed: readonly string[];
  /** So are these ranges of the cluster network, apart from the node's own subnet. */
  readonly ranges: readonly string[];
}

export interface WireguardMachine {
  newKeys(): KeyPair;
  /** The MTU of the interface that has the node's address. */
  uplinkMtu(): Promise<number>;
  /**
   * Repairs what differs, and keeps the tunnel's sessions. If one part fails, it still sets the
   * others, and then rejects with cause and remedy.
   */
  set(settings: WireguardSettings): Promise<{ readonly isNewDevice: boolean }>;
  remove(): Promise<void>;
  /** Whether the peer's agent answers an IP packet of this size. */
  echo(address: string, bytes: number): Promise<boolean>;
  /** Whether the kernel has the packet rules of a sealed node. Starts no program. */
  isSealed(): Promise<boolean>;
  /** Whether the ranges that were last set still lead into the device. Starts no program. */
  hasRanges(): boolean;
}
