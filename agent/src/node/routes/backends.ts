/** Lends HAProxy's spare backends to services. */
import { backendOfTarget, domainsMost, type Route, routeNames } from "../../model/routes";
import type { Held } from "./held";

/** A few more than domains, because a removed service keeps its backend until its requests end. */
export const allBackends = Array.from({ length: domainsMost + 12 }, (_, at) => `route-${at + 1}`);

/**
 * The backend of each route. A service keeps the one that has its servers. It gets only a backend to
 * which nothing leads, so that no request reaches another app. undefined: none is free.
 */
export function backendsFor(
  routes: readonly Route[],
  held: Held,
): ReadonlyMap<string, string | undefined> {
  const kept = new Map(held.servers.map(({ service, backend }) => [service, backend]));
  const used = new Set([...kept.values(), ...Array.from(held.hosts.values(), backendOfTarget)]);
  const free = allBackends.filter((backend) => !used.has(backend));
  const backendOf = ({ service, servers }: Route): string | undefined =>
    kept.get(service) ?? (servers.length > 0 ? free.shift() : routeNames.noInstance);
  return new Map(routes.map((route) => [route.service, backendOf(route)]));
}
