import { readFileSync } from "node:fs";
import {
  listRoutedRanges,
  listRoutingRules,
  protocolNumbers,
  wireguard,
} from "../../model/node/wireguard";
import type { WireguardSettings } from "../../ports/wireguard";
import { feed, ipBatch, run } from "./programs";

const { device, priorities, probePort, routingTables } = wireguard;

/** The kernel removes a lost device's routes, so an `unreachable` route stands behind each. */
export async function setRoutes(
  address: string,
  { routingRules, routed, ranges }: WireguardSettings,
): Promise<void> {
  const rules = await listRoutingRules(run);
  const table = `table ${routingTables.peers}`;
  // `ip` fails on a table that never had a route.
  const listing = await run("ip", "-4", "route", "show", ...table.split(" ")).catch(() => "");
  const stale = [...listing.matchAll(/^(?:unreachable )?([\d.]+)(?= )/gm)]
    .filter(([, peer = ""]) => !routed.includes(peer))
    .reverse();
  const through = `dev ${device} src ${address} proto kernel`;
  await ipBatch([
    ...rules.filter((one) => !routingRules.includes(one)).map((one) => `rule del ${one}`),
    ...routingRules.filter((one) => !rules.includes(one)).map((one) => `rule add ${one}`),
    `route replace default ${through} table ${routingTables.probes}`,
    ...routed.flatMap((peer) => [
      `route replace ${peer} ${through} metric 1 ${table}`,
      `route replace unreachable ${peer} proto kernel metric 2 ${table}`,
    ]),
    ...stale.map(([route]) => `route del ${route} ${table}`),
    ...rangeRoutes(address, ranges, await listRoutedRanges(run)),
  ]);
}

/** The number of the main table's routes into the device, which are those of ranges. */
export function countRangeRoutes(): number {
  const lines = readFileSync("/proc/net/route", "utf8").split("\n");
  return lines.filter((line) => line.startsWith(`${device}\t`)).length;
}

/** These are in the main table, because packets to a port that bypasses the tunnel skip the other. */
function rangeRoutes(
  address: string,
  wanted: readonly string[],
  present: readonly string[],
): string[] {
  const own = `proto ${wireguard.routeProtocol}`;
  return [
    ...wanted.flatMap((range) => [
      `route replace ${range} dev ${device} src ${address} ${own} metric 1`,
      `route replace unreachable ${range} ${own} metric 2`,
    ]),
    ...present
      .filter((range) => !wanted.includes(range))
      .map((range) => `route flush exact ${range} ${own}`),
  ];
}

/**
 * The kernel puts a rule without a priority, such as wg-quick's, before all others.
 * @throws Error if such a rule leads a probe past the device
 */
export async function checkRoutes(address: string, peers: readonly string[]): Promise<void> {
  const earlier = [...(await run("ip", "-4", "rule", "show")).matchAll(/^(\d+):\s+(.*\S)/gm)]
    .filter(([, at, rule]) => Number(at) < priorities.bypass && rule !== "from all lookup local")
    .map(([, at = "", rule = ""]) => `'${at}: ${rule}'`);
  if (earlier.length === 0) return;
  const probe = `from ${address} ipproto ${protocolNumbers.udp} dport ${probePort}`;
  const questions = peers.map((peer) => `route get ${peer} ${probe}\n`).join("");
  // Without an answer, the probes judge the path.
  const ways = await feed(questions, "ip", "-4", "-batch", "-").catch(() => "");
  if ([...ways.matchAll(/ dev (\S+)/g)].some(([, name]) => name !== device))
    throw new Error(
      `another program's routing rules lead past the tunnel (${earlier.join(", ")}); give them a priority above ${priorities.end}, as in 'ip rule add priority 100 ...'`,
    );
}
