import type { BackupView, DownloadView } from "../../contract/backup";
import type { RaisedProblem } from "../../contract/index";
import { backupIdPattern, backupLimits, backupsRole, putItem } from "../../model/backup/backup";
import { Semaphore } from "../../model/semaphore";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { BackupsWorld } from "../../ports/backups";
import type { Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import type { JobsCommands } from "../jobs/commands";
import { findJob } from "../volumes/declaration";
import { type BackupsCommands, routes, rules } from "./commands";
import { backupMetrics } from "./metrics";
import { Repository } from "./repository";
import type { Restore, RestoreParts } from "./restore";
import { orRefusal, readyStatus, statusOf } from "./status";
import { VoterCopies } from "./voter-copies";

/** Also the delay of the first backup, by which time a new cluster has its services. */
const roundEveryMs = 600_000;

export const backupsFramework: BuiltInFramework<BackupsCommands> = {
  name: backupsRole,
  rules,
  routes,
  metrics: backupMetrics,
  problems: (commands) => commands.backupProblems(),
};

interface Others extends Pick<RestoreParts, "volumes" | "catalog"> {
  readonly jobs: JobsCommands;
}

/** Backs up the cluster's own state, and decides restores. */
export class BackupsFramework implements Framework<BackupsCommands> {
  readonly commands: BackupsCommands;
  readonly repository: Repository;
  private readonly copies: VoterCopies;
  /** Each piece of work reads the status and writes it later, and may hold a whole backup in memory. */
  private readonly turn = new Semaphore(1);
  private next: Timer | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: BackupsWorld,
    private readonly others: Others,
  ) {
    const copies = (this.copies = new VoterCopies(host, world));
    const { jobs, volumes } = others;
    this.repository = new Repository(host, { ...world.identity, jobs, runs: volumes.backups });
    this.commands = {
      backup: () => this.view(),
      backups: () => copies.list(),
      backUp: () =>
        this.turn.run(() => orRefusal(`node ${world.self} made no backup`, copies.save("manual"))),
      beginDownload: (id) => this.commands.download(id, 0),
      download: (file, offset) => orRefusal(`${file} cannot be read`, this.download(file, offset)),
      putRepository: (...asked) => this.turn.run(() => this.repository.put(...asked)),
      deleteRepository: () => this.turn.run(() => this.repository.remove()),
      upload: async (piece) => ({
        offset: await orRefusal(
          `node ${world.self} cannot keep the file`,
          (await world.works()).upload(piece),
        ),
      }),
      planRestore: (wish) => this.restoring((restore) => restore.plan(wish)),
      restore: (order) => this.restoring((restore) => restore.decide(order)),
      resumeJobs: () => this.turn.run(() => this.resumeJobs()),
      backupProblems: () => this.problems(),
    };
    this.roundIn(roundEveryMs);
  }

  desired(): SchedulerCall[] {
    return [];
  }

  private roundIn(delayMs: number): void {
    this.next?.cancel();
    this.next = this.host.after(delayMs, () => {
      void this.turn.run(() => this.copies.round()).then(() => this.roundIn(roundEveryMs));
    });
  }

  private async restoring<T>(work: (restore: Restore) => Promise<T>): Promise<T> {
    const { Restore } = await import("./restore.js");
    const { host, world, copies, others } = this;
    const restore = new Restore({ ...others, host, world, copies });
    return this.turn.run(() => orRefusal("nothing is restored", work(restore)));
  }

  private view(): BackupView {
    const unread = this.host.unread();
    if (unread) throw unread;
    const { savedMs, restored, paused = [] } = statusOf(this.host) ?? {};
    const pausedJobs = paused.filter((name) => findJob(this.others.jobs, name)?.paused);
    return { savedMs, restored, pausedJobs, repository: this.repository.view() };
  }

  private async download(file: string, offset: number): Promise<DownloadView> {
    const [holder] = backupIdPattern.test(file) ? await this.copies.holdersOf(file) : [];
    const part =
      holder === undefined
        ? await (await this.world.works()).readBlob(file, offset)
        : await this.world.holderOn(holder).read(file, offset);
    if (!part) throw new ControlError("not-found", `no available node has ${file}`);
    return { bytes: part.bytes, data: Buffer.from(part.data).toString("base64") };
  }

  private async resumeJobs(): Promise<string[]> {
    const status = await readyStatus(this.host);
    const { pausedJobs } = this.view();
    await Promise.all(pausedJobs.map((name) => this.others.jobs.resumeJob(name)));
    await this.host.commit([putItem("status", { ...status, paused: [] })]);
    return [...pausedJobs];
  }

  private problems(): RaisedProblem[] {
    const { savedMs = Infinity, pausedJobs } = this.view();
    const { faults } = this.copies;
    const isOld = this.host.clock.wallMs() - savedMs > 2 * backupLimits.everyMs;
    // After a night without power or a jump of the clock, a backup ends the problem before anybody is alerted.
    if (isOld && faults.length === 0) this.roundIn(0);
    const lapse = this.repository.lapse();
    const found: RaisedProblem[] = [];
    const add = (
      name: string,
      cause: RaisedProblem<"backup">["cause"],
      severity: RaisedProblem["severity"],
      message: string,
    ): void => void found.push({ kind: "backup", name, cause, severity, message });
    if (faults.length > 0)
      add(
        "voters",
        "backup-fails",
        "warning",
        `the cluster's backup failed (${faults.join("; ")}): mend that, and run 'covey backup'`,
      );
    else if (isOld)
      add(
        "voters",
        "backup-old",
        "warning",
        "the cluster's last backup is over a day old: run 'covey backup'",
      );
    if (lapse !== undefined)
      add(
        "repository",
        "backup-old",
        "error",
        `the cluster's backup is out of date, because ${lapse}`,
      );
    if (pausedJobs.length > 0)
      add(
        "restore",
        "jobs-paused",
        "warning",
        "a restore has paused jobs, which 'covey jobs' lists: resume them with 'covey restore --resume-jobs'",
      );
    return found;
  }
}
