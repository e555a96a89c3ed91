/** The room that built-in frameworks keep for the successors of their tasks. */
import { noResources, type Resources, sumResources } from "../../../model/sharing/resources";
import {
  isKeptFrom,
  type KeptRoom,
  type PoolMember,
  type RoomWant,
} from "../../../model/sharing/room-want";

/** By framework. */
export type PoolMembers = ReadonlyMap<string, PoolMember>;

export interface Kept extends KeptRoom {
  readonly framework: string;
}

export type Claimant = Pick<RoomWant, "workload" | "tier"> & { readonly framework: string };

export function keptByNode(members: PoolMembers): Map<string, Kept[]> {
  const found = new Map<string, Kept[]>();
  for (const [framework, member] of members)
    for (const one of member.keptRooms?.() ?? [])
      found.set(one.node, [...(found.get(one.node) ?? []), { ...one, framework }]);
  return found;
}

export function isOwn(kept: Kept, { framework, workload }: Omit<Claimant, "tier">): boolean {
  return kept.framework === framework && kept.workload === workload;
}

/** The part of these rooms that the claimant's task must leave alone. */
export function keptFrom(rooms: readonly Kept[], claimant: Claimant): Resources {
  if (rooms.length === 0) return noResources;
  const closed = rooms.filter((one) => !isOwn(one, claimant) && isKeptFrom(one, claimant.tier));
  return sumResources(closed.map(({ amounts }) => amounts));
}
