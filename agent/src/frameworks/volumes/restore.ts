/**
 * Gives a whole volume other data: a backup, or old copies. The present data stays as old copies, so
 * each such change can be undone.
 */
import { explainShortage, noResources } from "../../model/sharing/resources";
import {
  advanced,
  givenUpFor,
  isStaging,
  kindOf,
  localMiB,
  type Member,
  type OldCopy,
  type Restore,
  type Staged,
  type Volume,
  withoutCopy,
  withoutStaged,
} from "../../model/volume/record";
import { jobsOf } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import { explainNode } from "../kit/constraints";
import type { DiskAccount } from "./disk-account";
import { type Registry, withMember } from "./registry";
import { hasData } from "./rules";
import { endedTurn, newTurn } from "./turns";

type Source = Pick<Restore, "backup" | "time">;

/** Member 0 gets the backup. Throws ControlError if that cannot work. */
export function requestRestore(
  registry: Registry,
  account: DiskAccount,
  volume: Volume,
  source: Source,
): Volume {
  const [first] = volume.states;
  if (!first || !volume.backup || volume.removed)
    throw refusal(volume, "has no 'backup': declare one, with the repository to restore from");
  if (isUnderWay(first, source)) return volume;
  const hasOwnData = !first.restore && volume.states.some(hasData);
  const node = hasOwnData ? chooseNode(registry, account, volume, volume.backup) : undefined;
  if (node !== undefined) {
    if (isStaging(first)) throw refusal(volume, "is being restored: try again afterwards");
    return withMember(volume, 0, withRestore(registry, volume, { first, node }, source));
  }
  // No task can go on with the present data.
  return restoredInPlace(registry, volume, source);
}

function isUnderWay({ staged }: Member, { backup, time }: Source): boolean {
  return staged?.backup === backup && staged.time === time && kindOf(staged) === "restore";
}

/** The restore takes over the copy of a drill on that node, because there may be no room for both. */
function withRestore(
  registry: Registry,
  volume: Volume,
  { first, node }: { readonly first: Member; readonly node: string },
  source: Source,
): Member {
  const taken = first.staged?.copy.node === node ? first.staged : undefined;
  const rest = withoutStaged(first, givenUpFor(first, "a restore"));
  const staged = {
    ...restoreOf(registry, volume, source),
    copy: taken?.copy ?? registry.newCopy(volume, node),
    claims: (taken?.claims ?? []).map(({ task }) => ({ task, releasing: true })),
  };
  return advanced(rest, { staged, givenUp: undefined, ...(taken && { old: first.old }) });
}

/** The volume gives up its data at once, and its next task waits for the backup. */
export function restoredInPlace(registry: Registry, volume: Volume, source: Source): Volume {
  const restore = restoreOf(registry, volume, source);
  return changed(registry, volume, { restore }, restore.key);
}

export function restoreOf({ host }: Registry, { name }: Volume, source: Source): Restore {
  const beganMs = Math.round(host.clock.wallMs());
  return { job: jobsOf(name).restore, ...source, key: host.random.hex(8), beganMs };
}

/** The staged copy is filled, and takes the place of the present data. */
export function switched(registry: Registry, volume: Volume, { copy, key }: Staged): Volume {
  const states = volume.states.map((member) => ({ ...member, staged: undefined }));
  return changed(registry, { ...volume, states }, { copy, fresh: false }, key);
}

/** Brings this old copy back, and those that the other members had at the same time. */
export function withOldCopies(registry: Registry, volume: Volume, named: OldCopy): Volume {
  const isAlong = ({ group, discard }: OldCopy): boolean =>
    group !== undefined && group === named.group && !discard;
  const back = (member: Member): Partial<Member> => {
    const copy = member.old.find(({ id }) => id === named.id) ?? member.old.find(isAlong);
    return copy ? broughtBack(member, copy) : {};
  };
  const restoreId = named.restoreId ?? volume.states[0]?.restoreId ?? "";
  const next = changed(registry, volume, { formerTurn: named.ended }, restoreId);
  const states = next.states.map((member) => ({ ...member, ...back(member) }));
  // An empty member 0 has nothing that the others could copy.
  const leads = states.some(({ fresh }) => fresh) && !states[0]?.fresh && volume.members > 1;
  return { ...next, states: states.map((one, number) => (number ? one : { ...one, leads })) };
}

/** The changes that make this old copy the member's copy. */
export function broughtBack({ old }: Member, copy: OldCopy): Partial<Member> {
  const claims = copy.evicted.map((task) => ({ task, releasing: true }));
  const rest = old.filter(({ id }) => id !== copy.id);
  return { copy, claims, old: rest, fresh: false, restore: undefined };
}

/** All members give up their data. `restoreId` is empty for data that was never restored. */
export function changed(
  registry: Registry,
  volume: Volume,
  first: Partial<Member>,
  restoreId: string,
): Volume {
  const leader = {
    ...newTurn(registry.host, volume),
    ...first,
    restoreId: restoreId || undefined,
    leads: volume.members > 1,
  };
  return {
    ...volume,
    states: emptied(registry, volume).map((one, number) => (number ? one : { ...one, ...leader })),
  };
}

