/**
 * The mounts of a copy on a shared storage. A mount is stored before a task may use it, and it counts
 * as a writer until its node has ended it, or the storage has locked it out.
 */
import { advanced, type Copy, isMountedOn, type NodeMount, roams } from "../../model/volume/record";
import { explainNode } from "../kit/constraints";
import { readsSnapshot, waitingTasks } from "./claims";
import type { Pass, Step } from "./pass";

/** A lost node keeps its mount for this long while no other task needs the volume. */
const unneededMs = 60_000;
/** A mount whose Docker stops gets this long after its last task to write its data. */
const flushMs = 10_000;
/** Work for any node goes to the next one after this time, because one may lack the storage's service. */
const turnMs = 30_000;

/** A step for the current copy, if that roams. It returns the copy to store next. */
function step(
  change: (pass: Pass, copy: Copy) => Promise<Copy | undefined> | Copy | undefined,
): Step {
  return async (pass) => {
    const { member } = pass;
    const copy = member.copy && roams(member) ? await change(pass, member.copy) : undefined;
    return copy && advanced(member, { copy });
  };
}

/** Locks out the mounts that have failed, and those of lost nodes. */
export const fence = step((pass, copy) => {
  const doomed = liveMounts(copy).find(
    (one) =>
      one.ending !== "fencing" &&
      (pass.failedMounts.has(one.node) || isStranded(pass, one) || isOverdue(pass, one)),
  );
  return doomed ? withMount(copy, { ...doomed, ending: "fencing" }) : nextFenced(pass, copy);
});

/**
 * A node whose Docker has stopped cannot say what has become of its mount, and would hold up the
 * volume until Docker returns. A task that runs on keeps the mount.
 */
function isStranded(pass: Pass, { node }: NodeMount): boolean {
  const { registry, report, tasks } = pass;
  const isSilent = !report && registry.master.infoOf(node)?.unhealthy !== undefined;
  const isUnused = tasks.every((task) => task.node !== node);
  return pass.hasLasted(`stranded ${node}`, isSilent && isUnused && tasks.length > 0, flushMs);
}

/** An exclusive service wants no successor while its task may still run, so its mount is left alone. */
function isOverdue(pass: Pass, { node }: NodeMount): boolean {
  const { registry, volume, member, tasks } = pass;
  const isLost = registry.master.isLost(node);
  const hasWaited = pass.hasLasted(`lost ${node}`, isLost, unneededMs);
  if (!isLost) return false;
  const isNeeded = tasks.some((task) => !readsSnapshot(pass, task));
  if (isNeeded || member.claims.length === 0 || registry.isGone(node)) return true;
  const isExclusive = Object.values(registry.host.desired().services).some(
    ({ exclusive, volumes }) => exclusive && volumes?.some((one) => one.volume === volume.name),
  );
  return hasWaited && !isExclusive;
}

async function nextFenced(pass: Pass, copy: Copy): Promise<Copy | undefined> {
  const { storage = "" } = copy;
  for (const { node, client = "" } of liveMounts(copy).filter((one) => one.ending === "fencing")) {
    const asked = { ...copy, node: waitingTasks(pass)[0]?.node ?? anyNode(pass, copy) };
    if (await pass.order(asked, { kind: "fence", storage, client }))
      return withMount(copy, { node });
  }
  return undefined;
}

/** Mounts the copy where tasks wait for it. An idle copy has one mount, for snapshots and moves. */
export const attach = step(async (pass, copy) => {
  const { volume, number: member } = pass;
  const { storage, handle } = copy;
  const nodes = new Set(waitingTasks(pass).map(({ node }) => node));
  if (nodes.size === 0 && needsHome(pass, copy)) nodes.add(anyNode(pass, copy));
  for (const node of nodes) {
    const present = copy.mounts?.find((one) => one.node === node);
    if (present?.client ?? present?.ending) continue;
    // The node is stored first, so that it gives up its record even if the order has no answer.
    if (!present) return withMount(copy, { node });
    pass.attaching.add(node);
    const wish = { volume: volume.name, uid: volume.uid, member, storage, handle };
    const { client } = (await pass.order({ ...copy, node }, { kind: "attach", ...wish })) ?? {};
    if (client !== undefined) return withMount(copy, { node, client });
  }
  return undefined;
});

function needsHome(pass: Pass, copy: Copy): boolean {
  const { claims, move } = pass.member;
  const stays = ({ node, ending }: NodeMount): boolean =>
    !ending && (claims.length > 0 || move !== undefined || !isDraining(pass, node));
  return !pass.isClosing && !liveMounts(copy).some(stays) && openNodes(pass).length > 0;
}

