/** Operators' actions on a volume. Each action only changes records; the members' loops do the rest. */
import type { VolumeAction } from "../../contract/index";
import {
  advanced,
  type Copy,
  type Member,
  titleOf,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { ControlError } from "../../ports/control";
import { renewed } from "./copies";
import type { DiskAccount } from "./disk-account";
import { requestMove } from "./move-request";
import { type Registry, withMember } from "./registry";
import { withSnapshot } from "./snapshots";

interface Subject {
  readonly registry: Registry;
  readonly account: DiskAccount;
  readonly volume: Volume;
  readonly number: number;
  readonly member: Member;
}

/** The changed records. Throws ControlError. */
export function act(
  registry: Registry,
  account: DiskAccount,
  name: string,
  asked: VolumeAction,
): Volume[] {
  const volume = registry.get(name);
  if (asked.action === "delete-data") {
    if (volume.removed) return [{ ...volume, removed: "delete" }];
    throw new ControlError(
      "conflict",
      `volume '${name}' is still declared: remove it from your program first`,
    );
  }
  const { length } = volume.states;
  const number = asked.member ?? (length === 1 ? 0 : -1);
  const member = volume.states[number];
  if (!member)
    throw new ControlError(
      "invalid",
      `volume '${name}' has the members 0 to ${length - 1}: name one by --member`,
    );
  const subject = { registry, account, volume, number, member };
  if (asked.action === "move")
    return requestMove(registry, account, {
      volume,
      number,
      from: reachable(subject).node,
      to: asked.to,
    });
  return [
    withMember(volume, number, actions[asked.action](subject, "id" in asked ? asked.id : "")),
  ];
}

type OfMember = Exclude<VolumeAction["action"], "move" | "delete-data">;

const actions: Record<OfMember, (subject: Subject, id: string) => Member> = {
  snapshot(subject) {
    const copy = resting(subject);
    const isNoted = copy.snapshots.some(({ taken }) => !taken);
    return isNoted ? subject.member : withSnapshot(subject.registry.host, subject.member, copy);
  },
  replace(subject) {
    const { registry, volume, number, member } = subject;
    if (registry.canSpare(volume, number)) return renewed(registry, volume, member);
    throw refusal(
      subject,
      "would start empty, so the other members must be a healthy majority, and they are not: bring them back, or see 'covey volumes restore --help'",
    );
  },
  "restore-backup"(subject, id) {
    const { registry, volume, member } = subject;
    if (volume.members > 1)
      throw refusal(
        subject,
        "gets its data from the other members: restore the backup into a new volume",
      );
    if (!volume.backup)
      throw refusal(subject, "has no 'backup': declare one, with the repository to restore from");
    return renewed(registry, volume, member, id);
  },
  "restore-snapshot"(subject, id) {
    const { registry, account, volume, member } = subject;
    const { node, snapshots } = resting(subject);
    named(
      subject,
      "snapshot",
      snapshots.filter(({ taken }) => taken),
      id,
    );
    if (account.free().some((one) => one.node === node && one.free.diskMiB < volume.sizeMiB))
      throw refusal(
        subject,
        `needs ${volume.sizeMiB} MiB more on node ${node}, because its present data is kept: make room`,
      );
    const other = registry.newCopy(volume, node);
    return advanced(member, {
      givenUp: undefined,
      move: { phase: "copying", group: other.id, other, snapshot: id },
    });
  },
  "restore-copy"(subject, id) {
    const rest = withoutCopy(subject.member);
    const copy = named(
      subject,
      "old copy",
      rest.old.filter(({ discard }) => !discard),
      id,
    );
    if (!subject.registry.master.isAttached(copy.node))
      throw refusal(
        subject,
        `has that copy on node ${copy.node}, which is away: bring it back first`,
      );
    const claims = copy.evicted.map((task) => ({ task, releasing: true }));
    const old = rest.old.filter((one) => one !== copy);
    return advanced(rest, { copy, claims, old, fresh: false, restore: undefined });
  },
  "delete-copy"(subject, id) {
    const { member } = subject;
    const copy = named(subject, "old copy", member.old, id);
    return advanced(member, {
      old: member.old.map((one) => (one === copy ? { ...one, discard: true } : one)),
    });
  },
};

function named<T extends { readonly id: string }>(
  subject: Subject,
  noun: string,
  all: readonly T[],
  id: string,
): T {
  const found = all.find((one) => one.id === id);
  if (found) return found;
  throw refusal(
    subject,
    `has no ${noun} '${id}': 'covey volumes why ${subject.volume.name}' lists them`,
  );
}

function reachable(subject: Subject): Copy {
  const { copy, fresh } = subject.member;
  if (copy?.mark && !fresh && subject.registry.master.isAttached(copy.node)) return copy;
  throw refusal(
    subject,
    `has no data on a node that is there: see 'covey volumes why ${subject.volume.name}'`,
  );
}

function resting(subject: Subject): Copy {
  if (subject.member.move) throw refusal(subject, "is moving: try again afterwards");
  return reachable(subject);
}

function refusal({ volume, number }: Subject, why: string): ControlError {
  return new ControlError("conflict", `${titleOf(volume, number)} ${why}`);
}
