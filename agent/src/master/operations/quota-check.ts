import type { RoleAmounts, RoleTerms } from "../../model/sharing/role";
import { thousandths } from "../../model/sharing/resources";
import type { Kernel } from "../kernel/kernel";

type Kind = keyof RoleAmounts;

const units: Readonly<Record<Kind, string>> = {
  cpus: "cpus",
  memMiB: "MiB of memory",
  diskMiB: "MiB of disk",
  gpus: "gpus",
};
const kinds = Object.keys(units) as Kind[];

/**
 * Why the cluster cannot fulfil the quota of the `changed` roles beside all others, in one
 * sentence. undefined: it can.
 */
export function quotaProblem(
  kernel: Kernel,
  changed: readonly RoleTerms[],
  others: readonly RoleTerms[],
): string | undefined {
  for (const { name, limit } of changed)
    for (const kind of kinds) {
      const { [kind]: most = Infinity } = limit;
      const has = most === Infinity ? 0 : consumed(kernel, name, kind);
      if (has > most)
        return `role '${name}' already has ${has} ${units[kind]}, more than a limit of ${most}`;
    }
  for (const kind of kinds) {
    if (!changed.some(({ guarantee }) => (guarantee[kind] ?? 0) > 0)) continue;
    const [promised, there] = [guaranteed([...changed, ...others], kind), total(kernel, kind)];
    if (promised > there)
      return `the guarantees add up to ${promised} ${units[kind]}, and the cluster has ${there}`;
  }
  return undefined;
}

/** Without offered resources, because offers above the limit are rescinded. */
function consumed(kernel: Kernel, role: string, kind: Kind): number {
  let units = kernel.shares.consumed(role)?.[kind] ?? 0;
  for (const { offer } of kernel.offers())
    if (offer.role === role || offer.role.startsWith(`${role}/`))
      for (const part of offer.portions) if (part.reservations.length === 0) units -= part[kind];
  return thousandths(units);
}

/** The sum of all guarantees. A role's guarantee also serves the roles below it. */
function guaranteed(roles: readonly RoleTerms[], kind: Kind): number {
  const own = new Map(roles.map(({ name, guarantee }) => [name, guarantee[kind] ?? 0]));
  const below = new Map<string, number>();
  for (const path of [...own.keys()])
    for (let at = path.lastIndexOf("/"); at > 0; at = path.lastIndexOf("/", at - 1)) {
      const above = path.slice(0, at);
      if (!own.has(above)) own.set(above, 0);
    }
  const deepestFirst = [...own].sort(([one], [other]) => depth(other) - depth(one));
  for (const [path, amount] of deepestFirst) {
    const above = path.slice(0, Math.max(0, path.lastIndexOf("/")));
    const needed = Math.max(amount, below.get(path) ?? 0);
    below.set(above, (below.get(above) ?? 0) + needed);
  }
  return thousandths(below.get("") ?? 0);
}

function depth(path: string): number {
  return path.split("/").length;
}

/**
 * Nodes that are unavailable count too: a quota does not become invalid because an agent restarts.
 */
function total(kernel: Kernel, kind: Kind): number {
  const all = [...kernel.nodes().values()].map(({ info }) => info?.resources[kind] ?? 0);
  return thousandths(all.reduce((sum, one) => sum + one, 0));
}
