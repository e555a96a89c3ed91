import { claimsOf } from "../../contract/domain";
import type { ServiceSpec } from "../../model/service";

/** The load balancers to which each name should lead. The domain of a service may have none. */
export function servedNames(services: readonly ServiceSpec[]): Map<string, ServiceSpec[]> {
  const doors = services.filter(({ servesDomains }) => servesDomains);
  const names = new Map<string, Set<ServiceSpec>>();
  const add = (name: string, balancers: readonly ServiceSpec[]): void => {
    names.set(name, new Set([...(names.get(name) ?? []), ...balancers]));
  };
  for (const spec of services) {
    for (const name of spec.domains ?? []) add(name, doors);
    for (const { domain } of claimsOf({ ...spec, servesDomains: {} })) add(domain, [spec]);
  }
  return new Map([...names].map(([name, balancers]) => [name, [...balancers]]));
}