/** The copy's own node follows its writer, because the commands of a backup run in that container. */
export const follow = step((pass, copy) => {
  const writers = pass.tasks.filter((task) => pass.holds(task) && !readsSnapshot(pass, task));
  const rank = (node: string): number =>
    4 * Number(writers.some((task) => task.node === node)) +
    2 * Number(!isDraining(pass, node)) +
    Number(node === copy.node);
  const [best] = liveMounts(copy)
    .map(({ node }) => node)
    .filter((node) => isMountedOn(copy, node) && pass.isThere({ ...copy, node }))
    .sort((a, b) => rank(b) - rank(a));
  // An agent that restarts still has its writer.
  const isRestarting = isMountedOn(copy, copy.node) && !pass.isThere(copy);
  return best === undefined || best === copy.node || isRestarting
    ? undefined
    : { ...copy, node: best };
});

/** Ends the mounts that no task needs. */
export const detach = step((pass, copy) => {
  const isNeeded = (node: string): boolean =>
    (node === copy.node && !pass.isClosing && !pass.isShuttingDown(node)) ||
    !pass.idleMounts.has(node) ||
    pass.tasks.some((task) => task.node === node);
  const idle = liveMounts(copy).find(({ node, ending }) => !ending && !isNeeded(node));
  pass.memory.isClosed = pass.isClosing && liveMounts(copy).length === 0;
  return idle ? withMount(copy, { ...idle, ending: "leaving" }) : nextDetached(pass, copy);
});

async function nextDetached(pass: Pass, copy: Copy): Promise<Copy | undefined> {
  for (const mount of copy.mounts ?? []) {
    const { node, client, ending } = mount;
    const keep = node === copy.node;
    const isSpent = client === undefined && !keep && !pass.attaching.has(node);
    if (isSpent && pass.registry.isGone(node)) return withoutMount(copy, node);
    if (!(isSpent || ending === "leaving") || !pass.isThere({ ...copy, node })) continue;
    // A new epoch tells this order from the one that may mount the copy there again.
    const next = ending
      ? await detached(pass, copy, mount)
      : withMount(copy, { node, ending: "leaving" });
    if (next) return next;
  }
  return undefined;
}

async function detached(pass: Pass, copy: Copy, mount: NodeMount): Promise<Copy | undefined> {
  const { node } = mount;
  const [keep, flush] = [node === copy.node, mount.client !== undefined];
  try {
    if (!(await pass.order({ ...copy, node }, { kind: "detach", flush, keep }))) return undefined;
    return keep ? withMount(copy, { node }) : withoutMount(copy, node);
  } catch (error) {
    if (!flush || !pass.hasLasted(`leaving ${mount.client ?? ""}`, true, unneededMs)) throw error;
    return withMount(copy, { ...mount, ending: "fencing" });
  }
}

/** The next step towards an old copy that no node mounts. undefined: there is none at present. */
export async function nextUnmounted(pass: Pass, copy: Copy): Promise<Copy | undefined> {
  const { master } = pass.registry;
  for (const mount of liveMounts(copy)) {
    const ending = master.isLost(mount.node) ? "fencing" : (mount.ending ?? "leaving");
    if (ending !== mount.ending) return withMount(copy, { ...mount, ending });
  }
  return (await nextFenced(pass, copy)) ?? nextDetached(pass, copy);
}

/** Waits until what a restore has written into the copy is on the storage itself. */
export async function isFlushed(pass: Pass, copy: Copy): Promise<boolean> {
  if (copy.storage === undefined) return true;
  return (await pass.order(copy, { kind: "detach", flush: true, keep: true })) !== undefined;
}

/** The mounts through which somebody may write. */
export function liveMounts({ mounts = [] }: Copy): NodeMount[] {
  return mounts.filter(({ client }) => client !== undefined);
}

/** A node for work that any node can do. Throws Error if none takes tasks. */
export function anyNode(pass: Pass, copy: Copy): string {
  const nodes = openNodes(pass);
  const isFailing = pass.member.problem !== undefined;
  if (!isFailing && nodes.includes(copy.node)) return copy.node;
  const turn = isFailing ? Math.floor(pass.registry.host.clock.nowMs() / turnMs) : 0;
  const node = nodes[turn % nodes.length];
  if (node !== undefined) return node;
  throw new Error(`no node can reach storage '${copy.storage ?? ""}': add or undrain one`);
}

/** The nodes that take tasks and may have the volume. */
function openNodes({ registry, volume }: Pass): string[] {
  return registry.host
    .supply()
    .nodes.filter((one) => !explainNode(volume.constraints, one))
    .map(({ node }) => node)
    .filter((node) => registry.master.isAttached(node))
    .sort();
}

function isDraining({ registry }: Pass, node: string): boolean {
  return Boolean(registry.host.desired().nodes[node]?.draining);
}

function withMount(copy: Copy, mount: NodeMount): Copy {
  return { ...copy, mounts: [...(withoutMount(copy, mount.node).mounts ?? []), mount] };
}

function withoutMount(copy: Copy, node: string): Copy {
  return { ...copy, mounts: copy.mounts?.filter((one) => one.node !== node) };
}
