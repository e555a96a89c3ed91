/** The facts about a node's WireGuard that the agent and the installer share. */
import { firewallTable } from "./firewall";
import type { RunProgram } from "./host-firewall";

export const wireguard = {
  /** A machine has one. Its alias is the `encryptionTable` of the node that owns it. */
  device: "covey-wg",
  port: 7443,
  /** Agents answer each other's probes on this UDP port, inside the tunnel. */
  probePort: 7444,
  mtu: { least: 576, usual: 1420, most: 8920 },
  /** The agent writes this file in its state folder before it changes the machine. */
  file: "encryption",
  routingTables: { peers: 7443, probes: 7444 },
  /** Marks the routes of the cluster network in the main table. iproute2 has no name for it. */
  routeProtocol: 74,
  /** The routing rules come before those of cloud-init, Tailscale and the clouds' agents. */
  priorities: { bypass: 74, ownAddress: 75, otherAddress: 76, tunnel: 77, end: 78 },
} as const;

export function encryptionTable(cluster: string, node: string): string {
  return `${firewallTable(cluster, node)}_encryption`;
}

/** Numbers work on a machine without /etc/protocols too. */
export const protocolNumbers = { tcp: 6, udp: 17, icmp: 1, sctp: 132 } as const;

/** Covey's routing rules on the machine, as the words that follow `ip rule add`. */
export async function listRoutingRules(run: RunProgram): Promise<string[]> {
  const ours: readonly number[] = Object.values(wireguard.priorities);
  const numbers: Readonly<Record<string, number>> = protocolNumbers;
  const listing = await run("ip", "-4", "-details", "rule", "show");
  return [...listing.matchAll(/^(\d+):\s+(.*?)\s+proto (?:kernel|2)\s*$/gm)]
    .filter(([, priority]) => ours.includes(Number(priority)))
    .map(([, priority = "", rule = ""]) =>
      `priority ${priority} ${rule} protocol kernel`
        .replace(/ \[\w+]/g, "")
        .replace(
          /(?<=ipproto )(?:ipproto-)?(\w+)/,
          (_, name: string) => `${numbers[name] ?? name}`,
        ),
    );
}

/** The ranges of the cluster network that the machine routes. Another program may use the same protocol. */
export async function listRoutedRanges(run: RunProgram): Promise<string[]> {
  const listing = await run("ip", "-4", "route", "show", "proto", `${wireguard.routeProtocol}`);
  const own = new RegExp(
    `^(?:unreachable (\\S+) metric 2 *$|(\\S+) dev ${wireguard.device} )`,
    "gm",
  );
  const ranges = Array.from(
    listing.matchAll(own),
    ([, behind, through]) => behind ?? through ?? "",
  );
  return [...new Set(ranges)];
}

/** The `encryptionTable` of the node that has the machine's device. undefined: no node has it. */
export async function wireguardOwner(run: RunProgram): Promise<string | undefined> {
  return /\balias (\S+)/.exec((await deviceLine(run)) ?? "")?.[1];
}

/** Removes rules, routes and device, unless another node owns them. wireguard-go ends with its device. */
export async function removeWireguard(run: RunProgram, owner: string): Promise<void> {
  if (((await wireguardOwner(run)) ?? owner) !== owner) return;
  // The bypass goes after the tunnel's rules, because the SSH connection may come from a node.
  const isTunnel = (rule: string): number => Number(rule.includes(" lookup "));
  for (const rule of (await listRoutingRules(run)).sort((a, b) => isTunnel(b) - isTunnel(a)))
    await run("ip", "-4", "rule", "del", ...rule.split(" "));
  // `ip` fails on a table that never had a route.
  await run("ip", "-4", "route", "flush", "table", `${wireguard.routingTables.peers}`).catch(
    () => "",
  );
  for (const range of await listRoutedRanges(run))
    await run("ip", "-4", "route", "flush", "exact", range, "proto", `${wireguard.routeProtocol}`);
  if ((await deviceLine(run)) !== undefined) await run("ip", "link", "del", wireguard.device);
}

async function deviceLine(run: RunProgram): Promise<string | undefined> {
  const lines = (await run("ip", "-oneline", "link", "show")).split("\n");
  return lines.find((line) => line.includes(`: ${wireguard.device}:`));
}
