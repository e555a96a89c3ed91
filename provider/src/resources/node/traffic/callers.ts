/** Finds the other machines that have connected to a machine. */
import { BlockList, isIPv6 } from "node:net";
import { firewall } from "@covey/agent/contract";
import type { Connection, InterfaceAddress } from "../../../connection";
import scripts from "./generated.json";

export interface Caller {
  readonly from: string;
  /** The machine's address that it has called. */
  readonly to: string;
  readonly port: number;
}

const deadlineMs = 60_000;
const entry = /^\S+ +\d+ (?:tcp|udp) .*?src=(\S+) dst=(\S+) sport=\d+ dport=(\d+)/;
/** Docker's default bridge, and the bridges of other networks. */
const dockerBridge = /^(docker|br-)/;

/**
 * The kernel remembers a closed connection for up to two minutes. The machine itself and its
 * containers do not count.
 * @param known addresses and networks that do not count either
 * @returns undefined: the machine does not tell
 */
export async function callersOf(
  connection: Connection,
  known: readonly string[],
): Promise<Caller[] | undefined> {
  const words = [`PATH=${firewall.path}`, "/bin/sh", "-c", scripts.connections];
  const { code, stdout } = await connection.run("env", words, deadlineMs);
  return code === 0 ? callersIn(stdout, await connection.addresses(), known) : undefined;
}

export function callersIn(
  listing: string,
  own: readonly InterfaceAddress[],
  known: readonly string[],
): Caller[] {
  const local = own.map(({ interface: name, address, prefix }) =>
    dockerBridge.test(name) ? `${address}/${prefix}` : address,
  );
  const isKnown = matcherOf(["127.0.0.0/8", "::1", ...local, ...known]);
  // The machine's IPv6 addresses are not listed, but a call to another machine's port of a task is rare.
  const isOwn = (to: string): boolean => isIPv6(to) || own.some(({ address }) => address === to);
  return listing.split("\n").flatMap((line) => {
    const [, from, to = "", port] = entry.exec(line) ?? [];
    // A scanner that got no answer loses nothing.
    if (from === undefined || line.includes("[UNREPLIED]")) return [];
    return isOwn(to) && from !== to && !isKnown(from) ? [{ from, to, port: Number(port) }] : [];
  });
}

function matcherOf(networks: readonly string[]): (address: string) => boolean {
  const familyOf = (address: string) => (isIPv6(address) ? "ipv6" : "ipv4");
  const list = new BlockList();
  for (const [address = "", prefix] of networks.map((one) => one.split("/")))
    if (prefix === undefined) list.addAddress(address, familyOf(address));
    else list.addSubnet(address, Number(prefix), familyOf(address));
  return (address) => list.check(address, familyOf(address));
}
