/** Operators' actions on a volume. Each action only changes records; the members' loops do the rest. */
import type { VolumeAction } from "../../contract/index";
import {
  advanced,
  type Copy,
  isStaging,
  localMiB,
  type Member,
  titleOf,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { ControlError } from "../../ports/control";
import type { DiskAccount } from "./disk-account";
import { requestDrill } from "./drills";
import { requestMove } from "./move-request";
import { requestRefresh } from "./refresh";
import { type Registry, withMember } from "./registry";
import { renewed } from "./replacement";
import { broughtBack, requestRestore, withOldCopies } from "./restore";
import { hasData } from "./rules";
import { withSnapshot } from "./snapshots";
import { readyStandby, takenOverWith, withoutStandby } from "./takeover";
import { withMemberSetBack } from "./turns";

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
  if (asked.action === "refresh") return requestRefresh(registry, account, volume);
  const subject = { registry, account, volume, ...memberOf(volume, asked) };
  const { number } = subject;
  if (asked.action === "restore-backup")
    return [requestRestore(registry, account, volume, { backup: asked.id })];
  if (asked.action === "restore-time")
    return [requestRestore(registry, account, volume, { backup: "", time: asked.time })];
  if (asked.action === "drill") return [requestDrill(registry, account, volume)];
  if (asked.action === "restore-copy") return restoreAnyCopy(subject, asked.id);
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

const ofWhole = ["restore-backup", "restore-time", "drill"] as const;

function memberOf(
  { name, states }: Volume,
  asked: VolumeAction,
): Pick<Subject, "number" | "member"> {
  const isWhole = ofWhole.some((action) => action === asked.action);
  if (isWhole && asked.member)
    throw new ControlError("invalid", `a backup restores all of volume '${name}': name no member`);
  const owner = states.findIndex(
    ({ old }) => "id" in asked && old.some(({ id }) => id === asked.id),
  );
  const number = asked.member ?? (isWhole || states.length === 1 ? 0 : owner);
  const member = states[number];
  if (member) return { number, member };
  throw new ControlError(
    "invalid",
    `volume '${name}' has the members 0 to ${states.length - 1}: name one by --member`,
  );
}

type OfMember = Exclude<
  VolumeAction["action"],
  "move" | "delete-data" | "refresh" | "restore-copy" | (typeof ofWhole)[number]
>;

const actions: Record<OfMember, (subject: Subject, id: string) => Member> = {
  snapshot(subject) {
    const copy = resting(subject);
    const isNoted = copy.snapshots.some(({ taken }) => !taken);
    return isNoted ? subject.member : withSnapshot(subject.registry.host, subject.member, copy);
  },
  replace(subject) {
    const { registry, volume, number, member } = subject;
    // Missing data cannot be given up, so one healthy member to copy from is enough.
    const hasSource = volume.members === 1 || volume.states.some((one) => registry.isServed(one));
    if (registry.canSpare(volume, number, true) || (member.copy?.missing && hasSource))
      return renewed(member);
    throw refusal(
      subject,
      "would start empty, so the other members must be a healthy majority, and they are not: bring them back, or see 'covey volumes restore --help'",
    );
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
    if (account.free().some((one) => one.node === node && one.free.diskMiB < localMiB(volume)))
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
  "delete-copy"(subject, id) {
    const { registry, volume, member } = subject;
    const isStandby = member.standby?.id === id;
    if (isStandby && hasOtherData(subject)) return withoutStandby(registry, member, false);
    const copy = isStandby ? undefined : named(subject, "old copy", member.old, id);
    if (!copy || (!copy.discard && !hasOtherData(subject)))
      throw refusal(
        subject,
        `has no other data that is known to work, so that copy may be the last: restore it first, or destroy the volume and run 'covey volumes rm ${volume.name}'`,
      );
    // No other copy descends from a foreign one, so it is the last of its data.
    const fate = copy.foreign ? { doomed: true } : { discard: true };
    return advanced(member, {
      old: member.old.map((one) => (one === copy ? { ...one, ...fate } : one)),
    });
  },
};

function hasOtherData({ registry, volume: { states } }: Subject): boolean {
  const isThere = ({ copy, problem }: Member): boolean =>
    copy !== undefined && problem === undefined && registry.master.isAttached(copy.node);
  return !states[0]?.leads && states.some((one) => hasData(one) && isThere(one));
}

function restoreAnyCopy(subject: Subject, id: string): Volume[] {
  const { registry, volume, member } = subject;
  if (member.standby?.id !== id) return [restoreCopy(subject, id)];
  if (readyStandby(registry, member)) return takenOverWith(registry, volume.name);
  throw refusal(subject, `cannot use that standby copy: see 'covey volumes why ${volume.name}'`);
}

/** The old copy of a member that was replaced comes back alone. Others come back with their group. */
function restoreCopy(subject: Subject, id: string): Volume {
  const { registry, volume, number } = subject;
  const rest = withoutCopy(subject.member);
  const all = rest.old.filter(({ discard }) => !discard);
  const copy = named(subject, "old copy", all, id);
  if (copy.storage === undefined && !registry.master.isAttached(copy.node))
    throw refusal(
      subject,
      `has that copy on node ${copy.node}, which is unavailable: bring it back first`,
    );
  if (copy.missing)
    throw refusal(subject, `does not find that copy on node ${copy.node}: mount its disk first`);
  if (copy.group !== undefined || volume.members === 1)
    return withOldCopies(registry, volume, copy);
  const back = withMember(volume, number, advanced(rest, broughtBack(rest, copy)));
  return withMemberSetBack(registry, back, number);
}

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
  if (isStaging(subject.member)) throw refusal(subject, "is being restored: try again afterwards");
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
