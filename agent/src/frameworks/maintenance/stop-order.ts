/** The order in which a shutdown ends services: users before what they use. */

export interface Dependence {
  /** By name: the others that each one names in its definition, or mounts a volume of. */
  readonly uses: ReadonlyMap<string, readonly string[]>;
  /** The names that keep data. */
  readonly keepers: ReadonlySet<string>;
}

/**
 * The names among `running` that stop now. Each waits for its users, unless it also uses them.
 *
 * Some uses are written nowhere: clients name Ceph's monitors but also need its disks, and an image
 * may hold the name of its database. So the unused ones stop in this order:
 *
 * 1. Services that lead to no data, because they may be such hidden users.
 * 2. The others by how many services they lead to, the most first. A client of a system leads to more
 *    than a daemon of that system does.
 * 3. Among equals, those with data last.
 */
export function nextToStop(running: readonly string[], { uses, keepers }: Dependence): string[] {
  const reach = new Map(running.map((name) => [name, reachOf(name, uses)]));
  const used = new Set(
    [...reach].flatMap(([user, all]) => [...all].filter((name) => !reach.get(name)?.has(user))),
  );
  const ranks = [...reach]
    .filter(([name]) => !used.has(name))
    .map(([name, all]) => {
      const leadsToData = [...all].some((one) => keepers.has(one));
      return { name, rank: leadsToData ? 2 * all.size - Number(keepers.has(name)) : Infinity };
    });
  const first = Math.max(...ranks.map(({ rank }) => rank));
  return ranks.filter(({ rank }) => rank === first).map(({ name }) => name);
}

/** The name itself, and all that it uses directly or through others. */
function reachOf(name: string, uses: Dependence["uses"]): ReadonlySet<string> {
  const reached = new Set([name]);
  for (const one of reached) for (const next of uses.get(one) ?? []) reached.add(next);
  return reached;
}
