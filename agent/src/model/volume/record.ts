/** A volume's record in the store. Every step is written here before a node is told to take it. */
import type { StoredOf } from "../definition/field";
import { choice, command, flag, list, object, text, whole } from "../definition/field";
import { volumeFields, volumeForms } from "./volume";

export const count = whole({ min: 0, max: Number.MAX_SAFE_INTEGER });
const maybe = flag({ optional: true, unless: false });
const many = { default: [], max: Infinity } as const;

/** A node that has a record of a copy on a shared storage. */
const mountFields = {
  node: text({}),
  /**
   * The storage's name for this node's mount. Tasks use only a mount that is stored here, so locking
   * it out stops them all. undefined: no task there can write.
   */
  client: text({ optional: true }),
  /** leaving: no task has it, and the node unmounts it. fencing: the storage locks it out. */
  ending: choice({ optional: true, words: ["leaving", "fencing"] }),
} as const;

/** A member's data on one node, or on a shared storage. */
const copyFields = {
  /** Never reused. It names the folder on the node. */
  id: text({}),
  /** On a shared storage: the node that takes its snapshots and sends its data. It may change. */
  node: text({}),
  sizeMiB: count,
  storage: text({ optional: true }),
  /** The storage's own name for the data. */
  handle: text({ optional: true }),
  mounts: list({ optional: true, max: Infinity, of: object({ fields: mountFields }) }),
  /**
   * The node chose it when it made the copy, so a copy that is made again, empty, has another.
   * undefined: the copy is not made yet.
   */
  mark: text({ optional: true }),
  form: choice({ optional: true, words: volumeForms }),
  /** The copy is made of this Docker volume. */
  adopted: text({ optional: true }),
  /**
   * Its node does not have it. erased: the node was reinstalled. hidden: the same installation has had
   * it, so its disk may only be unmounted.
   */
  missing: choice({ optional: true, words: ["erased", "hidden"] }),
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

/** A restore must work while an older agent is left, so these fields wait for no upgrade. */
const ofTurns = { since: "0.6.0", withoutIt: "its backups tell no turns apart" } as const;

/** A turn of a volume's data that a restore has ended. */
const endedTurn = object({
  ...ofTurns,
  optional: true,
  fields: { turn: text({ default: "" }), /** Calendar time. */ endMs: count },
});

const moveFields = {
  phase: choice({ words: movePhases }),
  /** Volumes of one task move together, in one group. */
  group: text({}),
  /** The target until the switch, and the source after it. */
  other: object({ fields: copyFields }),
  /** The target gets this snapshot in place of the present data. */
  snapshot: text({ optional: true }),
  /** The turn of `other`, if the snapshot has begun a new one. */
  ended: endedTurn,
} as const;

/** An older master drops these fields, and the copy's node then reports it as unknown. */
const ofStandby = { since: "0.6.0", withoutIt: "it keeps no standby copies" } as const;

const standbyFields = {
  ...copyFields,
  /** The id of the copy that it follows. */
  of: text({}),
  /** It holds a state of that copy. Only its node knows which. */
  complete: maybe,
  /** The followed copy has lost most of its data, so this one keeps its state. */
  held: maybe,
} as const;

const takeoverFields = {
  /** Calendar time. */
  atMs: count,
  /** The time of the state that the standby copy held. */
  stateMs: count,
  /** The node and the id of the copy that it has replaced. */
  node: text({}),
  copy: text({}),
} as const;

const oldFields = {
  ...copyFields,
  /** Tasks that had a claim on it. They get none on its successor. */
  evicted: list({ ...many, of: text({}) }),
  /** Its node has confirmed that nothing mounts it. */
  sealed: maybe,
  discard: maybe,
  /** Copies that members had at the same time share a group, and come back together. */
  group: text({ optional: true }),
  /** The volume's `restoreId` while this copy was in use, if it has changed since. Empty: it had none. */
  restoreId: text({ optional: true }),
  /** The turn in which the volume had this data. */
  ended: endedTurn,
  /** A node brought it along after the volume had started with other data. */
  foreign: flag({ optional: true, unless: false }),
  /** It is discarded after the volume's `deleteAfterMs`. */
  doomed: flag({ optional: true, unless: false }),
  /** It was a standby copy, so no disk is reserved for it. */
  unreserved: flag({ ...ofStandby, optional: true, unless: false }),
} as const;

const restoreFields = {
  job: text({}),
  backup: text({}),
  /** Names the job's runs. */
  key: text({}),
  /** In place of `backup`: the log is replayed up to this time. */
  time: text({ optional: true }),
  /** The copy is filled, and this check runs on it. `system`: the service's. `own`: the drill's, or the scrub. */
  check: choice({ optional: true, words: ["system", "own"] }),
  /** Calendar time. */
  beganMs: whole({ ...count, optional: true }),
} as const;

const restoredFields = {
  /** When it ended, calendar time. */
  atMs: count,
  tookMs: count,
  isDrill: maybe,
  /** A program has opened the data. Otherwise only restic has compared the files. */
  isChecked: maybe,
} as const;

/** All times are calendar times. */
const drillsFields = {
  /** When the last drill passed or failed. */
  endedMs: whole({ ...count, optional: true }),
  /** Why the last drill failed. */
  failure: text({ optional: true }),
  /** Since when the schedule asks for a drill. */
  dueMs: whole({ ...count, optional: true }),
  /** Why the drill that was tried last came to no result. */
  postponed: text({ optional: true }),
} as const;

const refreshFields = {
  /** The names of the volumes that switch together, with this one's. They share the `key`. */
  together: list({ ...many, of: text({}) }),
  /** As declared at the start, so that a deploy cannot take the scrub from a copy that is filled. */
  scrub: command({ optional: true, max: Infinity }),
  /** The copy is scrubbed, and waits for the others. */
  isReady: maybe,
} as const;

const stagedFields = {
  ...restoreFields,
  copy: object({ fields: copyFields }),
  /** An import fills the copy while it is made, and there is no job. */
  imported: flag({ optional: true, unless: false }),
  /** The copy is discarded after its checks, and gives way to any other work on the volume. */
  drill: flag({ optional: true, unless: false }),
  /** The copy gets the newest backup of `refreshFrom`. */
  refresh: object({ since: "0.6.0", optional: true, fields: refreshFields }),
  /** The tasks of the job that were given the copy. */
  claims: list({ ...many, of: object({ fields: claimFields }) }),
} as const;

const memberFields = {
  /** Rises with each claim and each change of copies. Nodes refuse orders with a lower one. */
  epoch: count,
  /** There is no data to wait for. Only then may a copy start empty. */
  fresh: maybe,
  /** The job that fills a fresh copy before any other task gets it. */
  restore: object({ optional: true, fields: restoreFields }),
  /** The image whose layer is the archive of `fillFrom`. It counts only while `isUnused` holds. */
  filling: text({ optional: true }),
  /** Member 0: a job fills another copy, while the tasks go on with the present one. */
  staged: object({ optional: true, fields: stagedFields }),
  /** Member 0: names the last restore of the volume's present data. Instances see it. */
  restoreId: text({ optional: true }),
  /**
   * Member 0: names the time since the volume's data was last replaced. Unlike `restoreId`, it never
   * comes back. A replay of the log stays within one turn, so it gives the data that was in use then.
   */
  turn: text({ ...ofTurns, optional: true }),
  /** Member 0: the last turn of the present data, if that has come back as an old copy. */
  formerTurn: endedTurn,
  /** Member 0: the last restore or drill that has worked. */
  restored: object({ optional: true, fields: restoredFields }),
  /** Member 0. */
  drills: object({ optional: true, fields: drillsFields }),
  /** Member 0: a turn has begun, which no restore reaches before its first backup. */
  owesBackup: flag({ optional: true, unless: false }),
  /** Member 0: it gets restored data, and no other member starts empty until it is ready. */
  leads: flag({ optional: true, unless: false }),
  copy: object({ optional: true, fields: copyFields }),
  /** Its node is unavailable for too long, and the others can spare it: its instance may go to another node. */
  replaceable: flag({ optional: true, unless: false }),
  /** The empty copy on that other node. It takes the place of `copy` once it is made. */
  successor: object({ optional: true, fields: copyFields }),
  claims: list({ ...many, of: object({ fields: claimFields }) }),
  move: object({ optional: true, fields: moveFields }),
  /** Follows `copy` on another node, and reserves no disk there. A move to that node has it as `other` too. */
  standby: object({ ...ofStandby, optional: true, fields: standbyFields }),
  /** The complete standby copy on another node. It stays until `standby` is complete, and follows no more. */
  formerStandby: object({ ...ofStandby, optional: true, fields: standbyFields }),
  /** The present data has come from a standby copy. */
  takeover: object({ ...ofStandby, optional: true, fields: takeoverFields }),
  /** Earlier copies. None of them is mounted unless an operator brings it back. */
  old: list({ ...many, of: object({ fields: oldFields }) }),
  /** Why its next step fails. */
  problem: text({ optional: true }),
  /** Why the last move, snapshot or restore was given up. */
  givenUp: text({ optional: true }),
} as const;

export const recordFields = {
  ...volumeFields,
  /** Tells its data from that of an earlier volume with the same name. */
  uid: text({}),
  /** Its names before it was renamed. Backups and copies on nodes may still bear them. */
  formerNames: list({ optional: true, max: Infinity, of: text({}) }),
  /** Nobody declares it any more. */
  removed: choice({ optional: true, words: volumeFields.onDestroy.words }),
  /** By member. Members beyond `members` keep their data. */
  states: list({ ...many, of: object({ fields: memberFields }) }),
} as const;

export type Volume = StoredOf<typeof recordFields>;
export type Member = StoredOf<typeof memberFields>;
export type Copy = StoredOf<typeof copyFields>;
export type NodeMount = StoredOf<typeof mountFields>;
export type OldCopy = StoredOf<typeof oldFields>;
export type Standby = StoredOf<typeof standbyFields>;
export type Restore = StoredOf<typeof restoreFields>;
export type Restored = StoredOf<typeof restoredFields>;
export type Staged = StoredOf<typeof stagedFields>;
export type Move = StoredOf<typeof moveFields>;
export type Claim = StoredOf<typeof claimFields>;

export const freshMember: Member = { epoch: 0, fresh: true, claims: [], old: [] };

/** Whether the member has never had data, and waits for no backup. */
export function isUnused({ fresh, restore, old }: Member): boolean {
  return fresh === true && !restore && old.every(({ discard }) => discard);
}

export function copiesOf(member: Member): Copy[] {
  const { copy, move, staged, successor, standby, formerStandby, old } = member;
  const apart = movesToStandby(member) ? undefined : standby;
  return [
    ...[copy, move?.other, staged?.copy, successor, apart, formerStandby].flatMap(
      (one) => one ?? [],
    ),
    ...old,
  ];
}

/** Whether the standby copy is the target of a move. */
export function movesToStandby({ move, standby }: Member): boolean {
  return move !== undefined && move.other.id === standby?.id;
}

/** The copies for which disk is reserved on their nodes. */
export function reservingCopies(member: Member): Copy[] {
  return copiesOf({
    ...member,
    standby: undefined,
    formerStandby: undefined,
    old: member.old.filter((one) => !one.unreserved),
  }).filter(({ storage, missing }) => storage === undefined && !missing);
}

export function recordedCopies(volumes: Iterable<Volume>): Set<string> {
  return new Set(
    [...volumes].flatMap(({ states }) => states.flatMap(copiesOf).map(({ id }) => id)),
  );
}

/** Whether the member's data is on a shared storage, and its tasks may run on any node. */
export function roams({ copy, fresh }: Member): boolean {
  return copy?.storage !== undefined && !fresh;
}

/** How much of a node's disk a new copy takes. */
export function localMiB({ sizeMiB, storage }: Volume): number {
  return storage === undefined ? sizeMiB : 0;
}

/** Whether tasks on this node may be given the copy. */
export function isMountedOn({ mounts = [] }: Copy, node: string): boolean {
  return mounts.some((one) => one.node === node && one.client !== undefined && !one.ending);
}

/** Whether a move keeps all tasks away at present. */
export function isStopped({ move }: Member): boolean {
  return move?.phase === "stopping" || move?.phase === "finishing";
}

/**
 * Whether a move has copied the data, and the member's task may be asked to stop. The tasks of a shared
 * volume must stop together, and a restore from a snapshot may be the cure for a broken member.
 */
export function awaitsStop({ access }: Volume, { move }: Member): boolean {
  return move?.phase === "copied" && move.snapshot === undefined && access === "single";
}

export function isSwitched({ phase }: Move): boolean {
  return phase === "switched" || phase === "started";
}

/** The member with these changes, in its next epoch. */
export function advanced(member: Member, changes: Partial<Member>): Member {
  return { ...member, ...changes, epoch: member.epoch + 1 };
}

/** Names the run that fills or checks the member's copy. A run on another copy does not count. */
export function runKeyOf({ restore, copy, staged }: Member): string {
  const { key = "", check = "" } = staged ?? restore ?? {};
  const id = (staged?.copy ?? copy)?.id ?? "";
  // A key may be no longer than these two parts.
  return `${key}${id.slice(0, id.length - check.length)}${check}`;
}

/** Whether a restore, a refresh or an import is filling a second copy. A drill does not count. */
export function isStaging({ staged }: Member): boolean {
  return staged !== undefined && !staged.drill;
}

export function retired(copy: Copy, discard: boolean, claims: readonly Claim[] = []): OldCopy {
  return { ...copy, discard, evicted: claims.map(({ task }) => task) };
}

/** The member without its move. A source is kept, an unfinished target only if it is the standby copy. */
export function withoutMove(member: Member): Member {
  const { move, old } = member;
  if (!move) return member;
  if (movesToStandby(member)) return advanced(member, { move: undefined });
  return advanced(member, {
    move: undefined,
    old: [...old, { ...retired(move.other, !isSwitched(move)), ended: move.ended }],
  });
}

/** The member without the restore or drill that is being staged. Its copy is discarded. */
export function withoutStaged(member: Member, why: string): Member {
  const { staged, old } = member;
  if (!staged) return member;
  return advanced(member, {
    staged: undefined,
    ...(staged.drill ? { drills: { ...member.drills, postponed: why } } : { givenUp: why }),
    old: [...old, retired(staged.copy, true, staged.claims)],
  });
}

/** For `withoutStaged`. */
export function givenUpFor({ staged }: Member, other: string): string {
  return `its ${kindOf(staged)} was given up for ${other}`;
}

/** In messages: the work that fills this copy. */
export function kindOf(staged: Staged | undefined): "import" | "drill" | "refresh" | "restore" {
  if (staged?.refresh) return "refresh";
  return staged?.imported ? "import" : staged?.drill ? "drill" : "restore";
}

/** The volume without its drill, if one is under way. */
export function withoutDrill(volume: Volume, other: string): Volume {
  const [first] = volume.states;
  if (!first?.staged?.drill) return volume;
  return {
    ...volume,
    states: volume.states.with(0, withoutStaged(first, givenUpFor(first, other))),
  };
}

/** The member without the copy that was to replace its own. */
export function withoutSuccessor(member: Member): Member {
  const { successor, old } = member;
  if (!successor) return member;
  return advanced(member, { successor: undefined, old: [...old, retired(successor, true)] });
}

/** The member without a copy. Its data becomes an old copy. */
export function withoutCopy(before: Member): Member {
  const staying = withoutSuccessor({ ...before, replaceable: undefined });
  const member = withoutStaged(withoutMove(staying), givenUpFor(before, "another change"));
  const { copy, claims, old, fresh = false } = member;
  if (!copy) return member;
  return advanced(member, {
    copy: undefined,
    takeover: undefined,
    claims: [],
    old: [...old, retired(copy, fresh, claims)],
  });
}

/** Whether the member would start empty, and must wait until the restored member is ready. */
export function follows({ states }: Volume, number: number): boolean {
  return number > 0 && states[0]?.leads === true && states[number]?.fresh === true;
}

/** In messages: `volume 'db'`, or `member 1 of volume 'db'`. */
export function titleOf({ name, states }: Volume, member: number): string {
  return `${states.length > 1 ? `member ${member} of ` : ""}volume '${name}'`;
}
