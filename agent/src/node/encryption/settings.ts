/**
 * Decides a machine's device, routes and packet rules. Routes and packet rules each prevent plain
 * traffic alone, so the loss of one leaks nothing.
 */
import { clusterNetwork } from "../../model/node/cluster-network";
import type { Announcement } from "../../model/node/encryption";
import { intervals, set } from "../../model/node/packet-rules";
import { rangesIn, subnetsByNode } from "../../model/node/subnet-holders";
import { protocolNumbers, wireguard } from "../../model/node/wireguard";
import type { KeyPair, WireguardSettings } from "../../ports/wireguard";
import { routesTo } from "./stages";

/** Ports whose traffic is encrypted already. They bypass the tunnel, so elections do not need it. */
export type Bypass = Readonly<Record<"tcp" | "udp", readonly number[]>>;

interface Facts {
  readonly own: Announcement;
  readonly peers: readonly Announcement[];
  readonly bypass: Bypass;
}

const { device, probePort, priorities, routingTables } = wireguard;
/** The kernel tries the rules in turn for each packet, so those for WireGuard's own come first. */
const transports = ["udp", "tcp"] as const;
/** A task may call its own site at a floating address, which the tunnel does not carry. */
const webPorts = [80, 443];
/** keepalived would give a floating address to two machines without VRRP, and ESP is encrypted. */
const plainProtocols = { vrrp: 112, esp: 50 };
/** Nearly all packets match this or the device, which is cheaper than a look into a set. */
const isWireguard = `udp sport ${wireguard.port} udp dport ${wireguard.port}`;
const tcpHeaderBytes = 40;
/** Both chains see a packet as it is on the wire: before DNAT, and after masquerading. */
const hooks = { in: "prerouting priority -120", out: "postrouting priority 200" };

export function settingsOf(facts: Facts, { privateKey, publicKey }: KeyPair): WireguardSettings {
  const { own, peers } = facts;
  const known = [own, ...peers].flatMap((one) => one.mtu ?? []);
  const mtu = known.length > 0 ? Math.min(...known) : wireguard.mtu.usual;
  const subnets = subnetsByNode([own, ...peers]);
  const keyed = peers.flatMap(({ address, publicKey: key }) =>
    key === undefined ? [] : [{ address, publicKey: key, subnet: subnets.get(address) }],
  );
  const ranges = rangesIn([own, ...peers]);
  return {
    device: { privateKey, publicKey, mtu, peers: keyed },
    packetRules:
      (own.stage === "sealed" ? seal(facts) : "") + tunnelRules(own, mtu) + rangeGuard(ranges),
    routingRules: routingRules(facts),
    routed: peers.filter(({ stage }) => routesTo(own.stage, stage)).map(({ address }) => address),
    ranges,
  };
}

/**
 * The rules match ports and no packet marks, which other software uses too and which reverse-path
 * filtering ignores. systemd-networkd deletes foreign rules unless their protocol is `kernel`.
 */
function routingRules({ own, peers, bypass }: Facts): string[] {
  const { tcp, udp } = protocolNumbers;
  const [skip, fromHere] = [`goto ${priorities.end}`, `from ${own.address}`];
  const at = (priority: number, rules: readonly string[]): string[] =>
    rules.map((rule) => `priority ${priority} ${rule} protocol kernel`);
  const ports = transports.flatMap((name) =>
    rangesOf(bypass[name]).flatMap((port) => [
      `from all ipproto ${protocolNumbers[name]} dport ${port} ${skip}`,
      // A container's answer still has its own address and port here, and must not match.
      `${fromHere} ipproto ${protocolNumbers[name]} sport ${port} ${skip}`,
    ]),
  );
  const ssh = sshEnds([own, ...peers], bypass).map(([address, port]) =>
    address === own.address
      ? `${fromHere} ipproto ${tcp} sport ${port} ${skip}`
      : `from all to ${address} ipproto ${tcp} dport ${port} ${skip}`,
  );
  // A sealed node's probes take the routes of all other traffic, and so test them too.
  const probes = `${fromHere} ipproto ${udp} dport ${probePort} lookup ${routingTables.probes}`;
  return [
    ...at(priorities.end, ["from all nop"]),
    ...at(priorities.bypass, [...ports, ...ssh, ...(own.stage === "sealed" ? [] : [probes])]),
    // A rule for all protocols would match ARP, whose requests strict filtering would then drop.
    ...at(
      priorities.tunnel,
      Object.values(protocolNumbers).map(
        (one) => `from all ipproto ${one} lookup ${routingTables.peers}`,
      ),
    ),
    ...at(priorities.ownAddress, [`${fromHere} goto ${priorities.tunnel}`]),
    ...at(
      priorities.otherAddress,
      webPorts.map((port) => `from all iif lo ipproto ${tcp} sport ${port} ${skip}`),
    ),
  ];
}

