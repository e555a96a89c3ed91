/** The facts about the cluster network that the master, the nodes and the installer share. */
import { addressAt, contains, isBlock, prefixOf, sizeOf } from "./ipv4-block";

export const clusterNetwork = {
  defaultRange: "10.216.0.0/14",
  /** Each node gets a subnet with this prefix. */
  subnetPrefix: 22,
  /** A machine has one, because it has only one node with encryption. */
  bridge: "br-covey-tasks",
  /** The agent writes this file in its state folder before it changes the machine. */
  file: "network",
} as const;

/** From the weakest to the strictest. */
export const isolations = ["off", "report", "scopes", "enforce"] as const;
export type Isolation = (typeof isolations)[number];

/** A plan writes it out. So a stored node without a mode has "off". */
export const defaultIsolation = "scopes" satisfies Isolation;

export function refusesPackets(isolation: string | null | undefined): boolean {
  return isolation === "scopes" || isolation === "enforce";
}

/** The private networks (RFC 1918), and those for carriers (RFC 6598) and benchmarks (RFC 2544). */
const unrouted = [
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "100.64.0.0/10",
  "198.18.0.0/15",
];

/** The provider checks a range too, and does not load zod. */
export const networkRange = {
  rule: `the first address of a private network with a prefix of at most ${clusterNetwork.subnetPrefix}, such as ${clusterNetwork.defaultRange} or 172.24.0.0/16`,
  test: (text: string): boolean =>
    isBlock(text) &&
    prefixOf(text) <= clusterNetwork.subnetPrefix &&
    unrouted.some((one) => contains(one, text)),
} as const;

/** A node's part of the range. */
export interface NodeSubnet {
  readonly range: string;
  readonly subnet: string;
  /** If two nodes announce one subnet, the higher rank has it. The master has confirmed that one later. */
  readonly rank: number;
}

/** These values come from other nodes, and become the input of `wg`, `ip` and `nft`. */
export function isNodeSubnet({ range, subnet, rank }: NodeSubnet): boolean {
  return networkRange.test(range) && isSubnetOf(range, subnet) && Number.isFinite(rank);
}

export function isSubnetOf(range: string, text: string): boolean {
  return isBlock(text) && prefixOf(text) === clusterNetwork.subnetPrefix && contains(range, text);
}

export function subnetsOf(range: string): string[] {
  const size = sizeOf(`/${clusterNetwork.subnetPrefix}`);
  return Array.from(
    { length: sizeOf(range) / size },
    (_, index) => `${addressAt(range, index * size)}/${clusterNetwork.subnetPrefix}`,
  );
}

/** A node asks the master for a subnet, or to confirm the one that it `has`. */
export interface SubnetClaim {
  readonly range: string;
  readonly has?: string | undefined;
}

export function gatewayOf(subnet: string): string {
  return addressAt(subnet, 1);
}

/** No task gets this address, so the self-test changes no packet rule. */
export function selfTestAddressOf(subnet: string): string {
  return addressAt(subnet, 2);
}

/** Some programs take a last octet of 0 or 255 for a network or a broadcast. */
export function taskAddressesOf(subnet: string): string[] {
  return Array.from({ length: sizeOf(subnet) }, (_, index) => addressAt(subnet, index))
    .slice(3)
    .filter((address) => !/\.(0|255)$/.test(address));
}

/** The asked node's part of the cluster network. */
export interface NetworkView {
  readonly range: string;
  /** undefined: the node waits for one. */
  readonly subnet: string | undefined;
  readonly isolation: Isolation;
  /** The network is switched off, but tasks of the node still have addresses. */
  readonly isEnding: boolean;
}
