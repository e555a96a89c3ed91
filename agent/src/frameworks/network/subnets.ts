/** Decides which node has which subnet of the cluster network. */
import { isSubnetOf, type SubnetClaim, subnetsOf } from "../../model/node/cluster-network";

export interface Subnets {
  /** By node. */
  readonly held: Readonly<Record<string, string>>;
  /** The subnet that was last given. Subnets go round, so a freed one rests as long as it can. */
  readonly last?: string | undefined;
}

interface Cluster {
  /** Only the removal of a node frees its subnet. */
  readonly isNode: (name: string) => boolean;
  /** The subnets that nodes have announced, by node. After a restore, `held` may lack some. */
  readonly announced: Readonly<Record<string, string>>;
}

/** The subnets after the claim. undefined: the range is used up. */
export function afterClaim(
  before: Subnets,
  node: string,
  { range, has }: SubnetClaim,
  { isNode, announced }: Cluster,
): Subnets | undefined {
  const ofOthers = (all: Subnets["held"]) =>
    Object.entries(all).filter(([name]) => name !== node && isNode(name));
  const others = ofOthers(before.held);
  const taken = new Set(others.map(([, subnet]) => subnet));
  const giving = (subnet: string, last = before.last): Subnets => ({
    held: { ...Object.fromEntries(others), [node]: subnet },
    last,
  });
  const kept = [has, Object.hasOwn(before.held, node) ? before.held[node] : undefined].find(
    (one) => one !== undefined && isSubnetOf(range, one) && !taken.has(one),
  );
  if (kept !== undefined) return giving(kept);
  for (const [, subnet] of ofOthers(announced)) taken.add(subnet);
  const all = subnetsOf(range);
  const next = all.indexOf(before.last ?? "") + 1;
  const free = [...all.slice(next), ...all.slice(0, next)].find((one) => !taken.has(one));
  return free === undefined ? undefined : giving(free, free);
}