/** The members without their copies, which become one group of old copies. */
export function emptied({ host }: Registry, volume: Volume): Member[] {
  const { states } = volume;
  const group = states.length > 1 ? host.random.hex(4) : undefined;
  const restoreId = states[0]?.restoreId ?? "";
  return states.map((member) => {
    const rest = withoutCopy({ ...member, givenUp: undefined, problem: undefined });
    const old = rest.old.map((one) => ({
      ...one,
      restoreId: one.restoreId ?? restoreId,
      ...(one.id === member.copy?.id && { group, ended: endedTurn(host, volume) }),
    }));
    return advanced(rest, { old, fresh: true, restore: undefined });
  });
}

/** Tasks that still run on the data which a restore has replaced. */
export function outgoingTasks({ master }: Registry, { states }: Volume): string[] {
  return states
    .flatMap(({ old }) => old)
    .filter(({ node, restoreId }) => restoreId !== undefined && master.isAttached(node))
    .flatMap(({ evicted }) => evicted.filter((task) => master.task(task)));
}

/** The available nodes with the volume's data, and all nodes with room for another copy. */
function nodesFor(
  registry: Registry,
  account: DiskAccount,
  volume: Volume,
  freed: readonly string[] = [],
) {
  const { states, members } = volume;
  const homes = states
    .slice(0, members)
    .flatMap(({ copy }) => (copy && registry.master.isAttached(copy.node) ? copy.node : []));
  const { drill, copy } = states[0]?.staged ?? {};
  const isFreed = (node: string): boolean =>
    freed.includes(node) || (!!drill && node === copy?.node);
  const roomy = account
    .free()
    .filter(({ node, free }) => free.diskMiB >= localMiB(volume) || isFreed(node));
  return { homes, roomy };
}

/**
 * Prefers a node without the data, whose disk the volume's service does not need, and then the one with
 * the most spare memory. Throws ControlError.
 */
export function nodeForDrill(registry: Registry, account: DiskAccount, volume: Volume): string {
  const { homes, roomy } = nodesFor(registry, account, volume);
  const { repository = "", memMiB = 0 } = volume.backup ?? {};
  const rank = ({ node, free }: (typeof roomy)[number]): number =>
    Number(free.memMiB >= memMiB) * 2 + Number(!homes.includes(node));
  // The constraints of a data system are its service's, and may keep its data off a node.
  const users = Object.values(registry.host.desired().services).filter(({ volumes }) =>
    volumes?.some((mount) => mount.volume === volume.name),
  );
  const constraints = [volume, ...users].flatMap((one) => one.constraints);
  // A repository in a folder may exist only where the data is.
  const mayHold = (one: (typeof roomy)[number]): boolean =>
    homes.includes(one.node) || (!repository.startsWith("/") && !explainNode(constraints, one));
  const [best] = roomy
    .filter(mayHold)
    .sort((a, b) => rank(b) - rank(a) || b.free.memMiB - a.free.memMiB);
  if (best) return best.node;
  throw refusal(
    volume,
    `needs ${localMiB(volume)} MiB of free disk for a drill, and no node that may hold it has that: make room ('covey volumes why ${volume.name}' lists old copies)`,
  );
}

/**
 * Prefers the nodes that have the data, because a repository in a folder may exist only there.
 * undefined: no member's node is there, and the volume's next task must decide.
 * `freed`: these nodes are removing a copy of the volume, which makes room.
 */
export function chooseNode(
  registry: Registry,
  account: DiskAccount,
  volume: Volume,
  { repository, freed }: { readonly repository: string; readonly freed?: readonly string[] },
): string | undefined {
  const { states } = volume;
  const sizeMiB = localMiB(volume);
  const { homes, roomy } = nodesFor(registry, account, volume, freed);
  const others = otherHomes(registry, volume, roomy).filter((node) => !homes.includes(node));
  if (homes.length === 0) return others[0];
  if (states.some(({ move }) => move)) throw refusal(volume, "is moving: try again afterwards");
  const near = homes.filter((home) => roomy.some(({ node }) => node === home));
  const [node] = repository.startsWith("/") ? near : [...near, ...others];
  // Each member that runs needs room for a new copy.
  if (node !== undefined && near.length + others.length >= homes.length) return node;
  const full = homes.filter((home) => !near.includes(home)).join(", ");
  throw refusal(
    volume,
    `needs ${sizeMiB} MiB more on node ${full}, because its present data is kept: make room there ('covey volumes why ${volume.name}' lists old copies), undrain the node, or move the volume`,
  );
}

/** The nodes to which the volume's services could follow it. Other volumes would hold them back. */
function otherHomes(
  { host }: Registry,
  { name, constraints }: Volume,
  nodes: ReturnType<DiskAccount["free"]>,
): string[] {
  const services = Object.values(host.desired().services).filter(({ volumes }) =>
    volumes?.some(({ volume }) => volume === name),
  );
  const fits = (one: (typeof nodes)[number]): boolean =>
    services.every(
      ({ volumes, cpus, memMiB, constraints: own }) =>
        volumes?.length === 1 &&
        !explainNode(own, one) &&
        !explainShortage(one.free, { ...noResources, cpus, memMiB }),
    );
  return nodes.filter((one) => !explainNode(constraints, one) && fits(one)).map(({ node }) => node);
}

export function refusal({ name }: Volume, why: string): ControlError {
  return new ControlError("conflict", `volume '${name}' ${why}`);
}
