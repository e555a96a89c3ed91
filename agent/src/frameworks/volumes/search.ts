/** Data that the nodes know and the store does not: after a destroy, or a loss of the store. */
import type { LocalCopy } from "../../model/volume/order";
import {
  type Copy,
  freshMember,
  type Member,
  retired,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { jobsOf, type VolumeSpec } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import { explainNode } from "../kit/constraints";
import type { Pass } from "./pass";
import type { Registry } from "./registry";

type Found = LocalCopy & { readonly node: string };

/** Asks all attached nodes. The copy with the highest epoch comes first. */
async function search(registry: Registry, { name: volume, adopt }: VolumeSpec) {
  const nodes = [...(registry.host.agents?.().keys() ?? [])].filter((node) =>
    registry.master.isAttached(node),
  );
  const [copies, adoptable]: [Found[], string[]] = [[], []];
  await Promise.all(
    nodes.map(async (node) => {
      // A node does not answer a master that it does not know yet. Clients then ask again.
      const answer = await registry.order(node, { kind: "find", volume, adopt }, "recovering");
      if (answer.kind !== "found") return;
      for (const one of answer.copies) if (one.role !== "partial") copies.push({ ...one, node });
      if (answer.adoptable) adoptable.push(node);
    }),
  );
  return { copies: copies.sort((a, b) => b.epoch - a.epoch), adoptable };
}

function copyOf({ id, node, sizeMiB, mark, form }: Found): Copy {
  return { id, node, sizeMiB, mark, form, snapshots: [] };
}

/** The record of a volume that the store does not know. It starts empty only if no node has its data. */
export async function firstRecord(registry: Registry, spec: VolumeSpec): Promise<Volume> {
  const { copies, adoptable } = await search(registry, spec);
  const volume = { ...spec, uid: copies[0]?.uid ?? registry.host.random.hex(8), states: [] };
  if (copies.length === 0) return { ...volume, states: [firstMember(registry, volume, adoptable)] };
  const length = Math.max(spec.members, ...copies.map(({ member }) => member + 1));
  const isClear = copies.every(({ uid }) => uid === volume.uid);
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
  return { ...volume, states };
}

function firstMember(registry: Registry, volume: Volume, adoptable: readonly string[]): Member {
  const { name, adopt, constraints } = volume;
  if (adopt === undefined) return { ...freshMember, ...seedOf(registry, volume) };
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
    key: host.random.hex(8),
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
  const copy = member.copy?.id === newer.id ? member.copy : copyOf(newer);
  const epoch = Math.max(...own.map((one) => one.epoch)) + 1;
  return { epoch, copy, claims: newer.claims, old, restoreId: member.restoreId };
}
