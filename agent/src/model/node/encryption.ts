import type { NodeSubnet } from "./cluster-network";

/**
 * How far a node has switched its encryption on or off, in this order:
 *
 * - `prepared`: it has its device, and only probes use it.
 * - `ready`: its probes have reached all other nodes, except dead ones that have missed the switch.
 * - `routing`: it sends through the tunnel, and still accepts plain traffic.
 * - `sealed`: it neither sends nor accepts plain traffic.
 * - `unsealed`: as `routing`, but on the way to `off`.
 * - `unrouted`: it sends plain traffic, and still accepts the tunnel's.
 */
export const stages = [
  "off",
  "prepared",
  "ready",
  "routing",
  "sealed",
  "unsealed",
  "unrouted",
] as const;
export type Stage = (typeof stages)[number];

/** A node says this about itself to each other node. With `off`, the optional fields are absent. */
export interface Announcement {
  readonly address: string;
  readonly stage: Stage;
  readonly publicKey?: string | undefined;
  /** The largest packet that fits into the tunnel on this node's network. */
  readonly mtu?: number | undefined;
  readonly sshPort?: number | undefined;
  /** Its tasks have their addresses from this subnet. */
  readonly network?: NodeSubnet | undefined;
  /** The node cannot set its device, its routes or its rules. */
  readonly isBroken?: boolean | undefined;
}

/** The addresses of the cluster's nodes by their names, dead nodes included. */
export type Roster = Readonly<Record<string, string>>;

/** The state of a node's tunnel, which carries the cluster network. */
export interface Tunnel {
  readonly mtu: number;
  /** The announcement that the node has applied itself, and tells its peers. */
  readonly own: Announcement;
  /** By name, dead nodes included. */
  readonly peers: Readonly<Record<string, Announcement>>;
  /** The node knows all nodes, and its traffic with the living ones uses the tunnel. */
  readonly isReady: boolean;
  /** The living peers that have not applied `own` yet. */
  readonly untold: readonly string[];
}

export interface EncryptionView {
  /** `encrypted`: every node refuses plain traffic. */
  readonly state: "encrypted" | "incomplete" | "switching-off";
  /** The nodes that delay the next step. */
  readonly waitsFor: readonly string[];
}
