import type { MemberView, VolumeView } from "@covey/agent/contract";

export interface ClusterNow {
  readonly members: readonly Pick<MemberView, "name" | "address" | "status">[];
  readonly volumes: readonly VolumeView[];
}

/** The servers that one plan takes from a cluster. */
export interface LostServers extends ClusterNow {
  readonly voters: readonly string[];
  /** Nodes that stay in the program, and get a server that does not exist yet. */
  readonly replaced: Set<string>;
  /** Nodes that are installed anew in a known place. Their former server may stay. */
  readonly moved: Set<string>;
  /** Nodes that leave the program together with their server. */
  readonly removed: Set<string>;
}
