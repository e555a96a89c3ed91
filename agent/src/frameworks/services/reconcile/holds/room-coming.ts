import { type Hold, isBlocked } from "../../state/hold";
import type { Sight } from "../../state/sight";

const checkMs = 1000;

/** An old instance does not end for a new one while the pool can make the room by preempting others. */
export function roomComing(sight: Sight, earlier: readonly Hold[]): Hold | undefined {
  const { service, counts, cluster, at } = sight;
  const isShort = service.search.unplaced || (service.spec.yields && counts.alive > counts.good);
  // The question costs a look at every node, so it is not asked in vain.
  if (!isShort || isBlocked(earlier, "kills") || !cluster.master?.isRoomComing(sight))
    return undefined;
  return { reason: "room-coming", blocks: ["making-room"], againMs: at.nowMs + checkMs };
}
