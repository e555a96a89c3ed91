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
  const claims = candidates.flatMap(({ spec }) => claimsOf(spec).map((claim) => ({ claim, spec })));
  const byPlace = grouped(claims, ({ claim }) => placeOf(claim));
  const holdersAt = (place: string): ServiceSpec[] =>
    (byPlace.get(place) ?? []).map(({ spec }) => spec);
  const settings = new Settings();
  const settingsOf = (claim: Claim, spec: ServiceSpec): string | undefined =>
    claim.redirectsTo
      ? settings.ofRedirect(spec)
      : settings.of({
          ...spec,
          // The visitors of a domain that moves cannot tell which of its services is meant.
          maintenance: holdersAt(placeOf(claim)).some(({ maintenance }) => maintenance),
          // A password for a site also guards the paths that other services have below it.
          users: placesAbove(claim)
            .map((place) => holdersAt(place)[0]?.users)
            .find(Boolean),
        });
  const routes = candidates.flatMap(({ spec, servers }): Route | [] => {
    const won = claimsOf(spec).filter((claim) => holdersAt(placeOf(claim))[0] === spec);
    if (won.length === 0) return [];
    return {
      service: spec.name,
      domains: won.filter(({ redirectsTo }) => !redirectsTo).map(routeKey),
      redirects: won.filter(({ redirectsTo }) => redirectsTo).map(routeKey),
      servers: servers.toSorted(),
      settings: Object.fromEntries(won.map((claim) => [routeKey(claim), settingsOf(claim, spec)])),
    };
  });
  return { routes, settings: settings.entries };
}

/** The claim's own place first, and its bare domain last. */
function placesAbove(claim: Claim): string[] {
  const parts = placeOf(claim).split("/");
  return parts.map((_, cut) => parts.slice(0, parts.length - cut).join("/"));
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
