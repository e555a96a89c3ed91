/** The life of a member's copies: made, filled, grown, and removed. */
import { advanced, type OldCopy, withoutCopy } from "../../model/volume/record";
import { waitingTasks } from "./claims";
import { firstFilesOf } from "./first-files";
import { anyNode, liveMounts, nextUnmounted } from "./mounts";
import type { Pass, Step } from "./pass";
import { findOn } from "./search";

/** A copy without data waits this long for its node. */
const freshPatienceMs = 30_000;

/** The first task decides the node. */
export const place: Step = (pass) => {
  const { member, registry, volume } = pass;
  const { copy, fresh } = member;
  const isAway = pass.hasLasted(
    "fresh and away",
    !!fresh && !!copy && !pass.isThere(copy),
    freshPatienceMs,
  );
  // A task must not get an empty copy while an import brings the first data.
  if (!fresh || member.staged?.imported) return undefined;
  const [first] = waitingTasks(pass);
  if (!copy) return first && advanced(member, { copy: registry.newCopy(volume, first.node) });
  return isAway || (!copy.mark && !first) ? withoutCopy(member) : undefined;
};

export const make: Step = async (pass) => {
  const { member } = pass;
  if (!member.copy || member.copy.mark || !pass.isThere(member.copy)) return undefined;
  const copy = await pass.make(member.copy, { archive: await firstFilesOf(pass) });
  return (
    copy && advanced(member, { copy, filling: undefined, fresh: member.restore !== undefined })
  );
};

export const grow: Step = async (pass) => {
  const { member, volume, report } = pass;
  const { copy } = member;
  if (!copy || !report?.copy || member.move) return undefined;
  if (copy.sizeMiB < volume.sizeMiB)
    return { ...member, copy: { ...copy, sizeMiB: volume.sizeMiB } };
  if (report.copy.sizeMiB >= copy.sizeMiB || copy.snapshots.some(({ taken }) => !taken))
    return undefined;
  if (copy.storage === undefined) await pass.account.settle(copy.node);
  await pass.order(copy, {
    kind: "grow",
    sizeMiB: copy.sizeMiB,
    isIdle: member.claims.length === 0,
  });
  return undefined;
};

/** Data is deleted on an explicit word, after its grace period, and never while a task may use it. */
export const destroy: Step = (pass) => {
  const { member, volume, registry } = pass;
  const isDue = pass.hasLasted("deleted", volume.removed === "delete", volume.deleteAfterMs);
  const { copy, claims } = member;
  if (!isDue || (claims.length > 0 && !registry.isGone(copy?.node ?? ""))) return undefined;
  if (!copy && member.old.every(({ discard }) => discard)) return undefined;
  const rest = withoutCopy(member);
  return advanced(rest, { old: rest.old.map((one) => ({ ...one, discard: true })) });
};

/** Seals old copies when their node is there, and removes those that are not needed. */
export const clearOld: Step = async (pass) => {
  const { member } = pass;
  for (const [index, one] of member.old.entries()) {
    const next = await nextOld(pass, one);
    if (next === one) continue;
    const old = member.old.toSpliced(index, 1, ...(next ? [next] : []));
    // An order from before a change of mounts must not undo that.
    return one.storage === undefined ? { ...member, old } : advanced(member, { old });
  }
  return undefined;
};

/** undefined: it is removed. */
async function nextOld(pass: Pass, old: OldCopy): Promise<OldCopy | undefined> {
  const isDoomed = old.doomed === true && !old.discard;
  if (pass.hasLasted(`doomed ${old.id}`, isDoomed, pass.volume.deleteAfterMs))
    return { ...old, discard: true };
  return old.storage === undefined ? nextOnNode(pass, old) : nextOnStorage(pass, old);
}

/** Any node can delete the data, once no other has a record by which it would be found again. */
async function nextOnStorage(pass: Pass, old: OldCopy): Promise<OldCopy | undefined> {
  const unmounted = await nextUnmounted(pass, old);
  if (unmounted) return { ...old, ...unmounted };
  if (liveMounts(old).length > 0) return old;
  if (!old.discard) return nextOnNode(pass, old);
  if (pass.registry.isGone(old.node)) return { ...old, node: anyNode(pass, old) };
  return old.mounts?.some(({ node }) => node !== old.node) ? old : nextOnNode(pass, old);
}

async function nextOnNode(pass: Pass, old: OldCopy): Promise<OldCopy | undefined> {
  if (!pass.isThere(old)) return old.discard && pass.registry.isGone(old.node) ? undefined : old;
  if (old.mark && !old.sealed)
    return (await seal(pass, old)) ? { ...old, sealed: true, evicted: [] } : old;
  return old.discard && (await pass.order(old, { kind: "remove", storage: old.storage }))
    ? undefined
    : old;
}

async function seal(pass: Pass, old: OldCopy): Promise<boolean> {
  const { registry, volume } = pass;
  const { copies } = await findOn(registry, old.node, volume);
  const exists = copies.some(({ id, mark }) => id === old.id && mark === old.mark);
  const claims = old.evicted.map((task) => ({ task, releasing: true }));
  const role = old.discard ? "partial" : "sealed";
  const renamed = volume.formerNames && volume.name;
  const report = exists
    ? await pass.order(old, { kind: "hold", role, claims, close: true, volume: renamed })
    : { users: [] };
  pass.isBusy = true;
  return report?.users?.length === 0 && !old.evicted.some((task) => registry.master.task(task));
}
