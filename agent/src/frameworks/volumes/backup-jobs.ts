/** Backups and restores are ordinary jobs that run restic, with their runs, logs and webhooks. */
import {
  digestedText,
  type JobInput,
  jobSchema,
  type ParsedVolume,
  toJobSpec,
} from "../../contract/index";
import type { JobSpec } from "../../model/job";
import { secretsDirectory } from "../../model/task/provision";
import { jobsOf, ownerVariable } from "../../model/volume/volume";

/** Credentials become variables only here, so that the container's settings do not show them. */
const prelude = `set -eu
cd ${secretsDirectory}
export RESTIC_PASSWORD_FILE="$PWD/password" RESTIC_CACHE_DIR=/tmp/restic HOME=/root
for name in [A-Z]*; do
  if [ -f "$name" ]; then export "$name=$(cat "$name")"; fi
done
if [ -f SSH_KEY ]; then
  mkdir -p /root/.ssh
  (umask 077; printf '%s\\n' "$SSH_KEY" | tr -d '\\r' >/dev/shm/key)
  printf 'BatchMode yes\\nIdentityFile /dev/shm/key\\nUserKnownHostsFile %s\\n' "$PWD/SSH_KNOWN_HOSTS" >/root/.ssh/config
fi
`;

/**
 * A snapshot of restic gets the tag `verified` when all of it was read back; restic checks each blob
 * against its hash. Restores and retention count only those. `unlock` removes only stale locks.
 */
const backupScript = `${prelude}
restic cat config >/dev/null 2>/tmp/why || restic init 2>/dev/null || { cat /tmp/why >&2; exit 1; }
restic unlock --quiet
run="run-$COVEY_RUN-$COVEY_ATTEMPT"
restic backup --host "$VOLUME" --tag "unverified,$run" --force /data
restic dump --no-cache --host "$VOLUME" --tag "$run" latest /data >/dev/null
restic tag --host "$VOLUME" --tag "$run" --set verified
restic forget --quiet --host "$VOLUME" --tag unverified --keep-last 1
restic forget --quiet --host "$VOLUME" --tag verified --keep-last "$KEEP" --prune
restic snapshots --host "$VOLUME" --tag verified
`;

/** It fails if there is no such backup, so that nothing starts empty by mistake. */
const restoreScript = `${prelude}
find /data -mindepth 1 -delete
restic restore --no-lock --host "$VOLUME" --tag verified --verify --target / "$BACKUP"
sync -f /data
`;

type Repository = Omit<NonNullable<ParsedVolume["restoreFrom"]>, "volume" | "backup">;

/** `digest`: as `FrameworkRequest.digest`. */
export function backupJobs(
  { name, backup, restoreFrom }: ParsedVolume,
  digest: (text: string) => string,
): JobSpec[] {
  const names = jobsOf(name);
  const mount = { volume: name, target: "/data" };
  // A run on a lost node must not hold up the restore elsewhere.
  const restoring = { volumes: [mount], overlap: "allow" } as const;
  const jobs: JobInput[] = [];
  if (backup) {
    const { schedule, timeZone, notify, keep } = backup;
    jobs.push(
      {
        ...resticJob(names.backup, backup, backupScript, { VOLUME: name, KEEP: String(keep) }),
        schedule,
        timeZone,
        notify,
        retries: 2,
        mayRepeat: true,
        volumes: [{ ...mount, snapshot: true }],
      },
      { ...resticJob(names.restore, backup, restoreScript, { VOLUME: name }), ...restoring },
    );
  }
  if (restoreFrom)
    jobs.push({
      ...resticJob(names.seed, restoreFrom, restoreScript, { VOLUME: restoreFrom.volume ?? name }),
      ...restoring,
    });
  return jobs.map((job) =>
    toJobSpec(
      jobSchema.parse({ ...job, env: { ...job.env, [ownerVariable]: name } }),
      (what, value) => digest(digestedText(job.name, what, value)),
    ),
  );
}

function resticJob(
  name: string,
  place: Repository,
  script: string,
  env: Readonly<Record<string, string>>,
): JobInput {
  const { repository, image, memMiB, password, credentials } = place;
  const isFolder = repository.startsWith("/");
  return {
    name,
    image,
    memMiB,
    network: "host",
    env: { ...env, RESTIC_REPOSITORY: isFolder ? "/repository" : repository },
    provision: { secrets: { ...credentials, password } },
    container: {
      entrypoint: ["sh", "-c", script],
      user: "0",
      cpuHardLimit: false,
      ...(isFolder && { volumes: [{ source: repository, target: "/repository" }] }),
    },
  };
}
