import type { TerraformResource } from "../engine";
import type { Cloud } from "./cloud";

/** One rule of a cloud's firewall. */
export interface Opening {
  readonly protocol: string;
  readonly port: number;
  /** Networks in CIDR form. */
  readonly from: readonly string[];
}

export interface Order {
  readonly number: number;
  /** The server's name in the cloud. */
  readonly name: string;
  readonly address: string;
  readonly userData: string;
  readonly spread: boolean;
}

export interface Machine {
  readonly id: string;
  /** It is known only when the server exists, and it survives a power-off. */
  readonly publicAddress: string;
}

/** A cluster's network and firewall in one cloud. */
export interface Site {
  /** The most servers in the spread group that leave room for one successor. */
  readonly spreadMost: number;
  /** A node is reachable only while these exist. */
  readonly ways: readonly TerraformResource[];
  /** The last number of a server's private address. */
  hostNumberOf(number: number): number;
  /** @param pool tells the calls of `addServers` apart */
  makerOf(pool: string, cloud: Cloud): (order: Order) => Machine;
}

/** The address in a /24 with this last number. */
export function addressIn(range: string, last: number): string {
  return range.replace(/0\/24$/, String(last));
}
