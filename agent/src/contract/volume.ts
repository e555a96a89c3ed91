import * as z from "zod";
import { readZonedTime } from "../lib/calendar/zoned-time";
import { membersMax } from "../model/volume/mount";
import type { Copy, Move, OldCopy, Restored } from "../model/volume/record";
import {
  backupPattern,
  dockerVolumePattern,
  fillingField,
  volumeInputFields,
  type VolumeSpec,
  zonedTimePattern,
} from "../model/volume/volume";
import { type ParsedOf, schemaOf } from "./from-definition";
import { withRule } from "./rule";
import type { Report } from "./service";
import { fillProblems, volumeProblems } from "./volume-rules";

export type ParsedVolume = ParsedOf<typeof volumeInputFields>;

/** `PUT /v1/volumes/NAME`: the whole volume, idempotent. */
export const volumeSchema = withRule(
  schemaOf({ ...volumeInputFields, filling: fillingField }),
  (volume) => [
    ...volumeProblems(volume),
    ...(volume.filling === undefined ? [] : fillProblems(volume)),
  ],
);

const word = z.string().min(1).max(64);
const member = z.int().min(0).max(membersMax).optional();

/** `POST /v1/volumes/NAME/actions`. `member` may be left out if there is only one. */
export const volumeActionSchema = z.discriminatedUnion("action", [
  /** Without `to`, the node of the standby copy, or else the one with the most free disk. */
  z.strictObject({ action: z.literal("move"), member, to: word.optional() }),
  z.strictObject({ action: z.literal("snapshot"), member }),
  z.strictObject({ action: z.literal("replace"), member }),
  z.strictObject({ action: z.literal("restore-snapshot"), member, id: word }),
  z.strictObject({ action: z.literal("restore-copy"), member, id: word }),
  z.strictObject({
    action: z.literal("restore-backup"),
    member,
    id: z.string().regex(backupPattern.regex, `must be ${backupPattern.rule}`),
  }),
  z.strictObject({
    action: z.literal("restore-time"),
    member,
    time: z.string().refine(readZonedTime, `must be ${zonedTimePattern.rule}`),
  }),
  /** Restores the newest backup into a second copy, checks it, and discards it. */
  z.strictObject({ action: z.literal("drill"), member }),
  /** Replaces the data of all volumes of its scope that have `refreshFrom`, or of none. */
  z.strictObject({ action: z.literal("refresh"), member }),
  z.strictObject({ action: z.literal("delete-copy"), member, id: word }),
  /** Only for a volume that is not declared any more. */
  z.strictObject({ action: z.literal("delete-data"), member }),
]);
export type VolumeAction = z.output<typeof volumeActionSchema>;

/** `POST /v1/volumes/NAME/imports`. Without `source`, the client sends an archive. */
export const importSchema = z.strictObject({
  /** The node for a volume that has none. */
  to: word.optional(),
  source: z
    .union([
      z.strictObject({
        node: word,
        path: z
          .string()
          .max(4096)
          .regex(/^\/[^\0]*$/, "must be an absolute path"),
      }),
      z.strictObject({
        node: word,
        dockerVolume: z
          .string()
          .regex(dockerVolumePattern.regex, `must be ${dockerVolumePattern.rule}`),
      }),
    ])
    .optional(),
});

/** The query of `PUT /v1/volumes/NAME/imports/ID`. */
export const importPieceSchema = z.strictObject({ offset: z.coerce.number().int().min(0) });

export interface ImportView {
  readonly id: string;
  readonly state: "copying" | "done" | "failed";
  /** While it is copying: the node of the new copy. */
  readonly node?: string | undefined;
  /** Whether the node has the piece that was sent. If not, send it again. */
  readonly isTaken?: boolean;
  /** Why it has failed. */
  readonly problem?: string | undefined;
}

export type VolumeState =
  | ("pending" | "making" | "restoring" | "free" | "claimed" | "releasing" | "moving")
  | ("unreachable" | "lost" | "kept" | "removing");

