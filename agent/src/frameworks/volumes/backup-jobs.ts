/** Backups and restores are ordinary jobs that run restic, with their runs, logs and webhooks. */
import {
  digestedText,
  type JobInput,
  jobSchema,
  type JobView,
  type ParsedVolume,
  toJobSpec,
} from "../../contract/index";
import type { JobSpec } from "../../model/job";
import { below, jobsOf, ownerVariable } from "../../model/volume/volume";
import scripts from "./restic/generated.json";

type Script = Exclude<keyof typeof scripts, "common" | "upload">;

type Source = NonNullable<ParsedVolume["restoreFrom"]>;
type Repository = Omit<Source, "volume" | "backup" | "time" | "subfolder"> &
  Partial<Pick<Source, "subfolder">>;

const mountedAt = "/repository";

/** `digest`: as `FrameworkRequest.digest`. */
export function backupJobs(
  { name, members, backup, restoreFrom, refreshFrom }: ParsedVolume,
  digest: (text: string) => string,
): JobSpec[] {
  const names = jobsOf(name);
  const mount = { volume: name, target: "/data" };
  // A run on a lost node must not hold up the restore elsewhere.
  const restoring = { volumes: [mount], overlap: "allow" } as const;
  const jobs: JobInput[] = [];
  if (backup) {
    const { schedule, timeZone, notify, keep, pointInTime } = backup;
    jobs.push(
      {
        ...resticJob(names.backup, backup, "backup", { VOLUME: name, KEEP: String(keep) }),
        schedule,
        timeZone,
        notify,
        // Each member gets a turn. If all lack a part of the log, one gets another.
        retries: Math.max(2, pointInTime ? members : members - 1),
        mayRepeat: true,
        volumes: [{ ...mount, snapshot: true }],
      },
      { ...resticJob(names.restore, backup, "restore", { VOLUME: name }), ...restoring },
    );
  }
  if (restoreFrom)
    jobs.push({
      ...resticJob(names.seed, restoreFrom, "restore", { VOLUME: restoreFrom.volume ?? name }),
      ...restoring,
    });
  if (refreshFrom) {
    const env = { VOLUME: refreshFrom.volume ?? name, COVEY_NEWEST: "1" };
    jobs.push({
      ...onlyReading(resticJob(names.refresh, refreshFrom, "restore", env)),
      ...restoring,
    });
  }
  return jobs.map((job) =>
    toJobSpec(
      jobSchema.parse({ ...job, env: { ...job.env, [ownerVariable]: name } }),
      (what, value) => digest(digestedText(job.name, what, value)),
    ),
  );
}

function onlyReading(job: JobInput): JobInput {
  const volumes = job.container?.volumes?.map((one) => ({ ...one, readOnly: true }));
  return { ...job, container: { ...job.container, ...(volumes && { volumes }) } };
}

export function resticJob(
  name: string,
  place: Repository,
  script: Script,
  env: Readonly<Record<string, string>>,
): JobInput {
  const { repository, subfolder, image, memMiB, password, credentials } = place;
  const isFolder = repository.startsWith("/");
  const top = isFolder ? mountedAt : repository;
  const address = subfolder === undefined ? top : below(top, subfolder);
  return {
    name,
    image,
    memMiB,
    network: "host",
    env: { ...env, RESTIC_REPOSITORY: address },
    provision: { secrets: { ...credentials, password } },
    command: commandOf(script),
    container: {
      entrypoint: shell,
      user: "0",
      ...(isFolder && { volumes: [{ source: repository, target: mountedAt }] }),
    },
  };
}

/** An entrypoint's words are too short for a script, so the script is the command. */
const shell = ["sh", "-c"];

function commandOf(script: Script, prelude = ""): string[] {
  return [scripts.common + prelude + scripts[script]];
}

/** The job with this version's script, whichever version stored it. */
export function running(script: Script, job: JobSpec, prelude = ""): JobSpec {
  return {
    ...job,
    command: commandOf(script, prelude),
    container: { ...job.container, entrypoint: shell },
  };
}

/** The time since which a job uses its repository. Absent in jobs that 0.2.0 stored. */
export const sinceVariable = "COVEY_REPOSITORY_SINCE_MS";

/** Notes when the job got its repository, because earlier successes say nothing about that one. */
export function withRepositorySince(
  job: JobSpec,
  before: JobView | undefined,
  wallMs: number,
): JobSpec {
  const isSame = before && repositoryOf(before.spec) === repositoryOf(job);
  const since = isSame ? before.spec.env[sinceVariable] : String(Math.round(wallMs));
  return since === undefined ? job : { ...job, env: { ...job.env, [sinceVariable]: since } };
}

/** Whether a run has succeeded with the job's present repository. */
export function hasBackedUp({ spec, lastSuccessMs = -1 }: JobView): boolean {
  return lastSuccessMs >= Number(spec.env[sinceVariable] ?? 0);
}

export function repositoryOf({ env, container }: Pick<JobSpec, "env" | "container">): string {
  const [address = "", folder] = [env["RESTIC_REPOSITORY"], container?.volumes?.[0]?.source];
  return folder === undefined ? address : folder + address.slice(mountedAt.length);
}
