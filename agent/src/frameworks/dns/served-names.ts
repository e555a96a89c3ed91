import { balancerOf } from "../../model/balancer/balancer";
import type { ServiceSpec } from "../../model/service";
import { hostsOf } from "../../model/site";

/** The load balancers to which each name should lead. The domain of a service may have none. */
export function servedNames(services: readonly ServiceSpec[]): Map<string, ServiceSpec[]> {
  const doors = services.filter(({ servesDomains }) => servesDomains);
  const names = new Map<string, ServiceSpec[]>();
  const add = (name: string, balancers: readonly ServiceSpec[]): void => {
    names.set(name, [...new Set([...(names.get(name) ?? []), ...balancers])]);
  };
  for (const spec of services) {
    for (const name of hostsOf(spec)) add(name, doors);
    const rules = balancerOf(spec)?.settings.listeners.flatMap((one) => one.rules ?? []) ?? [];
    for (const { host } of rules) if (host !== undefined) add(host.toLowerCase(), [spec]);
    for (const name of spec.certificate?.domains ?? []) add(name, [spec]);
  }
  return names;
}
