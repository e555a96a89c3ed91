/** A person who runs a real PostgreSQL, has the model's bad days, and notes what clients saw. */
import { type Cluster, Schedule } from "@covey/constructs";
import type { VolumeMemberView } from "../../../agent/src/contract/index";
import type { Backup } from "../../../agent/src/contract/text/backup-list";
import { waitFor } from "../../../scripts/wait";
import { containersOf, shellIn } from "../lab-containers";
import type { LabCluster } from "../lab-cluster";
import { patience } from "./ledger-site";

/** Nothing was written around this time. */
interface Moment {
  readonly time: string;
  readonly rows: string;
}

const clock = `select to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`;
/** It compresses to more than the archive takes. It has many records, as a large UPDATE has. */
const noise = `do $$ begin for n in 1..2000 loop perform pg_logical_emit_message(true, 'noise',
  (select string_agg(gen_random_uuid()::text, '') from generate_series(1, 1000))); end loop; end $$`;

export class RealOperator {
  readonly truth: Moment[] = [];
  /** Whether the archive has all log since a stored backup of the present data. */
  #isPromised = false;

  constructor(
    private readonly place: LabCluster,
    readonly name: string,
    private readonly members: number,
  ) {}

  declare(cluster: Cluster, image: string, port: number): void {
    cluster.addPostgres(this.name, {
      ...{ image, port, members: this.members, size: "640MiB", memory: "512MiB" },
      startEmpty: true,
      ...({ onDestroy: "delete", deleteAfter: "0s", pointInTime: { archive: "32MiB" } } as const),
      parameters: { wal_keep_size: "64MB", max_wal_size: "32MB" },
      backup: { every: Schedule.cron("0 0 29 2 *"), keep: 2, drill: false },
    });
  }

  async sql(...statements: string[]): Promise<string> {
    const words = statements.flatMap((one) => ["-c", one]);
    return (
      await this.place.covey("exec", this.name, "psql", "-qAt", "-v", "ON_ERROR_STOP=1", ...words)
    ).trim();
  }

  async first(): Promise<VolumeMemberView> {
    const [member] = (await this.#volume()).members;
    if (!member) throw new Error(`volume ${this.name} has no member`);
    return member;
  }

  backups(): Promise<Backup[]> {
    return this.place.covey.json("volumes backups", this.name);
  }

  async write(): Promise<Moment> {
    const time = await this.sql("insert into rows default values", clock);
    const moment = { time, rows: await this.#rows() };
    this.truth.push(moment);
    return moment;
  }

  async overflow(): Promise<void> {
    this.#isPromised = false;
    await this.sql(noise);
    await this.write();
  }

  async backUp(): Promise<void> {
    await this.place.covey("run", `backup-${this.name}`);
    this.#isPromised = true;
  }

  async withoutRepository(work: () => Promise<unknown>): Promise<void> {
    const host = this.place.lab.host("h1");
    const own = `/tmp/backups/volume-${this.name}`;
    await host.shell(`mv ${own} ${own}.away`);
    await work().finally(() => host.shell(`rm -rf ${own} && mv ${own}.away ${own}`));
  }

  async failOver(): Promise<void> {
    await this.place.covey("restart", this.name);
    await this.#settle();
  }

  async restore(...from: string[]): Promise<void> {
    const sinceMs = Date.now();
    await this.place.covey("volumes", "restore", this.name, ...from);
    // The other members overrule the snapshot of one.
    await this.#settle(from[0] === "--snapshot" && this.members > 1 ? 0 : sinceMs);
  }

  async restoreAndLoseRepository(): Promise<void> {
    await this.place.covey("volumes", "restore", this.name, "--backup", "latest");
    await this.withoutRepository(() => this.#settle());
    this.#isPromised = false;
  }

  /** A refusal must leave the rows alone. */
  async restoreTo({ time, rows }: Moment, mustWork: boolean): Promise<void> {
    const [sinceMs, before] = [Date.now(), await this.#rows().catch(() => undefined)];
    const { code, stderr } = await this.place.covey
      .with({ deadlineMs: 900_000 })
      .tries("volumes", "restore", this.name, "--time", time);
    if (code !== 0 && mustWork) throw new Error(stderr);
    await this.#settle(code === 0 ? sinceMs : 0);
    const wanted = code === 0 ? rows : before;
    if (wanted !== undefined) expect([time, await this.#rows()]).toEqual([time, wanted]);
  }

  async undoMistake(size: "small" | "large" | "filling"): Promise<void> {
    const before = await this.write();
    if (size === "small") await this.sql("delete from rows");
    else
      await this.sql("begin", "delete from rows", noise, size === "large" ? "commit" : "rollback");
    if (size === "filling")
      await this.#inMembers(
        "cat /dev/zero >/data/filler; kill -QUIT $(head -n 1 /data/postgres/postmaster.pid)",
      );
    const mustWork = this.#isPromised;
    if (size !== "small") this.#isPromised = false;
    await this.restoreTo(before, mustWork);
  }

  #volume() {
    return this.place.covey.json("volumes why", this.name);
  }

  #rows(): Promise<string> {
    return this.sql("select coalesce(json_agg(n order by n), '[]') from rows");
  }

  async #inMembers(script: string): Promise<void> {
    for (const member of await containersOf(this.place.lab, `${this.name}.`))
      await shellIn(member, script).catch(() => undefined);
  }

  /** `replacedMs`: when the data was replaced, which Covey follows with a backup. */
  async #settle(replacedMs = 0): Promise<void> {
    const streams = "select count(*) from pg_stat_replication where state = 'streaming'";
    await waitFor("the members", patience, async () => {
      // A refusal leaves the volume full, and an undo may bring the full one back.
      await this.#inMembers("rm -f /data/filler");
      return (await this.sql(streams)) === `${this.members - 1}`;
    });
    await waitFor("the backups", patience, async () => {
      const { open } =
        (await this.place.covey.json("jobs")).find(
          ({ spec }) => spec.name === `backup-${this.name}`,
        ) ?? {};
      const startedMs = Number(
        await this.sql("select extract(epoch from pg_postmaster_start_time()) * 1000"),
      );
      const isSaved =
        startedMs > replacedMs && ((await this.#volume()).lastBackupMs ?? 0) > startedMs;
      return open === 0 && (replacedMs === 0 || isSaved);
    });
    if (replacedMs > 0) this.#isPromised = true;
  }
}
