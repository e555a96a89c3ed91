/** What `addPostgres` adds to its volume's backup: the archive of the log, and the checks of a drill. */
import { Fn } from "../../engine";
import { type BackupTerms, type BasicGround, type Drill, isLate, type Size } from "../../kit";
import { python } from "./python";

export interface PostgresDrill extends Drill {
  /**
   * SQL that runs on the restored copy. The drill fails on an error, without a row, or if the first
   * value is false, 0 or NULL.
   * @default each database must only take a connection
   */
  readonly query?: string;
  /** The database in which `query` runs. @default "postgres" */
  readonly database?: string;
}

export interface PostgresBackup extends BackupTerms {
  /**
   * Regularly restores the newest backup into a second copy, starts PostgreSQL on it, and discards it.
   * @default each week
   */
  readonly drill?: PostgresDrill | false;
}

export interface PointInTime {
  /**
   * The most that each member's archive takes of its volume.
   * @default a tenth of the volume, but at least 128 MiB or else a quarter
   */
  readonly archive?: Size;
}

export interface RecoveryProps {
  /**
   * Backups of the data, to a repository outside the cluster. With `false`, the data may be lost.
   * @default the cluster's; without one, the plan refuses PostgreSQL on servers
   */
  readonly backup?: PostgresBackup | false;
  /**
   * Members archive their write-ahead log, so a restore can go to any time between two backups. It
   * needs `backup`.
   * @default true with a backup, unless `keep` is 1 or `parameters` has an archive of its own
   */
  readonly pointInTime?: boolean | PointInTime;
}

const ownCheck = python("current.py");
const beforeAnother = ["sh", "-c", '"$1" "$2" "$3" && shift 3 && exec "$@"', "sh", ...ownCheck];

/** Covey sets these for the archive and for a replay. */
const ofArchive = /^(archive_|restore_command$|recovery_target)/i;

/**
 * The props with their defaults.
 * @throws Error if they contradict each other
 */
export function recoveryOf(
  title: string,
  props: RecoveryProps & { readonly parameters?: object },
  cluster: Pick<BasicGround, "backup">,
): RecoveryProps {
  const shared = cluster.backup === false ? undefined : cluster.backup;
  const { backup = shared && {}, parameters = {} } = props;
  const taken = Object.keys(parameters).find((name) => ofArchive.test(name));
  const terms: PostgresBackup | undefined = backup === false ? undefined : backup;
  const { keep } = terms?.repository === undefined ? { ...shared, ...terms } : terms;
  const { pointInTime = terms !== undefined && keep !== 1 && taken === undefined } = props;
  refuseContradiction(title, { terms, pointInTime, taken });
  return { ...(backup !== undefined && { backup }), pointInTime };
}

function refuseContradiction(
  title: string,
  said: { terms: PostgresBackup | undefined; pointInTime: unknown; taken: string | undefined },
): void {
  const { terms: backup, pointInTime, taken } = said;
  const why = [
    pointInTime && !backup && "pointInTime needs backup, which carries the log away; add backup",
    pointInTime &&
      taken !== undefined &&
      `the parameter ${taken} conflicts with pointInTime, which archives the log itself; remove one of them`,
    backup?.pointInTime !== undefined &&
      "backup.pointInTime does not make the members archive their log; set pointInTime beside backup instead",
    backup?.drill && flawOf(backup.drill),
  ].find((one) => typeof one === "string");
  if (why !== undefined) throw new Error(`${title}: ${why}`);
}

function flawOf({ query, database, command }: PostgresDrill): string | undefined {
  if (query === undefined)
    return database === undefined
      ? undefined
      : `backup.drill.database is '${database}', but it only says where the query runs; add query`;
  if (query.trim() === "") return "backup.drill.query is empty; write SQL there, or leave it out";
  return command && "backup.drill has both query and command, but runs only one; remove the other";
}

/** The backup of the members' volume. */
export function backupOf(backup: PostgresBackup, { pointInTime }: RecoveryProps): BackupTerms {
  const { check, drill } = backup;
  return {
    check: ownCheck,
    ...backup,
    ...(pointInTime && { pointInTime: true, check: check ? afterOwnCheck(check) : ownCheck }),
    ...(drill &&
      drill.query !== undefined && {
        drill: { ...drill, command: python("query.py", drill.database ?? "postgres", drill.query) },
      }),
  };
}

function afterOwnCheck(check: readonly string[]): string[] {
  return isLate(check)
    ? (Fn.concat([beforeAnother, check]) as string[])
    : [...beforeAnother, ...check];
}

/** For the members' environment. With 0 they choose the limit by their volume's size. */
export function archiveEnv({ pointInTime }: RecoveryProps): Record<string, string> {
  if (!pointInTime) return {};
  return { ARCHIVE_MIB: `${pointInTime === true ? 0 : (pointInTime.archive?.toMebibytes() ?? 0)}` };
}
