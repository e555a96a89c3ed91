/** The props of a backup and of a restore, and their form for the provider. */
import { Duration } from "./duration";
import type { VolumeBackup } from "./generated/volume";
import { given } from "./given";
import { notifyConfig, type RunAlerts } from "./run-alerts";
import { Schedule } from "./schedule";
import type { Size } from "./size";

/** A time such as `"6h"`, in minutes, hours or days. */
export type Interval = Duration | `${number}${"m" | "h" | "d"}`;

export interface Repository {
  /** For restic: a folder that exists on the nodes, `sftp:USER@HOST:PATH`, `s3:HOST/BUCKET` or `rest:URL`. */
  readonly repository: string;
  /** Keep it outside the cluster: no backup can be read without it. */
  readonly password: string;
  /**
   * Variables for restic, such as `AWS_ACCESS_KEY_ID`. SFTP needs `SSH_KEY` and `SSH_KNOWN_HOSTS`.
   * @default none
   */
  readonly credentials?: Readonly<Record<string, string>>;
  /** An image with restic. @default "restic/restic:0.18.1" */
  readonly image?: string;
  /** Memory of the container that runs restic. @default 512 MiB */
  readonly memory?: Size;
}

export interface Place extends Repository {
  readonly subfolder?: string;
}

export interface Backup extends Repository, Omit<BackupTerms, keyof Repository> {}

/** Without `repository`, they change the cluster's `backup` for one volume. */
export interface BackupTerms extends Partial<Repository>, RunAlerts {
  /**
   * The folder of its repository below `repository`. Set it to keep a renamed volume's backups.
   * @default `volume-NAME` below the cluster's repository, with the name in `renamedFrom` if it has one
   */
  readonly subfolder?: string;
  /** When a backup is taken. @default daily at midnight, UTC */
  readonly every?: Interval | Schedule;
  /** How many backups are kept. @default 28 */
  readonly keep?: number;
  /**
   * Runs in the volume's task. A member is backed up only if it is ready and this exits with 0.
   * @default none
   */
  readonly check?: readonly string[];
  /** Runs in the volume's task before each snapshot, such as a database's dump. @default none */
  readonly before?: readonly string[];
  /** Runs there after the snapshot. @default none */
  readonly after?: readonly string[];
  /**
   * Regularly restores the newest backup into a second copy, checks that copy, and discards it.
   * @default each week
   */
  readonly drill?: Drill | false;
  /**
   * For authors of systems: the volume's program archives its log, so a restore can go to any time.
   * For PostgreSQL, set `pointInTime` of `addPostgres` instead.
   * @default false
   */
  readonly pointInTime?: boolean;
}

export interface Drill {
  /** When a drill is due. The first is due after the first backup. @default on Sundays at midnight, UTC */
  readonly every?: Interval | Schedule;
  /**
   * Checks the restored copy, in a container like those of the volume's service, but without a network.
   * The drill fails unless it exits with 0.
   * @default none
   */
  readonly command?: readonly string[];
  /** The drill fails if the restore or a check runs longer. @default 6 hours */
  readonly timeout?: Duration;
}

/** Without `repository`, it is the one into which this program backs that volume up. */
export interface RestoreSource extends Partial<Repository> {
  /** The volume that was backed up. @default one with the same name */
  readonly volume?: string;
  /** The id of one of its backups. @default "latest" */
  readonly backup?: string;
  /**
   * In place of `backup`: the data as it was at this time, such as `"2027-01-05T14:03:00Z"`. The backups
   * must have been made with `pointInTime`.
   * @default none
   */
  readonly time?: string;
}

/** Without `repository`, it is the one into which this program backs that volume up. */
export interface RefreshSource extends Partial<Repository> {
  /** The whole name of the volume or system that has the original data. @default the same name, in another cluster */
  readonly volume?: string;
  /**
   * Changes the restored copy before any app gets it, in a container like those of the volume's service,
   * but without a network. The refresh fails unless it exits with 0. With `false`, apps see the original data.
   */
  readonly scrub: readonly string[] | false;
}

export function repositoryConfig(
  place: Place,
): Pick<
  VolumeBackup,
  "repository" | "password" | "subfolder" | "credentials" | "image" | "memoryMib"
> {
  const { repository, password, memory } = place;
  return {
    repository,
    password,
    ...given(place, "subfolder", "credentials", "image"),
    ...(memory && { memoryMib: memory.toMebibytes() }),
  };
}

export function backupConfig(backup: Backup): VolumeBackup {
  const { every, notify, drill } = backup;
  return {
    ...repositoryConfig(backup),
    ...given(backup, "keep", "check", "before", "after", "pointInTime"),
    ...scheduleConfig(every),
    ...(notify && { notify: notifyConfig(notify) }),
    ...(drill && {
      drill: {
        ...scheduleConfig(drill.every),
        ...given(drill, "command"),
        ...(drill.timeout && { timeoutMs: drill.timeout.toMilliseconds() }),
      },
    }),
  };
}

function scheduleConfig(every: Backup["every"]) {
  const schedule = every instanceof Schedule ? every : every && Schedule.every(durationOf(every));
  return schedule && { schedule: schedule.text, ...given(schedule, "timeZone") };
}

export function durationOf(interval: Interval): Duration {
  return typeof interval === "string" ? Duration.from(interval) : interval;
}
