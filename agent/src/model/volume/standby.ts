/**
 * A standby copy follows its source in rounds. In a round, the standby's node fetches the files that
 * have changed. If more change meanwhile, the source's node pauses the writers and sets those aside.
 */
import type { StoredOf } from "../definition/field";
import { flag, object, text } from "../definition/field";
import { count } from "./record";

/** The source's files at one moment. */
const stateFields = {
  /** Copies that were updated together have the same. */
  round: text({}),
  /** By the master's calendar, and never later than the true time. */
  atMs: count,
  files: count,
  kiB: count,
} as const;

const sourceFields = { node: text({}), copy: text({}), mark: text({}) } as const;

/** In the record that a node keeps beside the data of a standby copy. */
export const standbyFields = {
  /** The state that it holds. undefined: it is not complete yet. */
  state: object({ optional: true, fields: stateFields }),
  /** The changes that lead to this state are on the disk. It counts once any copy has it as `state`. */
  next: object({ optional: true, fields: stateFields }),
  /** The changes that lead to `state` may not all be in the data yet. */
  applying: flag({ optional: true, unless: false }),
  source: object({ optional: true, fields: sourceFields }),
  /** Copies of one group are updated together. */
  group: text({ optional: true }),
} as const;

export type LocalStandby = StoredOf<typeof standbyFields>;
export type StandbySource = StoredOf<typeof sourceFields>;
export type Amount = Pick<StoredOf<typeof stateFields>, "files" | "kiB">;

/** The master's order to the node of a group of standby copies. */
export interface StandbyOrder {
  readonly kind: "standby";
  readonly copies: readonly {
    readonly copy: string;
    readonly mark: string;
    readonly epoch: number;
    readonly source: StandbySource;
  }[];
  /** Begins a round, at this time of the master. undefined: the node only reports. */
  readonly atMs?: number | undefined;
}

export interface RoundOutcome {
  /** The processor time that the source took to look for changes. */
  scanMs?: number | undefined;
  pauseMs?: number | undefined;
  failure?: string | undefined;
  /** The ids of the copies whose source has lost most of its data. */
  emptied?: readonly string[];
}

export interface StandbyReport extends Readonly<RoundOutcome> {
  readonly kind: "standby";
  /** In the order of the request. */
  readonly copies: readonly {
    /** Absent until the copy is complete. */
    readonly atMs?: number | undefined;
    readonly amount?: Amount | undefined;
    /** It is no standby copy any more. spoiled: a move has rewritten it. promoted: tasks may have had it. */
    readonly end?: "missing" | "spoiled" | "promoted";
  }[];
  /** Why the node can neither send nor keep a standby copy. */
  readonly lack?: string | undefined;
  /** Its disk is so full that it should keep none. */
  readonly isCramped: boolean;
}

/** A request of the standby's node to the node of the source. */
export interface RoundRequest {
  /** has: only checks that the sources exist. */
  readonly step: "has" | "scan" | "cut" | "end";
  readonly round: string;
  /** `base`: the round whose state the standby holds. */
  readonly sources: readonly (StandbySource & { readonly base?: string | undefined })[];
}

/** The result of a scan or a cut. */
export interface Changes {
  /** All of the source. undefined: it is as it was in the base round. */
  readonly amount?: Amount | undefined;
  /** The size of the files that have changed since the step before. */
  readonly changedKiB: number;
  /** After a scan: the size of the files that are still being written. The pause must copy them. */
  readonly changingKiB?: number;
  readonly scanMs?: number;
  /** After a cut: nothing has changed since the last scan, so no file is left to fetch. */
  readonly isSent?: boolean;
}

export interface RoundAnswer extends Readonly<Pick<RoundOutcome, "pauseMs" | "failure">> {
  readonly changes: readonly Changes[];
}

/** A file counts as being written for this long. Its times are coarse, and a write sets them first. */
export const settlesMs = 2000;

/** A step of a round ends within this time. */
export const roundStepMs = 1_800_000;

/** A program that finds its files gone may begin anew, so a small rest counts as empty too. */
export function isEmptied(before: Amount, now: Amount): boolean {
  const isLarge = before.files >= 100 || before.kiB >= 16 * 1024;
  return (before.files > 0 && now.files === 0) || (isLarge && now.kiB < before.kiB / 10);
}
