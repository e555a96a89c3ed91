import { hashOf } from "../../model/hash";
import { linkAddress } from "../../model/link-address";
import { selfTestAddressOf } from "../../model/node/cluster-network";
import { contains } from "../../model/node/ipv4-block";
import { chain, devices, refusing, set } from "../../model/node/packet-rules";
import { selfTestTarget } from "../../model/node/self-test";
import { wireguard } from "../../model/node/wireguard";
import { attemptSets, notingAttempts } from "./attempts";
import { hasInstances, type LinkFacts, type LinkTarget, type NetworkFacts } from "./facts";
import { invalidRules, isolationRules, networkSets, type NodeServers } from "./network-rules";
import { sourceRules, unusedRules } from "./network-rules";

export interface LinkPlace {
  readonly cluster: string;
  readonly node: string;
  /** The node's IPv4 address. */
  readonly address: string;
}

/** The packets that fit one of the `matches` go to one of the ends in `to`. */
interface Route {
  readonly matches: readonly string[];
  /** undefined: the ends are addresses, and keep the port of TCP and UDP. */
  readonly protocol: string | undefined;
  readonly to: readonly string[];
}

/** Before connection tracking (-200) looks a packet up. */
const beforeTracking = -300;
/** After the firewall (-110), and before Docker's DNAT (-100). */
const beforeDocker = -105;
/** Docker masquerades at 100, and the first rule that sets a source wins. */
const beforeMasquerading = 99;

/**
 * The content of the node's table of links, in the language of nftables.
 *
 * - Only a connection's first packet meets the `nat` chains, so new rules leave connections alone.
 * - The target's firewall trusts nodes, so packets leave with the node's address.
 * - A packet that still has a link's address after them has no backend. It is refused at once, and
 *   never leaves the machine.
 */
export function rulesOf(place: LinkPlace & NodeServers, given: LinkFacts): string {
  const facts = withSelfTest(given);
  const { network } = facts;
  const targets = facts.targets.map((one) => ({
    ...one,
    link: linkAddress(place.cluster, place.node, one.name),
  }));
  const routes = [
    ...targets.flatMap((one) => linkRoutes(one, one.link, network)),
    ...frontRoutes(facts, place.address),
  ];
  const refusals = [...refusing("ip daddr @addresses"), ...(network ? unusedRules(network) : [])];
  return [
    set(
      "addresses",
      "ipv4_addr",
      targets.map(({ link }) => link),
    ),
    set("bridges", "ifname", devices(["lo", ...facts.bridges])),
    ...attemptSets,
    network ? networkSets(network) + isolationRules(network, targets, place) : "",
    ...routes.map((route, index) => chain(`to_${index}`, choice(route))),
    chain("routes", [
      ...routes.flatMap(({ matches }, index) => matches.map((one) => `${one} goto to_${index}`)),
      ...targets.filter(hasInstances).map(({ link }) => pingRule(link, place.address)),
      ...notingAttempts("ip daddr @addresses"),
    ]),
    hooked("nat", "prerouting", beforeDocker, ["jump routes"]),
    hooked("nat", "output", beforeDocker, ["ip daddr @addresses jump routes"]),
    hooked("nat", "postrouting", beforeMasquerading, [
      ...(network ? sourceRules(network) : []),
      ...leavingFrom(place.address),
    ]),
    hooked("filter", "forward", -1, [...refusals, ...(network ? invalidRules : [])]),
    hooked("filter", "output", -1, refusals),
    zones(routes.filter(({ protocol }) => protocol !== "tcp")),
  ].join("");
}

/**
 * The kernel forgets a masqueraded connection when its device goes, and tells neither end. A client
 * that waits for an answer would hang, so the tunnel's connections get a fixed source instead.
 */
function leavingFrom(address: string): string[] {
  const ofLink = "ct status dnat ct original ip daddr @addresses";
  return [
    `oifname "${wireguard.device}" ${ofLink} snat ip to ${address}`,
    `oifname != "lo" ${ofLink} masquerade`,
  ];
}

