/** A person who runs the stand-in for PostgreSQL, has bad days, and holds Covey to its promises. */
import type { Client } from "../../src/cli/volumes/backups";
import { restoreToTime } from "../../src/cli/volumes/restore-time";
import type { RunRequest, RunView, VolumeAction } from "../../src/contract/index";
import { type Backup, coveredPeriods, parseBackups } from "../../src/contract/text/backup-list";
import scripts from "../../src/frameworks/volumes/restic/generated.json";
import { errorMessage } from "../../src/model/error-message";
import { portReadinessOf } from "../../src/model/awaited-port";
import { mounting, VolumeCluster } from "../simulation/volume-cluster";
import { archiveBytes, Database } from "./database";
import { replayed, rowsOf } from "./log";
import { Workshop } from "./workshop";

export const segmentSizes = { usual: 5000, large: 20_000 };
const patienceMs = 1_800_000;

/** It ends just before `untilMs`. */
export type Period = readonly [fromMs: number, untilMs: number];

export class Operator {
  readonly db: Database;
  readonly cluster: VolumeCluster;
  private readonly workshop = new Workshop(() => this.nowMs);
  private rows = 0;
  private keys = 0;

  constructor(seed: string) {
    this.cluster = new VolumeCluster(seed, 3);
    this.db = new Database(this.cluster, this.workshop);
  }

  get nowMs(): number {
    return Math.round(this.cluster.world.clock.wallMs());
  }

  async deploy(members: number, keep: number): Promise<void> {
    await this.cluster.start();
    const place = { repository: "s3:example.org/db", password: "p", memMiB: 64 };
    const backup = { ...place, schedule: "0 0 29 2 *", keep, pointInTime: true, check: ["check"] };
    await this.cluster.declare("db", { sizeMiB: 16, members, backup });
    const env = { COVEY_AFTER_BACKUP: '["stored"]', COVEY_CHECK_COPY: '["replay"]' };
    const service = mounting("db", ["db"], { instances: members, env, health: undefined });
    await this.cluster.world.put({ ...service, readiness: portReadinessOf(service) });
    await this.settle();
  }

  leave(): void {
    this.workshop.remove();
  }

  async write(rows: number): Promise<void> {
    for (let left = rows; left > 0; left--) {
      await this.cluster.pass(700);
      this.db.commit(++this.rows);
    }
    this.db.replicate();
  }

  /** One transaction deletes all rows, and writes this many large segments. */
  async makeMistake(segments: number, fillsVolume: boolean): Promise<void> {
    for (let left = segments; left > 0; left--) {
      await this.cluster.pass(300);
      this.db.fillSegment(segmentSizes.large);
    }
    if (!fillsVolume) this.db.commit("delete all");
    this.db.replicate(fillsVolume ? 0 : Infinity);
    for (const { task } of fillsVolume ? this.db.members() : []) this.db.down.add(task);
    await this.cluster.pass(10_000);
  }

  /** Whether the promise holds that the present second can be restored after any mistake. */
  get isPromised(): boolean {
    const room = archiveBytes * 0.7 - 2 * segmentSizes.large;
    return this.db.isRepositoryReachable && this.db.unsavedBytes <= room;
  }

  async run(job: string, request: Partial<RunRequest> = {}): Promise<RunView> {
    const { jobs, world } = this.cluster;
    const whole = { args: [], env: {}, ...request, key: `k${++this.keys}` };
    let run = await world.settled(jobs.startRun(job, whole));
    for (const { id } = run; run.endedMs === undefined;) {
      await this.cluster.pass(2000);
      run = (await world.settled(jobs.runs(job))).find((one) => one.id === id) ?? run;
    }
    return run;
  }

  async act(action: VolumeAction): Promise<void> {
    const sources = () => this.db.members().map(({ source }) => source);
    const [before, { unsavedBytes }] = [sources(), this.db];
    if (action.action !== "snapshot") this.db.unsavedBytes = Infinity;
    await this.cluster.act("db", action);
    await this.settle();
    if (sources().every((one) => before.includes(one))) this.db.unsavedBytes = unsavedBytes;
  }

  /** As `covey volumes restore --time`. Resolves to its refusal, if it has one. */
  async restoreTo(ms: number): Promise<string | undefined> {
    const time = new Date(ms).toISOString();
    const asked = await restoreToTime(this.client(), "db", time, () => undefined).catch(
      errorMessage,
    );
    if (typeof asked === "string") return asked;
    const rows = this.db.rowsAt(ms);
    await this.act(asked);
    expect([this.cluster.member("db").givenUp, this.db.rows]).toEqual([undefined, rows]);
    return undefined;
  }

  /** Also waits for the backup that follows a restore. */
  async settle(): Promise<void> {
    await this.cluster.pass(2000);
    await this.cluster.settled(patienceMs);
    await this.cluster.pass(2000);
    await this.cluster.until(
      "the backups",
      () => this.cluster.jobs.job("backup-db").open === 0,
      patienceMs,
    );
    await this.cluster.pass(2000);
  }

  backups(): Backup[] {
    const env = this.scriptEnv();
    return parseBackups(
      this.workshop.run(scripts.common + scripts.list, env).stdout,
      env.COVEY_DATA,
    );
  }

  periods(): Period[] {
    return coveredPeriods(this.backups()).map((one) => [
      Date.parse(one.from),
      Date.parse(one.until),
    ]);
  }

  /** The rows of a restore to this time, or the cause of its failure. It leaves the cluster alone. */
  tryTime(ms: number): readonly number[] | string {
    const time = { COVEY_RESTORE_TIME: "then", COVEY_RESTORE_SECONDS: (ms / 1000).toFixed(3) };
    const ran = this.workshop.run(scripts.common + scripts.restore, {
      ...this.scriptEnv(),
      ...time,
    });
    try {
      return ran.exitCode === 0 ? rowsOf(replayed(ran.files, ms)) : ran.stderr;
    } catch (error) {
      return errorMessage(error);
    }
  }

  private scriptEnv() {
    return { VOLUME: "db", COVEY_DATA: this.cluster.volumes.volume("db").uid };
  }

  private client(): Client {
    const client = {
      volume: () => Promise.resolve(this.cluster.volumes.volume("db")),
      startRun: (job: string, request: RunRequest) => this.run(job, request),
      logs: (task: string, { stream }: { stream: "stdout" | "stderr" }) =>
        Promise.resolve([Buffer.from(this.db.outputs.get(task)?.[stream] ?? "")]),
    };
    return client as unknown as Client;
  }
}
