/** Data that the nodes know and the store does not: after a destroy, or a loss of the store. */
import type { FoundCopies, LocalCopy } from "../../model/volume/order";
import {
  type Copy,
  freshMember,
  type Member,
  type NodeMount,
  recordedCopies,
  retired,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { jobsOf, type VolumeSpec } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import { explainNode } from "../kit/constraints";
import type { Pass } from "./pass";
import type { Registry } from "./registry";
import { inNewTurn, newTurn } from "./turns";

export type Found = LocalCopy & { readonly node: string; readonly mounts?: readonly NodeMount[] };

type Sought = Pick<Volume, "name" | "adopt" | "formerNames">;

/** The node's copies of the volume, under any of its names. Throws as `Registry.order`. */
export async function findOn(
  registry: Registry,
  node: string,
  { name, adopt, formerNames }: Sought,
): Promise<FoundCopies> {
  const order = { kind: "find", volume: formerNames ? undefined : name, adopt } as const;
  // A node does not answer a master that it does not know yet. Clients then ask again.
  const answer = await registry.order(node, order, "recovering");
  const { copies = [], adoptable = false, hidden, root } = answer.kind === "found" ? answer : {};
  registry.roots.set(node, root);
  const names = [name, ...(formerNames ?? [])];
  return { copies: copies.filter(({ volume }) => names.includes(volume)), adoptable, hidden };
}

/** Asks all attached nodes. The copy with the highest epoch comes first. */
async function search(registry: Registry, sought: Sought) {
  const nodes = [...(registry.host.agents?.().keys() ?? [])].filter((node) =>
    registry.master.isAttached(node),
  );
  const [found, adoptable]: [Found[], string[]] = [[], []];
  await Promise.all(
    nodes.map(async (node) => {
      const answer = await findOn(registry, node, sought);
      for (const one of answer.copies) if (one.role !== "partial") found.push({ ...one, node });
      if (answer.adoptable) adoptable.push(node);
    }),
  );
  // The copies of a renamed volume bear its former name for a while.
  const taken = recordedCopies(
    [...registry.volumes.values()].filter(({ name }) => name !== sought.name),
  );
  const copies = found.filter(({ id }) => !taken.has(id));
  return { copies: merged(copies.sort((a, b) => b.epoch - a.epoch)), adoptable };
}

/** Several nodes may have a record of one copy on a shared storage. The newest counts. */
function merged(copies: readonly Found[]): Found[] {
  return copies.flatMap((one) => {
    const same = copies.filter(({ id }) => id === one.id);
    const mounts = same.map(({ node, client }) => ({ node, client }));
    return same[0] === one ? { ...one, mounts } : [];
  });
}

export function copyOf(found: Found): Copy {
  const { id, node, sizeMiB, mark, form, storage, handle, client } = found;
  const { mounts = [{ node, client }] } = found;
  const place = storage === undefined ? { form } : { storage, handle, mounts };
  return { id, node, sizeMiB, mark, ...place, snapshots: [] };
}

/** The record of a volume that no store and no node knows. */
export async function newRecord(registry: Registry, spec: VolumeSpec): Promise<Volume> {
  const { adoptable = [] } =
    spec.adopt === undefined || spec.storage ? {} : await search(registry, spec);
  const volume = { ...spec, uid: registry.host.random.hex(8), states: [] };
  return { ...volume, states: [firstMember(registry, volume, adoptable)] };
}

/** The record of a volume that the store does not know. undefined: no attached node has its data. */
export async function foundRecord(
  registry: Registry,
  spec: VolumeSpec,
): Promise<Volume | undefined> {
  const { copies } = await search(registry, spec);
  const currents = copies.filter(({ role }) => role === "current");
  const { uid } = currents[0] ?? copies[0] ?? {};
  if (uid === undefined) return undefined;
  const volume = { ...spec, uid };
  const length = Math.max(spec.members, ...copies.map(({ member }) => member + 1));
  const isClear = currents.every((one) => one.uid === uid);
  const states = Array.from({ length }, (_, number): Member => {
    const own = copies.filter(({ member }) => member === number);
    const current = isClear ? own.find(({ role }) => role === "current") : undefined;
    return {
      epoch: (own[0]?.epoch ?? 0) + 1,
      copy: current && copyOf(current),
      claims: current?.claims ?? [],
      old: own
        .filter((one) => one !== current)
        .map((one) => retired(copyOf(one), false, one.claims)),
    };
  });
  return inNewTurn(registry.host, { ...volume, states });
}

function firstMember(registry: Registry, volume: Volume, adoptable: readonly string[]): Member {
  const { name, adopt, storage, constraints } = volume;
  if (adopt === undefined || storage) return { ...freshMember, ...seedOf(registry, volume) };
  const nodes = registry.host
    .supply()
    .nodes.filter((one) => adoptable.includes(one.node) && !explainNode(constraints, one))
    .map(({ node }) => node);
  const [node] = nodes;
  if (node !== undefined && nodes.length === 1)
    return {
      ...freshMember,
      fresh: false,
      copy: { ...registry.newCopy(volume, node), adopted: adopt },
    };
  throw new ControlError(
    "conflict",
    node === undefined
      ? `volume '${name}' cannot adopt '${adopt}': no available node has a plain Docker volume of this cluster with that name. Correct the name, or wait for its node`
      : `volume '${name}' cannot adopt '${adopt}', because the nodes ${nodes.join(", ")} each have one: choose by a constraint (node LIKE ${node})`,
  );
}

/** How member 0 of a volume without data gets the backup that `restoreFrom` names. */
export function seedOf({ host }: Registry, spec: VolumeSpec): Partial<Member> {
  const { name, members, restoreFrom } = spec;
  const restore = restoreFrom && {
    job: jobsOf(name).seed,
    backup: restoreFrom.backup,
    time: restoreFrom.time,
    key: host.random.hex(8),
    beganMs: Math.round(host.clock.wallMs()),
  };
  return { restore, restoreId: restore?.key, leads: restore && members > 1 };
}

/** The higher epoch wins: the store may have been restored to an earlier state. */
export async function newerOnNodes({
  registry,
  volume,
  number,
  member,
}: Pass): Promise<Member | undefined> {
  const { copies } = await search(registry, volume);
  const own = copies.filter((one) => one.uid === volume.uid && one.member === number);
  const newer = own.find(({ role, epoch }) => role === "current" && epoch > member.epoch);
  if (!newer) return undefined;
  const old = withoutCopy({ ...member, fresh: false }).old.filter(({ id }) => id !== newer.id);
  const found = copyOf(newer);
  const copy =
    member.copy?.id === found.id ? { ...member.copy, ...mountsOfBoth(member.copy, found) } : found;
  const epoch = Math.max(...own.map((one) => one.epoch)) + 1;
  const turn = number === 0 && newTurn(registry.host, volume);
  const standby = member.standby?.id === found.id ? undefined : member.standby;
  return { epoch, copy, claims: newer.claims, old, standby, restoreId: member.restoreId, ...turn };
}

/** A stored mount that no node has named may still write, so it stays until it is locked out. */
function mountsOfBoth(stored: Copy, { node, mounts }: Copy): Partial<Copy> {
  if (!mounts) return {};
  const unnamed = stored.mounts?.filter((one) => mounts.every((other) => other.node !== one.node));
  return { node, mounts: [...(unnamed ?? []), ...mounts] };
}
