/** A volume's record in the store. Every step is written here before a node is told to take it. */
import type { StoredOf } from "../definition/field";
import { choice, flag, list, object, text, whole } from "../definition/field";
import { volumeFields, volumeForms } from "./volume";

export const count = whole({ min: 0, max: Number.MAX_SAFE_INTEGER });
const maybe = flag({ optional: true, unless: false });
const many = { default: [], max: Infinity } as const;

/** A member's data on one node. */
const copyFields = {
  /** Never reused. It names the folder on the node. */
  id: text({}),
  node: text({}),
  sizeMiB: count,
  /**
   * The node chose it when it made the copy, so a copy that is made again, empty, has another.
   * undefined: the copy is not made yet.
   */
  mark: text({ optional: true }),
  form: choice({ optional: true, words: volumeForms }),
  /** The copy is made of this Docker volume. */
  adopted: text({ optional: true }),
  /** Oldest first. */
  snapshots: list({ ...many, of: object({ fields: { id: text({}), atMs: count, taken: maybe } }) }),
} as const;

export const claimFields = {
  task: text({}),
  /** The task reads a snapshot, so it keeps no other task out. */
  snapshot: maybe,
  /** The task has ended. The claim stays until the node confirms that its container has, too. */
  releasing: maybe,
} as const;

/**
 * copying: while the task runs. copied: waits for jobs, and for volumes that move along. stopping:
 * tasks end. finishing: the source is sealed, and the rest is copied and compared. switched: the
 * target is the member's copy, but unchanged, so there is a way back. started: a task has claimed it.
 */
const movePhases = ["copying", "copied", "stopping", "finishing", "switched", "started"] as const;

const moveFields = {
  phase: choice({ words: movePhases }),
  /** Volumes of one task move together, in one group. */
  group: text({}),
  /** The target until the switch, and the source after it. */
  other: object({ fields: copyFields }),
  /** The target gets this snapshot in place of the present data. */
  snapshot: text({ optional: true }),
} as const;

const oldFields = {
  ...copyFields,
  /** Tasks that had a claim on it. They get none on its successor. */
  evicted: list({ ...many, of: text({}) }),
  /** Its node has confirmed that nothing mounts it. */
  sealed: maybe,
  discard: maybe,
} as const;

const memberFields = {
  /** Rises with each claim and each change of copies. Nodes refuse orders with a lower one. */
  epoch: count,
  /** There is no data to wait for. Only then may a copy start empty. */
  fresh: maybe,
  /** The job that fills a fresh copy before any other task gets it. `key` names its run. */
  restore: object({ optional: true, fields: { job: text({}), backup: text({}), key: text({}) } }),
  copy: object({ optional: true, fields: copyFields }),
  claims: list({ ...many, of: object({ fields: claimFields }) }),
  move: object({ optional: true, fields: moveFields }),
  /** Earlier copies. None of them is mounted unless an operator brings it back. */
  old: list({ ...many, of: object({ fields: oldFields }) }),
  /** Why its next step fails. */
  problem: text({ optional: true }),
  /** Why the last move or snapshot was given up. */
  givenUp: text({ optional: true }),
} as const;

export const recordFields = {
  ...volumeFields,
  /** Tells its data from that of an earlier volume with the same name. */
  uid: text({}),
  /** Nobody declares it any more. */
  removed: choice({ optional: true, words: volumeFields.onDestroy.words }),
  /** By member. Members beyond `members` keep their data. */
  states: list({ ...many, of: object({ fields: memberFields }) }),
} as const;

export type Volume = StoredOf<typeof recordFields>;
export type Member = StoredOf<typeof memberFields>;
export type Copy = StoredOf<typeof copyFields>;
export type OldCopy = StoredOf<typeof oldFields>;
export type Move = StoredOf<typeof moveFields>;
export type Claim = StoredOf<typeof claimFields>;

export const freshMember: Member = { epoch: 0, fresh: true, claims: [], old: [] };

export function copiesOf({ copy, move, old }: Member): Copy[] {
  return [copy ?? [], move?.other ?? [], old].flat();
}

/** Whether a move keeps all tasks away at present. */
export function isStopped({ move }: Member): boolean {
  return move?.phase === "stopping" || move?.phase === "finishing";
}

export function isSwitched({ phase }: Move): boolean {
  return phase === "switched" || phase === "started";
}

/** The member with these changes, in its next epoch. */
export function advanced(member: Member, changes: Partial<Member>): Member {
  return { ...member, ...changes, epoch: member.epoch + 1 };
}

/** Names the run that fills the member's copy. A run that has filled another copy does not count. */
export function runKeyOf({ restore, copy }: Member): string {
  return `${restore?.key ?? ""}${copy?.id ?? ""}`;
}

export function retired(copy: Copy, discard: boolean, claims: readonly Claim[] = []): OldCopy {
  return { ...copy, discard, evicted: claims.map(({ task }) => task) };
}

/** The member without its move. A source is kept, an unfinished target is not. */
export function withoutMove(member: Member): Member {
  const { move, old } = member;
  if (!move) return member;
  return advanced(member, {
    move: undefined,
    old: [...old, retired(move.other, !isSwitched(move))],
  });
}

/** The member without a copy. Its data becomes an old copy. */
export function withoutCopy(before: Member): Member {
  const member = withoutMove(before);
  const { copy, claims, old, fresh = false } = member;
  if (!copy) return member;
  return advanced(member, {
    copy: undefined,
    claims: [],
    old: [...old, retired(copy, fresh, claims)],
  });
}

/** In messages: `volume 'db'`, or `member 1 of volume 'db'`. */
export function titleOf({ name, states }: Volume, member: number): string {
  return `${states.length > 1 ? `member ${member} of ` : ""}volume '${name}'`;
}
