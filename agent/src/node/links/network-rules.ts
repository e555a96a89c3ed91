/** The part of the table of links that only a node with a subnet of the cluster network has. */
import { linkRange } from "../../model/link-address";
import { clusterNetwork, refusesPackets } from "../../model/node/cluster-network";
import { chain, intervals, refusing, set } from "../../model/node/packet-rules";
import { withoutEdges } from "../../model/node/scope-table";
import { notingAttempts } from "./attempts";
import type { LinkTarget, NetworkFacts, PlacedTask } from "./facts";
import { type ScopeRules, scopeRules } from "./scope-rules";

/** The servers on nodes that an isolated task may need. */
export interface NodeServers {
  /** The blocks of addresses at which a cloud's metadata service may answer. */
  readonly metadata: readonly string[];
  /** The name server of containers. Those on the machine itself are always allowed. */
  readonly dns?: string | undefined;
  /** The port of Consul's API. */
  readonly consulPort?: number | undefined;
}

interface LinkedTarget extends LinkTarget {
  /** The address of the links to it. */
  readonly link: string;
}

const bridge = `"${clusterNetwork.bridge}"`;
const ofPorts = "meta l4proto { tcp, udp } th dport";
/** After the firewall, and before any DNAT. The reset of a rewritten packet would not reach its client. */
const beforeDnat = -106;
const toNodes = ["ip daddr @nodes", "fib daddr type local"];
const onlyLinks: ScopeRules = { definitions: "", first: [], atNode: ["goto not_linked"] };

export function networkSets({ ranges, tasks }: NetworkFacts): string {
  const addresses = tasks.map(({ address }) => address);
  return [
    intervals("ranges", "ipv4_addr", ranges),
    set("tasks", "ipv4_addr", addresses),
    set(
      "selves",
      "ipv4_addr . ipv4_addr",
      addresses.map((one) => `${one} . ${one}`),
    ),
  ].join("");
}

/**
 * Between tasks the source stays. A rule that changes nothing says so, before Docker's masquerades
 * it. But a task would drop a packet from its own address.
 */
export function sourceRules({ subnet }: NetworkFacts): string[] {
  return [
    "ip saddr . ip daddr @selves masquerade",
    `ip saddr ${subnet} ip daddr @ranges snat ip to ip saddr`,
  ];
}

/** The kernel would look for an address without a task for 3 s. */
export function unusedRules({ subnet }: NetworkFacts): string[] {
  return refusing(`ct state new ip daddr ${subnet} ip daddr != @tasks fib daddr type unicast`);
}

/** Such a packet is not rewritten, and the client would answer it with a reset (kubernetes#74839). */
export const invalidRules = ["iifname", "oifname"].map(
  (side) => `ct state invalid ${side} ${bridge} drop`,
);

/**
 * Lets each isolated task open only the connections that it is meant to have. An address that the
 * rules do not know counts as isolated, and has no links.
 */
export function isolationRules(
  facts: NetworkFacts,
  targets: readonly LinkedTarget[],
  servers: NodeServers & { readonly address: string },
): string {
  const { isolation, tasks, nodes, scopes = withoutEdges } = facts;
  if (isolation === "off") return "";
  const isolated = tasks.filter(({ isIsolated }) => isIsolated);
  const clientsOf = ({ name }: LinkTarget) => isolated.filter((one) => one.targets.includes(name));
  const refuses = refusesPackets(isolation);
  // A report must also name a pool's old connections, which would fail when they are opened again.
  const judged = refuses ? "ct state new" : "ct direction original";
  const own = isolation === "scopes" ? scopeRules(scopes, isolated, servers.address) : onlyLinks;
  return [
    set("nodes", "ipv4_addr", nodes),
    set("not_isolated", "ipv4_addr", addressesOf(tasks.filter((one) => !one.isIsolated))),
    set("consul_clients", "ipv4_addr", addressesOf(isolated.filter((one) => one.usesConsul))),
    set("metadata_clients", "ipv4_addr", addressesOf(isolated.filter((one) => one.usesMetadata))),
    chain("not_linked", [...notingAttempts(""), ...(refuses ? refusing("") : [])]),
    own.definitions,
    chain("to_node", [...commonPorts(servers), ...own.atNode]),
    chain("isolated", [
      ...targets.flatMap((target) => linkedRules(target, addressesOf(clientsOf(target)))),
      ...onRequestRules(servers),
      ...own.first,
      ...(refuses ? ["fib daddr type { broadcast, multicast } drop"] : []),
      ...toNodes.map((match) => `${match} goto to_node`),
      "ip daddr @ranges goto not_linked",
      `ip daddr ${linkRange} goto not_linked`,
    ]),
    chain("isolation", [
      `type filter hook prerouting priority ${beforeDnat}; policy accept;`,
      `iifname ${bridge} ${judged} ip saddr != @not_isolated goto isolated`,
    ]),
  ].join("");
}

function addressesOf(tasks: readonly PlacedTask[]): string[] {
  return tasks.map(({ address }) => address);
}

/** Every task reaches the load balancers and its name server. */
function commonPorts({ dns, consulPort }: NodeServers): string[] {
  return [
    `${ofPorts} { 80, 443 } accept`,
    `fib daddr type local ${ofPorts} 53 accept`,
    ...(dns === undefined ? [] : [`ip daddr ${dns} ${ofPorts} 53 accept`]),
    ...(consulPort === undefined ? [] : [`tcp dport ${consulPort} accept`]),
  ];
}

/** A task reaches these only if it asks for them. Some clouds have their name server beside the metadata. */
function onRequestRules({ consulPort, metadata }: NodeServers): string[] {
  const toConsul = consulPort === undefined ? [] : toNodes;
  return [
    `ip daddr { ${metadata.join(", ")} } tcp dport != 53 ip saddr != @metadata_clients goto not_linked`,
    ...toConsul.map(
      (match) => `tcp dport ${consulPort} ${match} ip saddr != @consul_clients goto not_linked`,
    ),
  ];
}

/** Clients also find a target by its name in DNS, or are told its members' addresses. */
function linkedRules(
  { link, addresses = [], backends }: LinkedTarget,
  clients: string[],
): string[] {
  if (clients.length === 0) return [];
  const listed = (all: readonly string[]): string => `{ ${[...new Set(all)].join(", ")} }`;
  const hostPorts = ["tcp", "udp"].flatMap((protocol) => {
    const ends = backends
      .filter((one) => one.protocol === protocol)
      .map(({ address, hostPort }) => `${address} . ${hostPort}`);
    return ends.length === 0 ? [] : [`ip daddr . ${protocol} dport ${listed(ends)}`];
  });
  return [`ip daddr ${listed([link, ...addresses])}`, ...hostPorts].map(
    (match) => `ip saddr ${listed(clients)} ${match} accept`,
  );
}
