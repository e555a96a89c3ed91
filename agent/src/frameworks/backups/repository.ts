/** The cluster's backups in a repository are runs of a job, with the scripts of the volumes. */
import { nextTimes } from "../../lib/calendar/schedule";
import type { ParsedClusterBackup, RepositoryView } from "../../contract/backup";
import { digestedText, jobSchema, type JobView, toJobSpec } from "../../contract/index";
import {
  backupJob,
  backupParts,
  backupsRole,
  backupVariable,
  clusterBackupFields,
  itemOf,
  putItem,
  statusFields,
} from "../../model/backup/backup";
import { readStored } from "../../model/definition/read";
import type { JobSpec } from "../../model/job";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import type { JobsCommands } from "../jobs/commands";
import type { AttemptPlan, JobOwner } from "../kit/job-owner";
import { StoredCollection } from "../kit/stored-items";
import {
  hasBackedUp,
  repositoryOf,
  resticJob,
  running,
  withRepositorySince,
} from "../volumes/backup-jobs";
import { type BackupRuns, failures } from "../volumes/backup-runs";
import { findJob } from "../volumes/declaration";
import scripts from "./generated.json";
import { readyStatus, statusOf } from "./status";

/** A run may take this long before its backup counts as missed. */
const graceMs = 3_600_000;

const ownFailures: Readonly<Record<number, string>> = {
  71: "the repository with the earlier backups is gone or does not open: bring it back, or begin a new one with 'covey backup --force'",
  78: "the backup lacks an image that no available node has: see 'covey images', and deploy to build it again",
};

interface Others {
  readonly cluster: string;
  readonly jobs: JobsCommands;
  readonly runs: Pick<BackupRuns, "awaitedFounder">;
}

export class Repository implements JobOwner {
  private readonly items = new StoredCollection(backupsRole, (value, name) => {
    if (name === "status") readStored(statusFields, value);
    return name === "repository" ? readStored(clusterBackupFields, value) : undefined;
  });

  constructor(
    private readonly host: FrameworkHost,
    private readonly others: Others,
  ) {
    this.items.reportUnread(host, "the next backup or deploy stores it anew");
  }

  /** A change starts a run at once, because the repository may lack the present join key. */
  async put(asked: ParsedClusterBackup, digest: (text: string) => string): Promise<void> {
    const { host } = this;
    const { jobs } = this.others;
    await readyStatus(host);
    const before = findJob(jobs, backupJob);
    if (before && !isOwn(before.spec))
      throw new ControlError(
        "conflict",
        `the cluster's backup needs a job '${backupJob}', but another has that name: rename it`,
      );
    const spec = this.jobOf(asked, digest);
    await host.commit([putItem("repository", readStored(clusterBackupFields, asked))]);
    const job = await jobs.putJob(withRepositorySince(spec, before, host.clock.wallMs()));
    await jobs.startRun(backupJob, {
      key: digest(JSON.stringify(job.spec)).slice(0, 8),
      args: [],
      env: {},
    });
  }

  async remove(): Promise<void> {
    await this.host.settled();
    if (this.job()) await this.others.jobs.deleteJob(backupJob);
    await this.host.commit([putItem("repository", undefined)]);
  }

  view(): RepositoryView | undefined {
    const spec = this.items.in(this.host.desired()).items.get("repository");
    const job = spec && this.job();
    return (
      job && {
        spec,
        digests: Object.fromEntries(
          job.spec.provision?.secrets?.map(({ name, digest }) => [name, digest]) ?? [],
        ),
        savedMs: hasBackedUp(job) ? job.lastSuccessMs : undefined,
        error: job.failures > 0 ? job.lastEnded?.message : undefined,
      }
    );
  }

  /** Why the repository gets no backups. A run that fails or is stuck is a problem of its job. */
  lapse(): string | undefined {
    if (itemOf(this.host.desired(), "repository") === undefined) return undefined;
    const job = this.job();
    if (!job) return `job '${backupJob}' was deleted: deploy again`;
    const { schedule = "", timeZone, sinceMs = 0 } = job.spec;
    const [dueMs = Infinity] = nextTimes(
      { schedule, timeZone, sinceMs },
      Math.max(sinceMs, job.lastSuccessMs ?? 0),
      1,
    );
    if (job.problem !== undefined || this.host.clock.wallMs() < dueMs + graceMs) return undefined;
    return job.paused
      ? `its job is paused: run 'covey jobs resume ${backupJob}'`
      : `the next one is over an hour late: see 'covey why ${backupJob}', or run 'covey backup'`;
  }

  plan(stored: JobSpec): AttemptPlan | undefined {
    if (!isOwn(stored)) return undefined;
    const { line = "", restored } = statusOf(this.host) ?? {};
    const view = this.job();
    const hadBackup = view !== undefined && hasBackedUp(view);
    const job = running("backup", stored, scripts.cluster);
    const env = {
      COVEY_DATA: line,
      COVEY_HAD_BACKUP: hadBackup ? "1" : "",
      COVEY_RESTORED: restored ? "1" : "",
    };
    const spec = {
      ...job,
      env: { ...job.env, ...env },
      // Restic removes a killed run's lock at once only if it has the same host name.
      container: { ...job.container, hostname: `covey-${line}` },
      constraints: hadBackup ? this.placeOf(job, view) : job.constraints,
    };
    return { spec, refusal: hadBackup ? undefined : this.others.runs.awaitedFounder(job) };
  }

  explainExit(job: JobSpec, exitCode: number): string | undefined {
    return isOwn(job) ? (ownFailures[exitCode] ?? failures[exitCode]?.("")) : undefined;
  }

  /** A folder may exist on one node only, so runs stay on theirs while it takes tasks. */
  private placeOf(job: JobSpec, { lastEnded }: JobView): JobSpec["constraints"] {
    if (job.constraints.length > 0 || !repositoryOf(job).startsWith("/")) return job.constraints;
    const value = lastEnded?.attempts.at(-1)?.node;
    const isOpen = this.host.supply().nodes.some(({ node }) => node === value);
    return isOpen ? [{ attribute: "node", operator: "CLUSTER", value }] : [];
  }

  private job(): JobView | undefined {
    const job = findJob(this.others.jobs, backupJob);
    return job && isOwn(job.spec) ? job : undefined;
  }

  private jobOf(asked: ParsedClusterBackup, digest: (text: string) => string): JobSpec {
    const { schedule, timeZone, notify, keep, constraints, joinKey } = asked;
    const credentials = { ...asked.credentials, [backupParts.joinKey]: joinKey };
    // No volume can have this name, so the cluster may share a repository with them.
    const env = {
      VOLUME: `cluster.${this.others.cluster}`,
      KEEP: String(keep),
      [backupVariable]: "1",
    };
    const job = resticJob(backupJob, { ...asked, credentials }, "backup", env);
    // The join key is copied there, and must not reach the node's disk.
    const container = { ...job.container, tmpfs: [{ path: "/data", sizeMiB: 1 }] };
    const terms = { schedule, timeZone, notify, constraints, retries: 2, mayRepeat: true };
    return toJobSpec(jobSchema.parse({ ...job, ...terms, container }), (what, value) =>
      digest(digestedText(backupJob, what, value)),
    );
  }
}

export function isOwn({ name, env }: Pick<JobSpec, "name" | "env">): boolean {
  return name === backupJob && backupVariable in env;
}
