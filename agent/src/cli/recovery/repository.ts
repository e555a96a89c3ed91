/** Reads a backup out of a restic repository without a cluster, by the script that restores volumes. */
import { spawnSync } from "node:child_process";
import { closeSync, mkdirSync, openSync, rmSync } from "node:fs";
import { join } from "node:path";
import restic from "../../frameworks/volumes/restic/generated.json";
import scripts from "./generated.json";

/** The attributes of `covey_backup`. */
export interface Repository {
  readonly repository: string;
  readonly password: string;
  readonly credentials: Readonly<Record<string, string>> | null;
  readonly image: string;
}

interface Wanted {
  readonly cluster: string;
  /** An id, or `latest`. */
  readonly backup: string;
}

/** The exit code of restore.sh if the newest backups belong to different clusters. */
const ambiguous = 76;

/** Returns the backup's folder, below `scratch`. Restic's output goes to the terminal. */
export function fetchBackup(place: Repository, wanted: Wanted, scratch: string): string {
  const [archive, folder] = [join(scratch, "backup.tar"), join(scratch, "backup")];
  const output = openSync(archive, "w", 0o600);
  const { status, error } = spawnSync("docker", dockerWords(place, wanted), {
    input: secretLines(place),
    stdio: ["pipe", output, "inherit"],
  });
  closeSync(output);
  if (status === ambiguous) throw new Error("choose one of these backups by --backup ID");
  if (status !== 0)
    throw new Error(
      `Docker could not read the backup out of the repository${error ? ` (${error.message})` : ""}. Remove the cause, or run 'restic restore latest --host cluster.${wanted.cluster} --tag verified --target FOLDER' yourself and name that folder`,
    );
  mkdirSync(folder);
  if (spawnSync("tar", ["-xf", archive, "-C", folder], { stdio: "inherit" }).status !== 0)
    throw new Error(`tar could not unpack the backup in ${scratch}: TMPDIR names another place`);
  rmSync(archive);
  return folder;
}

function dockerWords({ repository, image }: Repository, { cluster, backup }: Wanted): string[] {
  const mount = `type=bind,source=${repository},target=/repository,readonly`;
  return [
    ...["run", "--rm", "--interactive", "--init", "--network=host", "--user=0"],
    // Docker's log would keep a copy of the output, which holds the cluster's keys.
    ...["--log-driver=none", "--tmpfs=/run/secrets", "--entrypoint=sh"],
    ...[`--env=VOLUME=cluster.${cluster}`, `--env=BACKUP=${backup}`],
    ...(repository.startsWith("/") ? [`--mount=${mount}`] : []),
    ...[image, "-c", scripts.fetch, "fetch", restic.common + restic.restore],
  ];
}

/** The repository's URL may hold a password too. */
function secretLines({ repository, password, credentials }: Repository): string {
  const RESTIC_REPOSITORY = repository.startsWith("/") ? "/repository" : repository;
  return Object.entries({ ...credentials, password, RESTIC_REPOSITORY })
    .map(([name, value]) => `${name} ${Buffer.from(value).toString("base64")}\n`)
    .join("");
}
