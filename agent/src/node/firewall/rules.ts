import { linkRange } from "../../model/link-address";
import { ephemeral } from "../../model/node/chosen-ports";
import { clusterNetwork } from "../../model/node/cluster-network";
import { devices, intervals, isIpv4, set } from "../../model/node/packet-rules";
import { wireguard } from "../../model/node/wireguard";
import type { TaskPorts } from "../../model/node/task-ports";

/** The part of the rules that the node's configuration decides. */
export interface FirewallTerms {
  /** The node's IPv4 address. */
  readonly address: string;
  /** Addresses and networks, IPv4 or IPv6, that reach every port. */
  readonly allow: readonly string[];
  /** TCP ports that no rule may close: SSH and the API. */
  readonly doors: readonly number[];
  /** The ports of the agent, of its Consul and of its name server. */
  readonly ownPorts: readonly number[];
  /** The ports that the node offers to tasks. */
  readonly ranges: readonly { readonly begin: number; readonly end: number }[];
  /** The kernel gives out the ports of this range, `32768-60999`, but never the reserved ones. */
  readonly ephemeralPorts: { readonly range: string; readonly reserved: readonly string[] };
}

/** The part of the rules that changes while the agent runs. */
export interface FirewallFacts {
  /** The IPv4 addresses of the nodes. */
  readonly nodes: readonly string[];
  readonly ports: TaskPorts;
  /** The interfaces of Docker's networks. Packets from them come from this machine's containers. */
  readonly bridges: readonly string[];
  /** Tasks run on these bridges. */
  readonly taskBridges: readonly string[];
}

/** After connection tracking (-200), and before Docker's DNAT (-100) rewrites the port. */
const beforeDnat = -110;

/**
 * The content of the node's table, in the language of nftables. `accept` only ends this table's
 * verdict: Docker's and the administrator's rules still apply.
 *
 * - Most packets come from nodes, so the first rule spares them the others.
 * - Only answers pass for their connection's sake. So a stranger's connection ends when the rules
 *   come, or when its node is removed.
 * - The node's own ports and its range are closed at its address alone, because another node, or
 *   the machine's own DNS server, may have the same ports at another address.
 * - A neighbour can route packets to a container's own address, which no port rule sees. The
 *   forward chain stops those.
 * - A neighbour can also route packets to a link's address. They would leave with the node's
 *   address, which other nodes trust. So that rule comes before all that accept by port.
 */
export function rulesOf(terms: FirewallTerms, facts: FirewallFacts): string {
  const { address, allow, doors, ownPorts, ranges } = terms;
  const { open, published, hosted, openFronts = [] } = facts.ports;
  const isOffered = (port: number): boolean =>
    ranges.some(({ begin, end }) => begin <= port && port <= end);
  // A task with a port from the range changes no rule, so its start waits for nothing.
  const atAddress = [
    ...ranges.map(({ begin, end }) => (begin === end ? begin : `${begin}-${end}`)),
    ...published.filter((port) => !isOffered(port)),
  ];
  const allowed = (isV6: boolean): string[] => allow.filter((one) => one.includes(":") === isV6);
  const fronts = openFronts.map(
    ({ protocol, port }) => `ip daddr ${address} ${protocol} dport ${port}`,
  );
  return [
    set("nodes", "ipv4_addr", facts.nodes.filter(isIpv4)),
    intervals("allow4", "ipv4_addr", allowed(false)),
    intervals("allow6", "ipv6_addr", allowed(true)),
    set("bridges", "ifname", devices(facts.bridges)),
    set("task_bridges", "ifname", devices(facts.taskBridges)),
    set("doors", "inet_service", doors),
    set("own_ports", "inet_service", ownPorts),
    set("public_ports", "inet_service", open),
    intervals("task_ports", "inet_service", atAddress),
    set("host_ports", "inet_service", hosted),
    membersOnly(facts.bridges),
    forgeryGuard(facts.bridges),
    chains(address, fronts),
    frontGuard(fronts),
    chosenGuard(terms, facts.ports),
  ].join("");
}

/** The tasks of other nodes come through the tunnel with their own addresses. */
function membersOnly(bridges: readonly string[]): string {
  const tunnel = bridges.includes(clusterNetwork.bridge)
    ? `  iifname "${wireguard.device}" accept\n`
    : "";
  return `chain members_only {
  ct direction reply accept
  iifname "lo" accept
${tunnel}  iifname @bridges accept
  ip saddr @nodes accept
  ip saddr @allow4 accept
  ip6 saddr @allow6 accept
  counter drop
}
`;
}

/**
 * Docker gives the node's address to every packet whose source lies in a bridge's subnet, wherever
 * it came from. Each bridge has its own rule, because nftables before 1.1 cannot look for the
 * result of `fib` in a set of interfaces.
 */
function forgeryGuard(bridges: readonly string[]): string {
  const rules = devices(bridges).map((one) => `  fib saddr oifname ${one} goto members_only\n`);
  return `chain forged {\n${rules.join("")}}\n`;
}

function chains(address: string, fronts: readonly string[]): string {
  return `chain ports {
  type filter hook prerouting priority ${beforeDnat}; policy accept;
  ip saddr @nodes accept
  ip daddr ${linkRange} fib daddr type != local goto members_only
  ip daddr != ${address} iifname != @bridges ct state new jump forged
  meta l4proto != { tcp, udp } accept
  tcp dport @doors accept
${fronts.map((front) => `  ${front} accept\n`).join("")}  ip daddr ${address} th dport @own_ports goto members_only
  th dport @public_ports accept
  ip daddr ${address} th dport @task_ports goto members_only
  th dport @host_ports fib daddr type { local, broadcast, multicast } goto members_only
}
chain containers {
  type filter hook forward priority 0; policy accept;
  ct status dnat accept
  oifname @task_bridges goto members_only
}
`;
}

/**
 * The rules of links lead a public front's packets to the task's port. A packet that still has the
 * front's port here, because those rules are missing, would reach the node's name server.
 */
function frontGuard(fronts: readonly string[]): string {
  if (fronts.length === 0) return "";
  return `chain fronts {
  type filter hook input priority 0; policy accept;
${fronts.map((front) => `  ${front} goto members_only\n`).join("")}}
`;
}

/**
 * These ranges are wide, so the rules spare what they can: UDP, and the ports that Docker forwards
 * to containers, which never come to the input hook.
 */
function chosenGuard({ ephemeralPorts }: FirewallTerms, { chosen = [] }: TaskPorts): string {
  if (chosen.length === 0) return "";
  // Old versions of nftables refuse a range of one port.
  const ports = (name: string, all: readonly string[]): string =>
    intervals(
      name,
      "inet_service",
      all.map((one) => one.replace(/^(\d+)-\1$/, "$1")),
    );
  const fixed = chosen.filter((one) => one !== ephemeral);
  return [
    ports("chosen_ports", fixed),
    ports("reserved_ports", ephemeralPorts.reserved),
    ports("ephemeral_ports", chosen.includes(ephemeral) ? [ephemeralPorts.range] : []),
    `chain chosen {
  type filter hook input priority 0; policy accept;
  tcp dport @doors accept
  tcp dport @public_ports accept
  tcp dport @chosen_ports goto members_only
  tcp dport @reserved_ports accept
  tcp dport @ephemeral_ports goto members_only
}
`,
  ].join("");
}
