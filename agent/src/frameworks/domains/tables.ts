/** Works out who gets the requests for each domain. */
import { grouped } from "../../model/groups";
import type { Route } from "../../model/routes";
import type { ServiceSpec } from "../../model/service";

/**
 * The routes of these services. A domain that moves belongs to two of them for a while. It then
 * leads to one that has servers, and if possible to one that no deploy has removed.
 */
export function routesOf(
  services: readonly ServiceSpec[],
  serversOf: (service: string) => readonly string[],
): Route[] {
  const rank = ({ servers, retired }: Candidate): number =>
    (servers.length > 0 ? 0 : 2) + (retired ? 1 : 0);
  const candidates = services
    .map(({ name, domains = [], retired }) => ({
      name,
      domains,
      retired,
      servers: serversOf(name),
    }))
    .sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  const taken = new Set<string>();
  return candidates.flatMap(({ name: service, domains: wanted, servers }) => {
    const domains = wanted.filter((domain) => !taken.has(domain) && taken.add(domain));
    return domains.length > 0 ? { service, domains, servers: servers.toSorted() } : [];
  });
}

interface Candidate {
  readonly servers: readonly string[];
  readonly retired: boolean | undefined;
}

/** By domain: the names of the declared services that have it. */
export function holdersOf(services: readonly ServiceSpec[]): Map<string, string[]> {
  const claims = services.flatMap(({ name, domains = [], retired }) =>
    retired ? [] : [...new Set(domains)].map((domain) => ({ domain, name })),
  );
  const byDomain = grouped(claims, ({ domain }) => domain);
  return new Map([...byDomain].map(([domain, all]) => [domain, all.map(({ name }) => name)]));
}
