/** Which tasks may mount a member. No timer ends a claim: only the node's report does. */
import { taskLabels } from "../../model/task/task-labels";
import { mountOf } from "../../model/volume/mount";
import type { CopyReport, HoldOrder } from "../../model/volume/order";
import {
  advanced,
  type Copy,
  follows,
  isMountedOn,
  isStopped,
  roams,
  titleOf,
} from "../../model/volume/record";
import { jobsOf, ownerVariable } from "../../model/volume/volume";
import type { LiveTask } from "../../ports/master-access";
import { explainHome, restoreIdOf, restoreVariable } from "../kit/volume-places";
import { lastLogBackupOn } from "./log-gaps";
import { explainMissing } from "./missing";
import type { Pass, Step } from "./pass";
import { isInstance } from "./registry";
import { takesOver } from "./replacement";
import { outgoingTasks } from "./restore";
import { newerOnNodes } from "./search";

/** A mount of a shared storage can fail without an event. */
const mountsEveryMs = 10_000;

/** Tells the nodes the claims, and hears which containers use the copy. */
export const hold: Step = async (pass) => {
  const { member, memory } = pass;
  const { copy } = member;
  if (!copy?.mark || !(roams(member) || pass.isThere(copy))) return undefined;
  const order = holdOrder(pass);
  try {
    pass.report = await (roams(member) ? holdAll(pass, copy, order) : pass.order(copy, order));
  } catch (error) {
    const newer = await newerOnNodes(pass);
    if (newer) return newer;
    const missing = explainMissing(pass);
    throw missing === undefined ? error : new Error(missing, { cause: error });
  }
  const { usedMiB, shortage } = pass.report ?? {};
  Object.assign(memory, { usedMiB, shortage, isClosed: order.close && !roams(member) });
  return pass.failedMounts.size > 0 ? newerOnNodes(pass) : undefined;
};

/** One report for all mounts. undefined: a mount through which a task may write has not answered. */
async function holdAll(pass: Pass, copy: Copy, order: HoldOrder): Promise<CopyReport | undefined> {
  pass.dueInMs = Math.min(pass.dueInMs, mountsEveryMs);
  const mounts = (copy.mounts ?? []).filter((one) => one.client && one.ending !== "leaving");
  const answers = await Promise.allSettled(
    mounts.map(async ({ node, client, ending }) => {
      const there = { ...copy, node };
      if (ending || !pass.isThere(there)) return undefined;
      const report = await pass.order(there, { ...order, client, close: false });
      if (report?.users?.length === 0) pass.idleMounts.add(node);
      if (report?.client === client) return report;
      pass.failedMounts.add(node);
      return undefined;
    }),
  );
  const reports = answers.flatMap((one) => {
    if (one.status === "rejected") throw one.reason;
    return one.value ?? [];
  });
  // A node that still has the former name must hold up the next claim.
  const first = reports.find((one) => one.copy?.volume !== pass.volume.name) ?? reports[0];
  if (!first || reports.length < mounts.length) return undefined;
  return { ...first, users: reports.flatMap(({ users = [] }) => users) };
}

function holdOrder({ registry, volume, member, isClosing }: Pass): HoldOrder {
  const { claims, fresh, move, copy } = member;
  const { check, before, after } = volume.backup ?? {};
  return {
    kind: "hold",
    claims,
    hooks: { check, before, after },
    backedUpBy: lastLogBackupOn(registry, volume, copy?.node),
    volume: volume.formerNames && volume.name,
    uid: volume.states[0]?.restoreId && volume.uid,
    role: fresh ? "partial" : move?.phase === "finishing" ? "sealed" : "current",
    readOnly: volume.access === "read_only" && !fresh,
    close: isClosing,
  };
}

/** Kills the tasks that must not have the member, or can never get it where they are. */
export const evict: Step = (pass) => {
  for (const task of pass.tasks) {
    if (task.isBeingKilled || takesOver(pass, task)) continue;
    const why = misplaced(pass, task) ?? unentitled(pass, task);
    if (why) pass.registry.master.kill(task, `${titleOf(pass.volume, pass.number)} ${why}`);
  }
  return undefined;
};

function misplaced(pass: Pass, task: LiveTask): string | undefined {
  const { volume, number, member } = pass;
  const { node, spec } = task;
  const { copy, old } = member;
  if (isStopped(member)) return "is moving";
  if (old.some(({ evicted }) => evicted.includes(spec.id))) return "was replaced";
  if (follows(volume, number)) return "waits for the restored member";
  if (mayBeAnywhere(pass, task)) return undefined;
  if (copy) return copy.node === node ? undefined : `is on node ${copy.node}`;
  const isTaken = explainHome({ ...volume, constraints: [] }, number, { node, attributes: {} });
  return isTaken && "needs a node of its own";
}

