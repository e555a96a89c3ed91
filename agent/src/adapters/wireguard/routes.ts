import { listRoutingRules, wireguard } from "../../model/node/wireguard";
import type { WireguardSettings } from "../../ports/wireguard";
import { ipBatch, run } from "./programs";

const { device, routingTables } = wireguard;

/** The kernel removes a lost device's routes, so an `unreachable` route stands behind each. */
export async function setRoutes(
  address: string,
  { routingRules, routed }: WireguardSettings,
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
  ]);
}
