import { hashOf } from "../../model/hash";
import { linkAddress } from "../../model/link-address";
import { devices, set } from "../../model/node/packet-rules";
import { attemptRules, attemptSets } from "./attempts";
import type { LinkFacts } from "./facts";

export interface LinkPlace {
  readonly cluster: string;
  readonly node: string;
  /** The node's IPv4 address. */
  readonly address: string;
}

/** The packets that `match` go to one of the addresses and ports in `to`. */
interface Route {
  readonly match: string;
  readonly protocol: string;
  readonly to: readonly string[];
}

/** Before connection tracking (-200) looks a packet up. */
const beforeTracking = -300;
/** After the firewall (-110), and before Docker's DNAT (-100). */
const beforeDocker = -105;

/**
 * The content of the node's table of links, in the language of nftables.
 *
 * - Only a connection's first packet meets the `nat` chains, so new rules leave connections alone.
 * - The target's firewall trusts nodes, so packets leave with the node's address.
 * - A packet that still has a link's address after them has no backend. It is refused at once, and
 *   never leaves the machine.
 */
export function rulesOf(place: LinkPlace, facts: LinkFacts): string {
  const addressOf = (name: string): string => linkAddress(place.cluster, place.node, name);
  const routes = [...linkRoutes(facts, addressOf), ...frontRoutes(facts, place.address)];
  const refusals = [
    "ip daddr @addresses meta l4proto tcp reject with tcp reset",
    "ip daddr @addresses reject",
  ];
  const masquerade = 'oifname != "lo" ct status dnat ct original ip daddr @addresses masquerade';
  return [
    set(
      "addresses",
      "ipv4_addr",
      facts.targets.map(({ name }) => addressOf(name)),
    ),
    set("bridges", "ifname", devices(["lo", ...facts.bridges])),
    ...attemptSets,
    ...routes.map((route, index) => chain(`to_${index}`, choice(route))),
    chain("routes", [
      ...routes.map(({ match }, index) => `${match} goto to_${index}`),
      ...pingRules(facts, addressOf, place.address),
      ...attemptRules,
    ]),
    hooked("nat", "prerouting", beforeDocker, ["jump routes"]),
    hooked("nat", "output", beforeDocker, ["ip daddr @addresses jump routes"]),
    hooked("nat", "postrouting", 100, [masquerade]),
    hooked("filter", "forward", -1, refusals),
    hooked("filter", "output", -1, refusals),
    zones(routes.filter(({ protocol }) => protocol === "udp")),
  ].join("");
}

function linkRoutes({ targets }: LinkFacts, addressOf: (name: string) => string): Route[] {
  const routes = new Map<string, Route>();
  for (const { name, backends } of targets)
    for (const { address, protocol, containerPort, hostPort } of backends) {
      const match = `ip daddr ${addressOf(name)} ${protocol} dport ${containerPort}`;
      const to = [...(routes.get(match)?.to ?? []), `${address}:${hostPort}`];
      routes.set(match, { match, protocol, to });
    }
  return [...routes.values()];
}

/** Start scripts wait with `until ping db`. The client's node answers, as the network may drop ICMP. */
function pingRules(
  { targets }: LinkFacts,
  addressOf: (name: string) => string,
  node: string,
): string[] {
  return targets
    .filter(({ backends }) => backends.length > 0)
    .map(({ name }) => `ip daddr ${addressOf(name)} icmp type echo-request dnat ip to ${node}`);
}

/** The machine and its containers still reach the node's name server. */
function frontRoutes({ fronts }: LinkFacts, address: string): Route[] {
  return fronts.map(({ front, protocol, hostPort }) => ({
    match: `ip daddr ${address} ${protocol} dport ${front} iifname != @bridges`,
    protocol,
    to: [`${address}:${hostPort}`],
  }));
}

/** Each rule takes an equal share of what the rules before it have left. */
function choice({ protocol, to }: Route): string[] {
  return to.map((one, index) => {
    const left = to.length - index;
    const draw = left === 1 ? "" : `numgen random mod ${left} == 0 `;
    return `meta l4proto ${protocol} ${draw}dnat ip to ${one}`;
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
      routes.map((one) => `${one.match} ct original zone set ${zoneOf(one)}`),
    ),
    hooked("filter", "prerouting", beforeTracking, ["meta l4proto udp jump zones"]),
    hooked("filter", "output", beforeTracking, ["meta l4proto udp ip daddr @addresses jump zones"]),
  ].join("");
}

function hooked(type: string, hook: string, priority: number, rules: readonly string[]): string {
  const name = `${priority === beforeTracking ? "raw" : type}_${hook}`;
  return chain(name, [`type ${type} hook ${hook} priority ${priority}; policy accept;`, ...rules]);
}

function chain(name: string, rules: readonly string[]): string {
  return `chain ${name} {\n${rules.map((rule) => `  ${rule}\n`).join("")}}\n`;
}
