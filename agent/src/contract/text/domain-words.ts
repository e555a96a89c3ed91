/** The words in which `covey domains` and the console tell the state of a domain. */
import type { DomainView } from "../domain";

export interface DomainFact {
  /** `idle`: nothing is known to be right or wrong. */
  readonly tone: "good" | "warn" | "bad" | "idle";
  readonly label: string;
}

const unknown: DomainFact = { tone: "idle", label: "unknown" };

/** Tells what the load balancers do with the domain's requests. */
export function servingOf({ isServed, isInMaintenance, redirectsTo }: DomainView): DomainFact {
  if (isServed === false) return { tone: "warn", label: "not served" };
  if (redirectsTo !== undefined) return { tone: "good", label: `redirects to ${redirectsTo}` };
  if (isInMaintenance) return { tone: "warn", label: "in maintenance" };
  return isServed ? { tone: "good", label: "served" } : unknown;
}

/** Where public DNS leads its visitors. An address of no node may be a proxy's, so it is no fault. */
export function resolvingOf({ addresses }: DomainView): DomainFact {
  if (!addresses) return unknown;
  if (addresses.length === 0) return { tone: "bad", label: "no address" };
  const nodes = (living: boolean): string[] => [
    ...new Set(addresses.flatMap(({ node, isLiving }) => (isLiving === living && node) || [])),
  ];
  const [living, dead] = [nodes(true), nodes(false)];
  const outside = addresses.flatMap(({ address, node }) => (node === undefined ? address : []));
  const label = [
    living.length > 0 && `${living.length} living ${living.length === 1 ? "node" : "nodes"}`,
    dead.length > 0 && `no load balancer on ${some(dead)}`,
    outside.length > 0 && `${some(outside)} outside the cluster`,
  ]
    .filter(Boolean)
    .join("; ");
  if (dead.length > 0) return { tone: "bad", label };
  return { tone: living.length > 0 ? "good" : "idle", label };
}

/** The first three names, and the number of the others. */
export function some(names: readonly string[]): string {
  const more = names.length > 3 ? ` and ${names.length - 3} more` : "";
  return names.slice(0, 3).join(", ") + more;
}
