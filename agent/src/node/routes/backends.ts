/** Lends HAProxy's spare backends to services. */
import { backendOfTarget, domainsMost, type Route, serverName } from "../../model/routes";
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
  return new Map(routes.map(({ service }) => [service, kept.get(service) ?? free.shift()]));
}

/**
 * HAProxy's servers for a route. Without a ready instance it has one that gets no request. That one
 * tells whose backend it is, so that autoscaling still sees the service's load.
 */
export function serversOf(
  { service, servers }: Route,
  options: string,
): { readonly name: string; readonly settings: string }[] {
  if (servers.length === 0)
    return [{ name: serverName(service, "none"), settings: "127.0.0.1:1 weight 0" }];
  return servers.map((one) => ({ name: serverName(service, one), settings: `${one} ${options}` }));
}