/** Neighbouring ports share one rule. */
function rangesOf(ports: readonly number[]): string[] {
  const lastFrom = (port: number): number => (ports.includes(port + 1) ? lastFrom(port + 1) : port);
  return [...new Set(ports)]
    .filter((port) => !ports.includes(port - 1))
    .map((first) => (lastFrom(first) === first ? `${first}` : `${first}-${lastFrom(first)}`));
}

/** A node may be the jump host of another, also while the tunnel between them is broken. */
function sshEnds(nodes: readonly Announcement[], bypass: Bypass): [string, number][] {
  return nodes.flatMap(({ address, sshPort }): [string, number][] =>
    sshPort === undefined || bypass.tcp.includes(sshPort) ? [] : [[address, sshPort]],
  );
}

/** Containers have the MTU of Docker's bridge, so their TCP segments are clamped. */
function tunnelRules({ address, stage }: Announcement, mtu: number): string {
  const clamp = `tcp flags & syn == syn tcp option maxseg size set ${mtu - tcpHeaderBytes}`;
  return `chain clamp {
  type filter hook forward priority -150; policy accept;
  iifname "${device}" ${clamp}
  oifname "${device}" ${clamp}
}
chain incoming {
  type filter hook ${hooks.in}; policy accept;
  iifname "${device}" accept
  ${isWireguard} accept
  ip daddr ${address} udp dport ${probePort} drop
  ${stage === "sealed" ? "ip saddr @peers goto plain" : ""}
}
`;
}

/**
 * Packets of the cluster network use only the tunnel and the machine's own bridges. The node itself
 * masquerades those that leave for other networks, before they come here. Docker 29 would let the
 * containers of its other bridges in (moby/moby, commit 1ad9599da7).
 */
function rangeGuard(ranges: readonly string[]): string {
  if (ranges.length === 0) return "";
  const inside = `{ "${device}", "${clusterNetwork.bridge}", "lo" }`;
  return `${intervals("ranges", "ipv4_addr", ranges)}chain range_in {
  type filter hook ${hooks.in}; policy accept;
  ip saddr @ranges iifname != ${inside} counter drop
  ip daddr @ranges iifname != ${inside} counter drop
}
chain range_out {
  type filter hook ${hooks.out}; policy accept;
  ip daddr @ranges oifname != ${inside} counter drop
}
`;
}

/**
 * A connection bypasses by its server's port, so a chosen source port opens nothing. The last rule
 * drops the node's probe to itself, by which `isSealed` sees that the table is there.
 */
function seal({ own, peers, bypass }: Facts): string {
  const web = `{ ${webPorts.join(", ")} }`;
  const ssh = sshEnds([own, ...peers], bypass).map((end) => end.join(" . "));
  const sets = [
    set(
      "peers",
      "ipv4_addr",
      peers.map(({ address }) => address),
    ),
    set("ssh_ends", "ipv4_addr . inet_service", ssh),
    ...transports.map((name) => set(`${name}_ports`, "inet_service", bypass[name])),
  ];
  return `${sets.join("")}chain plain {
  udp sport @udp_ports udp dport @udp_ports accept
  ct direction original udp dport @udp_ports accept
  ct direction reply udp sport @udp_ports accept
  ct direction original tcp dport @tcp_ports accept
  ct direction reply tcp sport @tcp_ports accept
  ct direction original ip daddr . tcp dport @ssh_ends accept
  ct direction reply ip saddr . tcp sport @ssh_ends accept
  ip saddr @peers ip daddr != ${own.address} tcp dport ${web} fib daddr type local accept
  ip daddr @peers ip saddr != ${own.address} tcp sport ${web} ct direction reply accept
  meta l4proto { ${Object.values(plainProtocols).join(", ")} } accept
  counter drop
}
chain outgoing {
  type filter hook ${hooks.out}; policy accept;
  oifname "${device}" accept
  ${isWireguard} accept
  ip daddr @peers goto plain
  ip daddr ${own.address} udp dport ${probePort} drop
}
`;
}
