import { errorMessage } from "../../model/error-message";
import type { Copy, Member } from "../../model/volume/record";
import type { FrameworkHost } from "../../ports/framework";
import type { Pass, Step } from "./pass";

/** Without `snapshots`, this many are kept of those that are taken by hand. */
const usuallyKept = 5;
const againMs = 600_000;

export function withSnapshot({ random, clock }: FrameworkHost, member: Member, copy: Copy): Member {
  const snapshots = [...copy.snapshots, { id: random.hex(4), atMs: Math.round(clock.wallMs()) }];
  return { ...member, givenUp: undefined, copy: { ...copy, snapshots } };
}

/** Takes the snapshots that are noted, drops the oldest, and notes the next when it is due. */
export const snapshot: Step = (pass) => {
  const { member, volume, report } = pass;
  const { copy } = member;
  if (!copy || !report || member.move || member.fresh) return undefined;
  if (copy.snapshots.some(({ taken }) => !taken)) return take(pass, copy);
  if (copy.snapshots.length > (volume.snapshots?.keep ?? usuallyKept))
    return dropOldest(pass, copy);
  return isDue(pass, copy) ? withSnapshot(pass.registry.host, member, copy) : undefined;
};

async function take(pass: Pass, copy: Copy): Promise<Member | undefined> {
  const { member } = pass;
  const [noted] = copy.snapshots.slice(-1);
  const earlier = copy.snapshots.slice(0, -1);
  try {
    if (!noted || !(await pass.order(copy, { kind: "snapshot", snapshot: noted.id })))
      return undefined;
    return { ...member, copy: { ...copy, snapshots: [...earlier, { ...noted, taken: true }] } };
  } catch (error) {
    return {
      ...member,
      copy: { ...copy, snapshots: earlier },
      givenUp: `a snapshot failed: ${errorMessage(error)}`,
    };
  }
}

async function dropOldest(pass: Pass, copy: Copy): Promise<Member | undefined> {
  const [oldest, ...snapshots] = copy.snapshots;
  const isDropped = await pass.order(copy, { kind: "drop-snapshot", snapshot: oldest?.id ?? "" });
  return isDropped && { ...pass.member, copy: { ...copy, snapshots } };
}

function isDue(pass: Pass, copy: Copy): boolean {
  const { volume, member, registry } = pass;
  if (!volume.snapshots || volume.removed || pass.isBusy) return false;
  if (member.givenUp && !pass.hasLasted("given up", true, againMs)) return false;
  pass.memory.since.delete("given up");
  const lastMs = copy.snapshots.at(-1)?.atMs ?? 0;
  return Math.abs(registry.host.clock.wallMs() - lastMs) >= volume.snapshots.everyMs;
}