export interface VolumeMemberView {
  readonly member: number;
  readonly state: VolumeState;
  /** One sentence: what it waits for, and what ends the wait. */
  readonly summary: string;
  readonly node: string | undefined;
  readonly epoch: number;
  readonly form: Copy["form"];
  /** The data is on the shared storage of this service. `node` is then where it is mounted. */
  readonly storage?: string | undefined;
  readonly usedMiB: number | undefined;
  /** Its file system has no bytes or no inodes left: one sentence, with the way out. */
  readonly full?: string | undefined;
  readonly tasks: readonly string[];
  readonly move: Move["phase"] | undefined;
  /** A restore fills another copy, while the tasks go on with the present one. */
  readonly staging?: true | undefined;
  /** Why its next step fails. */
  readonly problem: string | undefined;
  /** Why the last move, snapshot or restore was given up. */
  readonly givenUp: string | undefined;
  readonly snapshots: Copy["snapshots"];
  readonly oldCopies: readonly OldCopyView[];
  /** undefined: the master is of a version without standby copies. */
  readonly standby?: StandbyView | undefined;
  /** The present data has come from a standby copy. */
  readonly takeover?: TakeoverView | undefined;
}

/** It has either `copy` or `reason`. */
export interface StandbyView {
  /** The complete copy, on a node that is available. It holds the state of `atMs`, calendar time. */
  readonly copy?: { readonly id: string; readonly node: string; readonly atMs: number } | undefined;
  /** Why no copy could take over at present. */
  readonly reason?: string | undefined;
  /** The present time from one update to the next. */
  readonly everyMs: number;
  /** Why `everyMs` is longer than the volume asks for. */
  readonly slowed?: string | undefined;
  /** Why the last update has failed. */
  readonly failure?: string | undefined;
  /** The copy has missed several updates. */
  readonly isOld?: true | undefined;
}

/** All times are calendar times. */
interface TakeoverView {
  readonly atMs: number;
  /** The volume lacks the writes after this time. */
  readonly stateMs: number;
  /** The node that had the volume before. */
  readonly from: string;
  /** The former node is back with the lost writes: one sentence that says how to read them. */
  readonly newerData?: string | undefined;
}

interface OldCopyView extends Pick<OldCopy, "id" | "node" | "storage" | "foreign" | "doomed"> {
  /** When a restore put other data in its place, calendar time. */
  readonly replacedMs?: number | undefined;
}

/** `GET /v1/volumes`, `GET /v1/volumes/NAME`. */
export interface VolumeView {
  readonly spec: VolumeSpec;
  readonly uid: string;
  /** false: it was destroyed, but its data is still there. */
  readonly declared: boolean;
  /** It is not declared, and its data is deleted after `deleteAfterMs`. */
  readonly doomed?: true;
  readonly members: readonly VolumeMemberView[];
  /** The standing problems of its shared storage. */
  readonly storageProblems?: readonly Report[];
  /** The storage that it needs, if the cluster has no service of that name. */
  readonly missingStorage?: string | undefined;
  /** When the last backup was read back, calendar time. */
  readonly lastBackupMs: number | undefined;
  /** undefined: no backup has failed since then. */
  readonly backupError: string | undefined;
  /** Two times of the schedule, and at least an hour, have passed without a backup. */
  readonly isBackupOld?: true;
  /** The last backup is stored, but no member had the whole log since the one before. */
  readonly hasLogGap?: true | undefined;
  /** The last restore or drill that has worked. */
  readonly lastRestore?: Restored | undefined;
  readonly drill?: DrillView | undefined;
  /** The refresh that is under way, or else the one from which the present data has come. */
  readonly refresh?: RefreshView | undefined;
}

interface RefreshView {
  /** The same for all volumes that are refreshed together. */
  readonly id: string;
  /** staging: the tasks still have the former data. starting: they have lost it, and none is ready yet. */
  readonly phase: "staging" | "starting" | "done";
}

export interface DrillView {
  /** The present step of the drill, in words. undefined: no drill runs. */
  readonly doing?: string | undefined;
  /** Why the last drill failed. undefined: it has passed, or none has ended. */
  readonly failure?: string | undefined;
  /** Why the drill that was tried last came to no result. */
  readonly postponed?: string | undefined;
  /** Since when the schedule asks for a drill, calendar time. */
  readonly dueMs?: number | undefined;
  /** It has been due for a day, or for an hour and beyond the schedule's next time. */
  readonly isOverdue?: true | undefined;
}
