/** The major version of a new database, and the upgrade of an existing one. */
import { join } from "node:path";
import { checked, Duration, File, given, type ServiceProps, Size } from "../../../kit";
import type { DatabaseServer } from "../database/database";
import { inlined } from "../python";

export interface VersionProps {
  /**
   * The major version of a new database. The plan refuses one that differs from existing data.
   * @default the image's newest
   */
  readonly version?: number;
  /**
   * In place of `version`: the deploy upgrades existing data to this major version. Writes pause
   * meanwhile. While the prop stays, the former data is kept for an undo.
   * @default the data keeps its version
   */
  readonly upgradeTo?: number;
  /**
   * Beside `upgradeTo`: the deploy goes back to the data from before that upgrade. Only the backup that
   * it makes first has the commits since.
   * @default false
   */
  readonly undoUpgrade?: boolean;
}

/** @throws Error if the props contradict each other */
export function versionOf(
  title: string,
  { version, upgradeTo, undoUpgrade }: VersionProps,
): Pick<ServiceProps, "env" | "mayUpdate"> {
  if (undoUpgrade && upgradeTo === undefined)
    throw new Error(
      `${title}: undoUpgrade needs the upgradeTo that it undoes; remove it, or add that`,
    );
  if (version !== undefined && upgradeTo !== undefined)
    throw new Error(`${title}: upgradeTo also applies to a new database; remove version`);
  const [prop, wanted] = upgradeTo === undefined ? ["version", version] : ["upgradeTo", upgradeTo];
  if (wanted === undefined) return {};
  const major = checked(
    wanted,
    (known) => Number.isInteger(known) && known >= 14,
    () => new RangeError(`${title}: ${prop} is ${wanted}, must be a whole number from 14 on`),
  );
  return {
    env: { MAJOR_VERSION: `${major}`, ...(upgradeTo !== undefined && { UPGRADES: "1" }) },
    mayUpdate: ["sh", "-c", inlined(join(__dirname, "program/fits.sh")), "sh", prop, `${major}`],
  };
}

/** The deploy waits for this job, and shows why an upgrade or its undo has failed. */
export function addUpgrade(
  { cluster, members, props, port }: DatabaseServer,
  { upgradeTo, undoUpgrade }: VersionProps,
  hasBackup: boolean,
): void {
  if (upgradeTo === undefined) return;
  const entrypoint = ["sh", "/upgrade.sh", undoUpgrade ? "undo" : "upgrade", `${upgradeTo}`];
  const primary = members.wayTo("primary");
  cluster.addJob(`${members.service.name}-upgrade`, {
    runOnDeploy: true,
    // No replay of the log crosses an upgrade.
    ...(hasBackup && { backsUp: [members.volume] }),
    timeout: Duration.hours(24),
    ...primary.props,
    image: members.service.runningImage,
    ...given(props, "registryAuth", "constraints"),
    cpus: 0.01,
    memory: Size.mebibytes(32),
    container: { entrypoint, user: "postgres", workdir: "/" },
    files: { "/upgrade.sh": File.program(join(__dirname, "program/upgrade.sh")) },
    env: { PGHOST: primary.host, PGPORT: `${port}`, PGUSER: "postgres" },
    secrets: { "postgres-password": members.password() },
  });
}