/** A restore fills a copy on that copy's node, and a snapshot is taken there. */
function mayBeAnywhere(pass: Pass, task: LiveTask): boolean {
  if (pass.member.copy?.storage === undefined || pass.isRestoring(task)) return false;
  return pass.holds(task) || !readsSnapshot(pass, task);
}

function unentitled(pass: Pass, task: LiveTask): string | undefined {
  const { member, report } = pass;
  const { spec, status } = task;
  const claim = member.claims.find((one) => one.task === spec.id);
  if (claim) return claim.releasing ? "was released" : undefined;
  if (emptiesVolume(pass, task) && !pass.isRestoring(task))
    return "is not being restored: use 'covey volumes restore'";
  if (isBeforeRestore(pass, task)) return "was restored";
  const isKnown = report !== undefined || (roams(member) && !reaches(member, task.node));
  return isKnown && status.state !== "TASK_STAGING" ? "is not claimed for this task" : undefined;
}

function emptiesVolume(pass: Pass, task: LiveTask): boolean {
  const { restore, seed, refresh } = jobsOf(pass.volume.name);
  const { labels, env } = task.spec;
  const fills = [restore, seed, refresh].includes(labels[taskLabels.job] ?? "");
  return fills && ownerVariable in env && !readsSnapshot(pass, task);
}

/** An instance that was launched before a restore would take the data for what it was then. */
function isBeforeRestore({ registry }: Pass, task: LiveTask): boolean {
  const { env, volumes = [] } = task.spec;
  return isInstance(task) && env[restoreVariable] !== restoreIdOf(registry.volumes, volumes);
}

export const release: Step = (pass) => {
  const { member, registry } = pass;
  const { users } = pass.report ?? {};
  const kept = member.claims.filter(
    ({ task, releasing }) => !releasing || users?.includes(task) !== false,
  );
  if (kept.length < member.claims.length) return advanced(member, { claims: kept });
  pass.isBusy ||= users !== undefined && kept.some(({ releasing }) => releasing);
  const isOver = (id: string): boolean => {
    const task = registry.master.task(id);
    // A task that the storage locks out may still run, but not with the volume.
    return task ? !reaches(member, task.node) : users !== undefined;
  };
  const ended = kept.filter(({ task, releasing }) => !releasing && isOver(task));
  if (ended.length === 0) return undefined;
  return advanced(member, {
    claims: kept.map((one) => (ended.includes(one) ? { ...one, releasing: true } : one)),
  });
};

function reaches(member: Pass["member"], node: string): boolean {
  return !member.copy || !roams(member) || isMountedOn(member.copy, node);
}

export const claim: Step = (pass) => {
  const { member, report } = pass;
  const waiting = waitingTasks(pass);
  pass.isBusy ||= waiting.length > 0;
  // Some images grow only between two tasks.
  const next = report && !pass.isWorking && waiting.find((task) => mayClaim(pass, task));
  if (!next) return undefined;
  const snapshot = readsSnapshot(pass, next);
  const { move } = member;
  return advanced(member, {
    claims: [...member.claims, { task: next.spec.id, snapshot }],
    ...(move?.phase === "switched" && !snapshot && { move: { ...move, phase: "started" } }),
  });
};

/** Tasks that are in the right place and have no claim yet, the earliest first. */
export function waitingTasks(pass: Pass): LiveTask[] {
  return pass.tasks.filter(
    (task) =>
      task.status.state === "TASK_STAGING" &&
      !task.isBeingKilled &&
      !pass.holds(task) &&
      !misplaced(pass, task) &&
      !unentitled(pass, task),
  );
}

export function readsSnapshot({ volume, number }: Pass, { spec }: LiveTask): boolean {
  return mountOf(spec, volume.name, number)?.snapshot === true;
}

function mayClaim(pass: Pass, task: LiveTask): boolean {
  const { volume, member, report } = pass;
  const { claims, fresh } = member;
  if ((fresh && !pass.isRestoring(task)) || !reaches(member, task.node)) return false;
  if (!holdsEarlierVolumes(pass, task) || !isHandedOver(pass)) return false;
  if (readsSnapshot(pass, task) || volume.access !== "single") return true;
  const isClaimed = (user: string): boolean => claims.some((one) => one.task === user);
  return claims.every(({ snapshot }) => snapshot) && report?.users?.every(isClaimed) === true;
}

/** Whether all tasks have ended that had the volume before a restore, or under its former name. */
function isHandedOver({ registry, volume, report }: Pass): boolean {
  return report?.copy?.volume === volume.name && outgoingTasks(registry, volume).length === 0;
}

/** All tasks claim their volumes in the order of the names, so that no two wait for each other. */
function holdsEarlierVolumes({ registry, volume: own }: Pass, { spec }: LiveTask): boolean {
  return (spec.volumes ?? []).every(
    ({ volume, member = 0 }) =>
      volume >= own.name ||
      registry.volumes.get(volume)?.states[member]?.claims.some(({ task }) => task === spec.id),
  );
}
