/**
 * Replaces a member whose node is unavailable. The member keeps its copy until another node has made a new
 * one for a task that waits there, so a node that returns before that returns to its data.
 */
import { oncePerVolume } from "../../model/volume/mount";
import {
  advanced,
  isStaging,
  type Member,
  roams,
  type Volume,
  withoutCopy,
  withoutSuccessor,
} from "../../model/volume/record";
import type { LiveTask } from "../../ports/master-access";
import { explainHome } from "../kit/volume-places";
import type { Pass, Step } from "./pass";
import { isInstance, withMember } from "./registry";
import { restoredInPlace } from "./restore";
import { findOn } from "./search";
import { completeStandby } from "./takeover";

/** The member starts empty. Its data stays as an old copy. */
export function renewed(member: Member): Member {
  return advanced(withoutCopy(member), { fresh: true, restore: undefined });
}

/** Only a member that others replicate is replaced after a time. Any other volume waits for its node, or for its standby copy. */
export const replace: Step = (pass) => {
  const { member, volume, number, registry } = pass;
  const { copy } = member;
  const isAway = lacksNode(pass);
  const isOverdue = pass.hasLasted("away", isAway && !isAwaited(pass), volume.replaceAfterMs);
  const isGone = copy !== undefined && registry.isGone(copy.node);
  const isDue = isAway && isWanted(pass) && (isGone || isOverdue);
  const hasStandby = (completeStandby(member) ?? member.formerStandby) !== undefined;
  if (isDue && isGone && volume.onNodeGone === "restore" && !hasStandby)
    return restoredInPlace(registry, volume, { backup: "latest" }).states[number];
  return handOver(pass, isDue && registry.canSpare(volume, number));
};

/** A node that `covey reboot` has taken down will return. */
function isAwaited(pass: Pass): boolean {
  return pass.member.copy !== undefined && pass.isShuttingDown(pass.member.copy.node);
}

function lacksNode(pass: Pass): boolean {
  const { member } = pass;
  return !member.fresh && !roams(member) && !(member.copy && pass.isThere(member.copy));
}

/** Whether the member may get other data. The restored member comes before all others. */
export function isWanted({ volume, number, member }: Pass): boolean {
  const awaitsRestore = number > 0 && volume.states[0]?.leads === true;
  return !volume.removed && number < volume.members && !isStaging(member) && !awaitsRestore;
}

/** Whether the task waits on a node that could take the member. */
export function takesOver({ volume, number, member }: Pass, task: LiveTask): boolean {
  const { node, status, isBeingKilled } = task;
  if (!member.replaceable || node === member.copy?.node) return false;
  const isTaken = explainHome({ ...volume, constraints: [] }, number, { node, attributes: {} });
  return isInstance(task) && status.state === "TASK_STAGING" && !isBeingKilled && !isTaken;
}

async function handOver(pass: Pass, isAllowed: boolean): Promise<Member | undefined> {
  const { member } = pass;
  const { replaceable = false, successor } = member;
  if (isAllowed !== replaceable) return { ...withoutSuccessor(member), replaceable: isAllowed };
  const task = pass.tasks.find((one) => takesOver(pass, one));
  if (successor && successor.node !== task?.node) return withoutSuccessor(member);
  if (!task) return undefined;
  if (!successor) return begin(pass, task);
  if (successor.mark) return switchAll(pass, task);
  const made = await pass.make(successor);
  return made && { ...member, successor: made };
}

async function begin(pass: Pass, { node }: LiveTask): Promise<Member | undefined> {
  const { member, number, registry, volume } = pass;
  // A node that has just joined may bring the data that no record knows.
  const { copies } = member.copy ? { copies: [] } : await findOn(registry, node, volume);
  if (
    copies.some((one) => one.uid === volume.uid && one.member === number && one.role === "current")
  )
    return undefined;
  return advanced(member, { successor: registry.newCopy(volume, node) });
}

/** All volumes of the task change their node in one write. Otherwise no node could have them all. */
async function switchAll({ registry, volume: own }: Pass, task: LiveTask): Promise<undefined> {
  const isSettled = (member: Member): boolean =>
    member.fresh === true || roams(member) || member.copy?.node === task.node;
  const mayGo = ({ copy, successor }: Member): boolean =>
    successor?.mark !== undefined &&
    successor.node === task.node &&
    !(copy && registry.master.isAttached(copy.node));
  await registry.update(() => {
    if (registry.volumes.get(own.name) !== own) return [];
    const changed: Volume[] = [];
    for (const { volume: name, member: number = 0 } of oncePerVolume(task.spec.volumes)) {
      const volume = registry.get(name);
      const member = volume.states[number];
      if (!member || isSettled(member)) continue;
      if (!mayGo(member)) return [];
      const rest = withoutCopy({ ...member, successor: undefined });
      changed.push(withMember(volume, number, advanced(rest, { copy: member.successor })));
    }
    return changed;
  });
  return undefined;
}
