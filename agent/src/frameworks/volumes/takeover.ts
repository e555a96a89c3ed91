/** A standby copy becomes the volume. That is a restore to the copy's state, so it can be undone like one. */
import {
  advanced,
  isSwitched,
  type Member,
  type OldCopy,
  retired,
  type Standby,
  type Volume,
  withoutMove,
} from "../../model/volume/record";
import { isEmptied } from "../../model/volume/standby";
import { sleep } from "../../ports/clock";
import { tolerate } from "../kit/unexpected";
import { type Registry, withMember } from "./registry";
import { changed } from "./restore";
import { firstOf, groupsOf } from "./standby-plan";

/** An agent that lives answers within this time. */
const silenceMs = 3000;

/** The member's standby copy, if that is complete and follows the present data. */
export function completeStandby({ standby, copy }: Member): Standby | undefined {
  return standby?.complete && standby.of === copy?.id ? standby : undefined;
}

/** The standby copy that could take over at this moment, with the time of its state. */
export function readyStandby(
  registry: Registry,
  member: Member,
): { readonly standby: Standby; readonly atMs: number } | undefined {
  const standby = completeStandby(member);
  const { atMs } = registry.standbys.get(standby?.id ?? "") ?? {};
  const isReady = standby && atMs !== undefined && registry.master.isAttached(standby.node);
  return isReady ? { standby, atMs } : undefined;
}

/** A person may forget a node that still runs. It returns at once then, and must stay the only writer. */
export async function isSilent(registry: Registry, node: string): Promise<boolean> {
  const { host, master } = registry;
  const answers: unknown[] = [];
  void registry
    .order(node, { kind: "standby", copies: [] })
    .then((answer) => answers.push(answer), tolerate(host, "asking a forgotten node"));
  await sleep(host.clock, silenceMs);
  return answers.length === 0 && registry.isGone(node) && !master.isAttached(node);
}

/** The records of this volume and of those that are tied to it, with their standby copies as their data. */
export function takenOverWith(registry: Registry, name: string): Volume[] {
  const group = groupsOf(registry).find((all) => all.some((one) => one.name === name)) ?? [];
  return group.flatMap((volume) => {
    const member = firstOf(volume);
    const { standby, atMs: stateMs = 0 } = readyStandby(registry, member) ?? {};
    if (!standby || !member.copy) return [];
    const { host } = registry;
    const { id, node, sizeMiB, mark, form } = standby;
    const from = { node: member.copy.node, copy: member.copy.id };
    const takeover = { ...from, atMs: Math.round(host.clock.wallMs()), stateMs };
    const rest = withMember(volume, 0, { ...withoutMove(member), standby: undefined });
    const copy = { id, node, sizeMiB, mark, form, snapshots: [] };
    return changed(registry, rest, { copy, fresh: false, takeover }, host.random.hex(8));
  });
}

/** Whether the copy follows data that the member does not have any more, and will not get back by itself. */
export function isOutdated({ standby, copy, move }: Member): boolean {
  const mayGoBack = move && isSwitched(move) && move.other.id === standby?.of;
  return standby !== undefined && standby.of !== copy?.id && !mayGoBack;
}

/** The member without its standby copy. One that may be the last of its data stays as an old copy. */
export function withoutStandby(registry: Registry, before: Member, mayKeep = true): Member {
  const { standby, move } = before;
  if (!standby) return before;
  const member = move?.other.id === standby.id ? withoutMove(before) : before;
  const { restoreId, ended } = member.old.find(({ id }) => id === standby.of) ?? {};
  const isKept =
    mayKeep && standby.complete && (standby.held ?? isInDoubt(registry, member, standby));
  const old = isKept ? { ...retired(standby, false), restoreId, ended } : discarded(standby);
  return advanced(withFormerStandby(member), { old: [...member.old, old] });
}

/** The former standby copy, if there is one, takes the place of the present one. */
export function withFormerStandby(member: Member): Member {
  return { ...member, standby: member.formerStandby, formerStandby: undefined };
}

/**
 * The member whose standby copy has become complete. If the source was emptied meanwhile, the former
 * copy may be the only good one, and stays as an old copy. A new master knows only that it had files.
 */
export function succeeded({ standbys }: Registry, member: Member): Member {
  const { standby, formerStandby, old } = member;
  if (!standby || !formerStandby) return member;
  const [before, now] = [formerStandby, standby].map(({ id }) => standbys.get(id)?.amount);
  if (!now || !isEmptied(before ?? { files: 1, kiB: 0 }, now)) return withoutFormerStandby(member);
  return advanced(member, {
    formerStandby: undefined,
    old: [...old, retired(formerStandby, false)],
  });
}

export function withoutFormerStandby(member: Member): Member {
  const { formerStandby, old } = member;
  if (!formerStandby) return member;
  return advanced(member, { formerStandby: undefined, old: [...old, discarded(formerStandby)] });
}

function discarded(standby: Standby): OldCopy {
  return { ...retired(standby, true), unreserved: true };
}

/** Whether the data that the standby copy has followed is still wanted, and may be lost. */
function isInDoubt({ master }: Registry, { copy, old }: Member, { of }: Standby): boolean {
  const source = copy?.id === of ? copy : old.find(({ id, discard }) => id === of && !discard);
  return source !== undefined && (source.missing !== undefined || !master.isAttached(source.node));
}
