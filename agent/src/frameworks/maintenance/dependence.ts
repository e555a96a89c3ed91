/** Reads from the definitions which services and volumes need which. */
import type { ServiceSpec } from "../../model/service";
import type { Volumes } from "../kit/volume-places";
import { servicesUsedBy } from "../../model/leads-to";
import type { Dependence } from "./stop-order";

export const serviceTitle = (name: string): string => `service '${name}'`;
export const volumeTitle = (name: string): string => `volume '${name}'`;

/** Only a volume on a shared storage has an entry: it uses the storage's service. */
export function dependenceOf(
  services: Readonly<Record<string, ServiceSpec>>,
  volumes: Volumes,
): Dependence {
  const uses = new Map<string, string[]>();
  const keepers = new Set<string>();
  for (const { name, states } of volumes.values()) {
    const storages = states.flatMap(({ copy }) => copy?.storage ?? []);
    if (storages.length > 0) uses.set(volumeTitle(name), storages.map(serviceTitle));
  }
  for (const title of uses.keys()) keepers.add(title);
  const known = new Set(Object.keys(services));
  for (const spec of Object.values(services)) {
    const mounted = (spec.volumes ?? []).map(({ volume }) => volumeTitle(volume));
    uses.set(serviceTitle(spec.name), [
      ...servicesUsedBy(spec, (name) => known.has(name)).map(serviceTitle),
      ...mounted.filter((one) => keepers.has(one)),
    ]);
    if (mounted.length > 0) keepers.add(serviceTitle(spec.name));
  }
  return { uses, keepers };
}