/** The self-test's container has a fixed address, and a link to itself. */
function withSelfTest(facts: LinkFacts): LinkFacts {
  const { network, targets } = facts;
  if (!network) return facts;
  const [name, address] = [selfTestTarget.onNetwork, selfTestAddressOf(network.subnet)];
  const task = { address, owner: name, isIsolated: true, targets: [name], usesConsul: false };
  return {
    ...facts,
    targets: [...targets, { name, backends: [], addresses: [address] }],
    network: { ...network, tasks: [...network.tasks, task] },
  };
}

/** While some instances have no address, the declared ports come first, so that all get their share. */
function linkRoutes(target: LinkTarget, link: string, network: NetworkFacts | undefined): Route[] {
  const declared = new Map<string, Route>();
  for (const { address, protocol, containerPort, hostPort } of target.backends) {
    const match = `ip daddr ${link} ${protocol} dport ${containerPort}`;
    const to = [...(declared.get(match)?.to ?? []), `${address}:${hostPort}`];
    declared.set(match, { matches: [match], protocol, to });
  }
  const direct = network ? routeForAllPorts(target, link, network) : [];
  return target.isMixed ? [...declared.values(), ...direct] : [...direct, ...declared.values()];
}

/** The containers of Docker's other bridges may not reach the range, so they use only declared ports. */
function routeForAllPorts(
  { addresses = [] }: LinkTarget,
  link: string,
  { subnet, tasks }: NetworkFacts,
): Route[] {
  const to = addresses.filter(
    (one) => !contains(subnet, one) || tasks.some(({ address }) => address === one),
  );
  const matches = [`ip saddr ${subnet}`, "fib saddr type local"].map(
    (client) => `ip daddr ${link} meta l4proto { tcp, udp } ${client}`,
  );
  return to.length === 0 ? [] : [{ matches, protocol: undefined, to }];
}

/** Start scripts wait with `until ping db`. The client's node answers, as the network may drop ICMP. */
function pingRule(link: string, node: string): string {
  return `ip daddr ${link} icmp type echo-request dnat ip to ${node}`;
}

/** The machine and its containers still reach the node's name server. */
function frontRoutes({ fronts }: LinkFacts, address: string): Route[] {
  return fronts.map(({ front, protocol, hostPort }) => ({
    matches: [`ip daddr ${address} ${protocol} dport ${front} iifname != @bridges`],
    protocol,
    to: [`${address}:${hostPort}`],
  }));
}

/** Each rule takes an equal share of what the rules before it have left. */
function choice({ protocol, to }: Route): string[] {
  return to.map((one, index) => {
    const left = to.length - index;
    const draw = left === 1 ? "" : `numgen random mod ${left} == 0 `;
    return `${protocol === undefined ? "" : `meta l4proto ${protocol} `}${draw}dnat ip to ${one}`;
  });
}

/**
 * The kernel keeps a UDP flow's backend for as long as the client sends, even if that backend is
 * gone. Other backends give another zone, in which the flow is new. Answers have no zone.
 */
function zones(routes: readonly Route[]): string {
  if (routes.length === 0) return "";
  const zoneOf = ({ to }: Route): number => 1 + (hashOf(to.join()) % 65_535);
  return [
    chain(
      "zones",
      routes.flatMap((one) =>
        one.matches.map((match) => `${match} ct original zone set ${zoneOf(one)}`),
      ),
    ),
    hooked("filter", "prerouting", beforeTracking, ["meta l4proto udp jump zones"]),
    hooked("filter", "output", beforeTracking, ["meta l4proto udp ip daddr @addresses jump zones"]),
  ].join("");
}

function hooked(type: string, hook: string, priority: number, rules: readonly string[]): string {
  const name = `${priority === beforeTracking ? "raw" : type}_${hook}`;
  return chain(name, [`type ${type} hook ${hook} priority ${priority}; policy accept;`, ...rules]);
}
