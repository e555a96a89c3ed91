/**
 * The last guard of users' data. The steps are written so that these rules hold; if one has a bug,
 * the step is refused and the member shows the reason as its problem.
 */
import {
  copiesOf,
  isSwitched,
  type Member,
  type NodeMount,
  titleOf,
  type Volume,
} from "../../model/volume/record";
import { ControlError } from "../../ports/control";

/** Refuses the present step unless the rule holds. `harm` completes "a step is refused, because". */
export function insist(holds: boolean, harm: string): asserts holds {
  if (holds) return;
  throw new ControlError(
    "conflict",
    `a step is refused, because ${harm}. The data is untouched: please report this as a bug`,
  );
}

/** Checks a change of a record before it is stored. */
export function checkChange(before: Volume, after: Volume): void {
  for (const [number, member] of before.states.entries()) {
    const next = after.states[number];
    const title = titleOf(before, number);
    insist(next !== undefined, `it would forget ${title}`);
    if (before.removed !== "delete") checkCopies(title, member, next, after);
    checkClaims(title, member, next, after);
    checkMounts(title, member, next);
    const startsEmpty = member.fresh && hasData(next) && member.copy?.id === next.copy?.id;
    insist(
      number === 0 || !startsEmpty || !after.states[0]?.leads,
      `it would start ${title} empty before the restored member is ready`,
    );
  }
}

/** Whether the member has a current copy that was filled, or that tasks could write. */
export function hasData({ copy, fresh }: Member): boolean {
  return copy?.mark !== undefined && !fresh;
}

/** The ids of the copies that hold the member's present data. */
function presentCopies(member: Member): string[] {
  const { copy, move } = member;
  const source = move && isSwitched(move) ? [move.other.id] : [];
  return copy && hasData(member) ? [copy.id, ...source] : source;
}

function oldCopies({ old }: Member): string[] {
  return old.filter(({ mark, discard }) => mark && !discard).map(({ id }) => id);
}

/** A copy with data goes only while another one has taken its place. */
function checkCopies(title: string, member: Member, next: Member, { states }: Volume): void {
  const kept = [...presentCopies(next), ...oldCopies(next)];
  const keepsAll = (ids: readonly string[]): boolean => ids.every((id) => kept.includes(id));
  insist(
    (hasData(next) || keepsAll(presentCopies(member))) &&
      (states.some(hasData) || keepsAll(oldCopies(member))),
    `it would delete the last copy of ${title}`,
  );
}

function checkClaims(title: string, member: Member, next: Member, after: Volume): void {
  if (member.copy?.id !== next.copy?.id) return;
  const writers = next.claims.filter(({ snapshot }) => !snapshot);
  const isNew = ({ task }: { task: string }) => !member.claims.some((one) => one.task === task);
  if (!writers.some(isNew)) return;
  insist(
    after.access !== "single" || writers.length === 1,
    `it would give ${title} to a second task`,
  );
  insist(
    hasData(next) || next.restore !== undefined,
    `it would give ${title} to a task before its data is there`,
  );
}

/** A mount through which a task may write is forgotten only after it was ended or locked out. */
function checkMounts(title: string, member: Member, next: Member): void {
  const clientsOf = (one: Member) => copiesOf(one).flatMap(({ mounts = [] }) => mounts);
  const isKept = ({ node }: NodeMount): boolean => clientsOf(next).some((one) => one.node === node);
  const inUse = clientsOf(member).filter(({ client, ending }) => client !== undefined && !ending);
  insist(inUse.every(isKept), `it would forget a node that can write to ${title}`);
}
