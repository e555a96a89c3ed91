/** Moves a member to another copy. Until the switch the source is the truth, so a move can go back. */
import { errorMessage } from "../../model/error-message";
import { isAsked } from "../../model/task/stop";
import {
  advanced,
  awaitsStop,
  type Copy,
  isSwitched,
  type Member,
  type Move,
  movesToStandby,
  retired,
  withoutMove,
} from "../../model/volume/record";
import type { LiveTask } from "../../ports/master-access";
import { provenAfterMs } from "../kit/backoff";
import type { Pass, Step } from "./pass";
import { isInstance, withMember } from "./registry";
import { insist } from "./rules";
import { endedTurn, withMemberSetBack } from "./turns";

/** How long a node may be unavailable, or a step may fail, before the move goes back. */
const patienceMs = 30_000;
/** How long the service may find no place on the target. */
const startWithinMs = 60_000;

export const move: Step = async (pass) => {
  const { member, memory } = pass;
  const { move, copy } = member;
  if (!move || !copy) return undefined;
  if (!isSwitched(move) && move.other.storage !== pass.volume.storage)
    return givenUp(member, "the volume's 'storage' has changed");
  pass.isBusy = true;
  try {
    const away = isSwitched(move)
      ? undefined
      : [copy, move.other].find((one) => !pass.isThere(one));
    if (away) throw new Error(`node ${away.node} is unavailable`);
    const next = await phases[move.phase](pass, move, copy);
    if (next) memory.since.clear();
    return next;
  } catch (error) {
    if (!pass.hasLasted(`failing ${move.other.id}`, true, patienceMs)) throw error;
    memory.since.clear();
    return givenUp(member, errorMessage(error));
  }
};

function givenUp(member: Member, why: string): Member {
  return {
    ...withoutMove(member),
    givenUp: `the move to ${member.move?.other.node ?? ""} went back: ${why}`,
  };
}

type Phase = (pass: Pass, move: Move, copy: Copy) => ReturnType<Step>;

const phases: Record<Move["phase"], Phase> = {
  async copying(pass, move, copy) {
    if (move.other.mark) return (await pull(pass, move, copy)) && enter(pass, move, "copied");
    const other = await pass.make(move.other);
    return other && { ...pass.member, move: { ...move, other } };
  },
  copied: (pass, move) => (mayStop(pass) ? enter(pass, move, "stopping") : undefined),
  stopping: (pass, move) => (isUnused(pass) ? enter(pass, move, "finishing") : undefined),
  async finishing(pass, move, copy) {
    const pulled = isUnused(pass) && (await pull(pass, move, copy));
    if (!pulled) return undefined;
    // The restore of a snapshot keeps its source in any case.
    insist(
      pulled.copy?.compared === true || move.snapshot !== undefined,
      "it would switch to a copy that was not compared with its source",
    );
    const { registry, volume, number, member } = pass;
    const switched = { ...move, phase: "switched", other: copy } as const;
    const standby = movesToStandby(member) ? undefined : member.standby;
    if (move.snapshot === undefined)
      return advanced(member, { copy: move.other, move: switched, standby });
    const ended = volume.members === 1 ? endedTurn(registry.host, volume) : undefined;
    const next = advanced(member, { copy: move.other, move: { ...switched, ended } });
    await pass.store(withMemberSetBack(registry, withMember(volume, number, next), number));
    return undefined;
  },
  switched(pass, move, copy) {
    const { member, tasks } = pass;
    if (!hasService(pass)) return finished(pass, move);
    const isIdle =
      tasks.length === 0 &&
      member.claims.length === 0 &&
      !isAnyIn(pass, "stopping", "finishing", "started");
    if (!pass.hasLasted(`idle ${copy.id}`, isIdle, startWithinMs)) return undefined;
    const back: Member = {
      ...member,
      copy: move.other,
      move: { ...move, phase: "copying", other: copy, ended: undefined },
    };
    return givenUp(back, "its service did not start there");
  },
  started(pass, move, copy) {
    const works = hasService(pass)
      ? pass.registry.isServed(pass.member)
      : pass.report !== undefined;
    return pass.hasLasted(`works ${copy.id}`, works, provenAfterMs)
      ? finished(pass, move)
      : undefined;
  },
};

function enter({ member }: Pass, move: Move, phase: Move["phase"]): Member {
  return advanced(member, { move: { ...move, phase } });
}

function pull(pass: Pass, { other, phase, snapshot }: Move, { id, node, mark = "" }: Copy) {
  return pass.order(other, {
    kind: "pull",
    from: { node, copy: id, mark, snapshot },
    last: phase === "finishing",
  });
}

function isUnused({ member, report }: Pass): boolean {
  if (!report?.users) throw new Error("the source does not say who uses it");
  return member.claims.length + report.users.length === 0;
}

/**
 * The source is deleted only if the target has proved equal to it. Otherwise it stays as an old copy:
 * after a restore from a snapshot, and after a switch without a comparison.
 */
function finished({ member, report }: Pass, { other, snapshot, ended }: Move): Member | undefined {
  if (!report) return undefined;
  const isCompared = report.copy?.compared === true || member.copy?.storage !== undefined;
  const isProven = snapshot === undefined && isCompared;
  const old = [...member.old, { ...retired(other, isProven), ended }];
  return advanced(member, { move: undefined, old });
}

export function hasService({
  registry,
  volume,
  number,
}: Pick<Pass, "registry" | "volume" | "number">): boolean {
  return Object.values(registry.host.desired().services).some(
    ({ instances, volumes }) =>
      instances > number && volumes?.some((one) => one.volume === volume.name && !one.snapshot),
  );
}

/**
 * Jobs run to their end first, and volumes that move together stop together. An instance that must be
 * asked is stopped by its own scheduler, which sees this phase.
 */
function mayStop(pass: Pass): boolean {
  const { tasks, member } = pass;
  const holders = tasks.filter((task) => pass.holds(task));
  const mustAgree = ({ spec, isBeingKilled }: LiveTask): boolean =>
    awaitsStop(pass.volume, member) && isAsked(spec) && !isBeingKilled;
  return holders.every(isInstance) && !holders.some(mustAgree) && !isAnyIn(pass, "copying");
}

/** Whether a volume that moves along with this one is in one of these phases. */
function isAnyIn({ registry, member }: Pass, ...wanted: Move["phase"][]): boolean {
  return [...registry.volumes.values()].some(({ states }) =>
    states.some(
      ({ move }) => move && move.group === member.move?.group && wanted.includes(move.phase),
    ),
  );
}
