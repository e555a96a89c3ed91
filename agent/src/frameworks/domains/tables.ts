/** Works out who gets the requests for each domain. */
import { type Claim, claimsOf, placeOf } from "../../contract/domain";
import { grouped } from "../../model/groups";
import { type Route, routeKey, type RouteTable } from "../../model/routes";
import type { ServiceSpec } from "../../model/service";
import { Settings } from "./settings";

/**
 * The routes of these services. A domain that moves belongs to two of them for a while. It then
 * leads to one that has servers, and if possible to one that no deploy has removed.
 */
export function routesOf(
  services: readonly ServiceSpec[],
  serversOf: (service: string) => readonly string[],
): Pick<RouteTable, "routes" | "settings"> {
  const rank = ({ servers, spec }: Candidate): number =>
    (servers.length > 0 ? 0 : 2) + (spec.retired ? 1 : 0);
  const candidates = services
    .map((spec) => ({ spec, servers: serversOf(spec.name) }))
    .sort((a, b) => rank(a) - rank(b) || (a.spec.name < b.spec.name ? -1 : 1));
  const [taken, settings] = [new Set<string>(), new Settings()];
  const routes = candidates.flatMap(({ spec, servers }): Route | [] => {
    const won = claimsOf(spec).filter((one) => !taken.has(placeOf(one)) && taken.add(placeOf(one)));
    if (won.length === 0) return [];
    const from = won.filter(({ redirectsTo }) => redirectsTo).map(routeKey);
    return {
      service: spec.name,
      domains: won.filter(({ redirectsTo }) => !redirectsTo).map(routeKey),
      servers: servers.toSorted(),
      settings: settings.of(spec),
      redirect: from.length > 0 ? { from, settings: settings.ofRedirect(spec) } : undefined,
    };
  });
  return { routes, settings: settings.entries };
}

interface Candidate {
  readonly spec: ServiceSpec;
  readonly servers: readonly string[];
}

/** By domain: the claims of the declared services that have it, or a path below it. */
export function holdersOf(services: readonly ServiceSpec[]): ReadonlyMap<string, readonly Claim[]> {
  const declared = services.filter(({ retired, domains }) => domains && !retired);
  return grouped(declared.flatMap(claimsOf), ({ domain }) => domain);
}
