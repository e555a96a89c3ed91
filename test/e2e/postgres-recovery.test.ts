/** PostgreSQL's archive, replay and drill, with real Patroni in plain containers. A long run takes both images. */
import {
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { isFull } from "../../agent/test/share";
import { ensureOldPostgresImage, ensurePostgresImage } from "../../scripts/images/postgres-image";
import { waitFor, waitToPass } from "../../scripts/wait";
import { type Checked, PostgresCopies } from "./systems/postgres-copies";
import { type Definition, definitionOf, PostgresMembers } from "./systems/postgres-members";

jest.setTimeout(400_000);

const patience = { deadlineMs: 150_000, everyMs: 200 };
const images = [
  ["PostgreSQL 15", ensureOldPostgresImage],
  ["PostgreSQL 18", ensurePostgresImage],
] as const;
// The copy's container has neither the memory nor the address for these.
const parameters = {
  shared_buffers: "512MB",
  max_connections: "300",
  shared_preload_libraries: "pg_stat_statements",
  max_prepared_transactions: "2",
};
const clock = `select to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`;

let db: PostgresMembers;
let copies: PostgresCopies;
let definition: Definition;
/** By the id of a row: a time after its commit, and before that of the next. */
let after: Record<number, string>;

async function write(member: number, id: number, ...before: string[]): Promise<void> {
  const output = await db.sql(member, ...before, `insert into rows values (${id})`, clock);
  after[id] = output.split("\n").at(-1) ?? "";
}

function manifestOf(backup: string): { first: number; last: number } {
  const text = readFileSync(`${copies.backup(backup)}/archive/manifest`, "utf8");
  expect(text).toMatch(/^[0-9a-z-]+ \d+ \d+ \d+\.\d{6}\n$/);
  const [, first = 0, last = 0] = text.split(" ").map(Number);
  return { first, last };
}

function segmentFile(timeline: number, number: number): string {
  const parts = [timeline, 0, number].map((one) => one.toString(16).toUpperCase().padStart(8, "0"));
  return `${parts.join("")}.gz`;
}

function expectPassed({ code, output }: Checked): void {
  if (code !== 0) throw new Error(output);
}

function expectFailed({ code, output, lastLine }: Checked, why: RegExp): void {
  if (code === 0 || !why.test(lastLine)) throw new Error(`expected ${why}, but got:\n${output}`);
}

async function expectRows(ids: readonly number[]): Promise<void> {
  // The failed cast shows the rows.
  const found = await copies.query("select array_agg(id order by id)::text::int from rows");
  expect(found.lastLine).toContain(`"{${ids.join()}}"`);
}

async function isSynchronous(replica: number): Promise<void> {
  await waitFor("Patroni's record", patience, async () => {
    return (await db.ask(replica, "/sync", "api")) === "ok";
  });
}

/** Member 0 dies with a commit that member 1 never gets, and returns as a replica. */
async function failOver(): Promise<void> {
  const anyLag = "edit-config --force --set maximum_lag_on_failover=999999999";
  await db.exec(0, "patronictl", "-c", "/dev/shm/patroni.yml", ...anyLag.split(" "));
  const sender = await db.sql(0, "select pid from pg_stat_replication");
  await db.exec(0, "sh", "-c", `kill -STOP ${sender}`);
  await write(0, 99, "set synchronous_commit = local");
  await db.sql(0, "select pg_switch_wal()");
  await copies.snapshot(0, "discarded");
  await db.crash(0);
  await waitFor("the promotion", patience, async () => {
    return (await db.sql(1, "select pg_is_in_recovery()")) === "f";
  });
  await db.start(0, definition);
}

describe.each(isFull ? images : images.slice(0, 1))("%s", (_name, ensureImage) => {
  beforeAll(async () => {
    const image = await ensureImage(() => undefined);
    definition = definitionOf({ image, members: 2, pointInTime: true, parameters });
    db = new PostgresMembers();
    copies = new PostgresCopies(db, definition);
    after = {};
    await db.up();
    for (const member of [0, 1]) await db.start(member, definition);
    await isSynchronous(1);
    await write(0, 1, "create table rows (id int)", 'create database "it\'s a=b"');
    await write(0, 2);
    await copies.backUp(0, "primary");
    await copies.backUp(1, "replica");
    await write(0, 3);
    await write(0, 4, "select pg_switch_wal()");
    await failOver();
    await write(1, 5);
    await write(1, 6, "select pg_switch_wal()");
    await copies.backUp(1, "promoted");
    await db.ready(0);
    await write(1, 7);
    await copies.backUp(0, "rewound");
  });
  afterAll(() => db.down());

  it.each([
    ["primary", ["promoted"], 3],
    ["primary", ["replica", "promoted"], 5],
    ["replica", ["promoted", "rewound"], 7],
  ])("replays from the backup '%s' through %j up to row %i", async (base, sequels, id) => {
    await copies.restore(base, ...sequels);
    expectPassed(await copies.replay(after[id] ?? ""));
    expect(readdirSync(copies.copy)).toEqual(["postgres"]);
    expect(readdirSync(`${copies.copy}/postgres`).join()).not.toMatch(/signal|\.pid/);
    await expectRows(Array.from({ length: id }, (_, index) => index + 1));
  });

  it("keeps the archive unbroken on the member that was promoted", () => {
    expect(manifestOf("promoted").first).toBe(manifestOf("replica").first);
  });

  it("never replays the segment of the old timeline in place of a missing one", async () => {
    const switched = manifestOf("promoted").last - 1;
    await copies.restore("primary", "rewound", "promoted");
    expect(existsSync(`${copies.copy}/replay/1/${segmentFile(1, switched)}`)).toBe(true);
    for (const folder of [1, 2])
      rmSync(`${copies.copy}/replay/${folder}/${segmentFile(2, switched)}`, { force: true });
    expectFailed(await copies.replay(after[4] ?? ""), /lack segment 00000002.*a time before 2/);
  });

  it("takes a damaged segment for no end of the log", async () => {
    await copies.restore("replica", "promoted");
    truncateSync(`${copies.copy}/replay/1/${segmentFile(2, manifestOf("promoted").last)}`, 1000);
    const replayed = await copies.replay(after[6] ?? "");
    expectFailed(replayed, /^Segment 00000002\w+ does not unpack/);
    expect(replayed.output).toContain("exit code 200");
  });

  it("refuses a time before the end of the backup", async () => {
    await copies.restore("primary", "promoted");
    expectFailed(await copies.replay(after[1] ?? ""), /already has commits after/);
  });

  it("refuses a backup with log that the failover has discarded", async () => {
    await copies.restore("discarded", "promoted");
    expectFailed(await copies.replay(after[5] ?? ""), /log that a failover has discarded/);
  });

  it("passes the drill of a replica's backup, also a second time", async () => {
    await copies.restore("rewound");
    expectPassed(await copies.drill());
    const again = await copies.drill();
    expectPassed(again);
    expect(again.output).toMatch(/3 databases answer[^]*Bad checksums: +0[^]*segments .* unpack/);
    await expectRows([1, 2, 3, 4, 5, 6, 7]);
  });

  it("fails a drill for a damaged archive, a damaged page, and a server that does not start", async () => {
    await copies.restore("primary");
    rmSync(`${copies.copy}/archive/${segmentFile(1, manifestOf("primary").last)}`);
    expectFailed(await copies.drill(), /of the backup's archive does not unpack/);
    const table = await db.sql(1, "select pg_relation_filepath('rows')");
    const page = readFileSync(`${copies.copy}/postgres/${table}`);
    writeFileSync(`${copies.copy}/postgres/${table}`, page.fill(7, 8180));
    expectFailed(await copies.drill(), /damaged pages/);
    rmSync(`${copies.copy}/postgres/pg_xact`, { recursive: true });
    expectFailed(await copies.drill(), /does not start from the backup \(.*(pg_xact|transaction)/);
  });

  it("fails a drill for a table whose file is cut short or gone, and names unlogged tables", async () => {
    const tables = ["create table wide as select generate_series(1, 20000)", "vacuum wide"];
    await db.sql(1, ...tables, "create unlogged table cache ()");
    const file = `${copies.copy}/postgres/${await db.sql(1, "select pg_relation_filepath('wide')")}`;
    await copies.backUp(1, "wide");
    await copies.restore("wide");
    expect(readFileSync(`${copies.copy}/.covey-restore-notes`, "utf8")).toMatch(
      /unlogged tables of database 'postgres': cache\n$/,
    );
    expectPassed(await copies.drill());
    truncateSync(file);
    expectFailed(await copies.drill(), /'wide' of database 'postgres' has 0 of the \d+ pages/);
    rmSync(file);
    expectFailed(await copies.drill(), /lacks the file of 'wide'/);
    await db.sql(1, "drop table wide, cache");
  });

  it("judges a drill's query by its first value, and commits nothing of it", async () => {
    await copies.restore("promoted");
    expectFailed(await copies.query("delete from rows; select * from rows"), /gives no row/);
    expectPassed(await copies.query("select count(*) = 6, 0 from rows"));
    expectFailed(await copies.query("select null, true", "it's a=b"), /gives NULL/);
    expectFailed(await copies.query("\\! true"), /syntax error/);
  });

  it("hands the primary over although its archiver is stuck, and archives the rest afterwards", async () => {
    await isSynchronous(0);
    // The archive command waits for this lock.
    const hold =
      "flock /data/archive sh -c 'touch /tmp/held; while [ -e /tmp/held ]; do sleep 0.1; done'";
    await db.exec(1, "sh", "-c", `${hold} >/dev/null 2>&1 &`);
    await waitToPass("the lock", patience, () => db.exec(1, "ls", "/tmp/held"));
    await db.prepareStop(1);
    expect(await db.log(1)).not.toContain("immediate shutdown request");
    await db.exec(1, "rm", "/tmp/held");
    await write(0, 8);
    await copies.backUp(1, "demoted");
    // The archive may also have grown backwards, by a segment from the member's first copy.
    expect(manifestOf("demoted").first).toBeLessThanOrEqual(manifestOf("promoted").first);
  });

  it("replays nothing of a later command that takes effect before its commit", async () => {
    await db.sql(0, "create database doomed");
    await copies.backUp(0, "intact");
    const beforeDrop = await db.sql(0, clock);
    await db.sql(0, "select pg_switch_wal()", "drop database doomed");
    const beforePrepare = await db.sql(0, "create table marker ()", clock);
    await db.sql(0, "begin", "lock rows", "prepare transaction 'late'", "commit prepared 'late'");
    await copies.backUp(0, "dropped");
    await copies.restore("intact", "dropped");
    expectPassed(await copies.replay(beforeDrop));
    expectPassed(await copies.query("select count(*) from pg_class", "doomed"));
    await copies.restore("intact", "dropped");
    expectPassed(await copies.replay(beforePrepare));
    expectPassed(await copies.query("table marker; select count(*) = 0 from pg_prepared_xacts"));
  });

  it("makes the folder of a tablespace that is newer than the backup", async () => {
    for (const member of [0, 1])
      await db.exec(member, "install", "-d", "-o", "postgres", "/data/cold");
    await db.sql(0, "create tablespace cold location '/data/cold'");
    const time = await db.sql(0, "create table kept tablespace cold as select 1", clock);
    await copies.backUp(0, "spread");
    await copies.restore("dropped", "spread");
    expectPassed(await copies.replay(time));
    expectPassed(await copies.query("table kept"));
  });

  it("keeps its primary when a reload changes how the server writes times", async () => {
    const settings = ["datestyle = 'SQL, DMY'", "timezone = 'Asia/Seoul'"];
    await db.sql(0, ...settings.map((one) => `alter system set ${one}`), "select pg_reload_conf()");
    await waitFor("the reload", patience, async () => {
      return (await db.sql(0, "show datestyle")) === "SQL, DMY";
    });
    expect(await db.ask(0, "/primary", "api")).toBe("ok");
  });

  it("takes the log since the last backup from the primary, if a replica was copied anew", async () => {
    await copies.backUp(0, "before the copy");
    await copies.confirm(0, "before the copy");
    await db.stop(1);
    const time = await db.sql(0, "set synchronous_commit = local", "create table lent ()", clock);
    await db.sql(0, "select pg_switch_wal()");
    db.erase(1);
    await db.start(1, definition);
    await isSynchronous(1);
    await db.ready(1);
    await copies.backUp(1, "copied anew");
    expect(manifestOf("copied anew").first).toBe(manifestOf("before the copy").last + 1);
    await copies.restore("before the copy", "copied anew");
    expectPassed(await copies.replay(time));
    expectPassed(await copies.query("select count(*) = 0 from lent"));
  });

  it("keeps the time before a transaction whose log overflows the archive, for every member", async () => {
    await db.stop(1);
    await db.start(1, { ...definition, env: { ...definition.env, ARCHIVE_MIB: "4" } });
    await db.ready(1);
    await copies.backUp(0, "stored");
    await copies.confirm(0, "stored");
    const stored = readFileSync(`${copies.backup("stored")}/archive/manifest`, "utf8");
    await waitToPass("the replica to hear of the backup", patience, () => {
      expect(readFileSync(`${db.volume(1)}/archive/stored`, "utf8")).toBe(stored);
    });
    const time = await db.sql(0, "create table spared as select 1", clock);
    // The transaction goes on when the archiver has caught up, as a real one takes its time for a segment.
    const segment = `create table if not exists noise (id uuid);
      insert into noise select gen_random_uuid() from generate_series(1, 25000); select pg_switch_wal();
      do $$ begin while exists (select from pg_ls_archive_statusdir() where name like '%.ready')
        loop perform pg_sleep(0.05); end loop; end $$`;
    await db.sql(0, "begin", "drop table spared", ...Array<string>(9).fill(segment), "commit");
    await copies.backUp(1, "overflown by a mistake");
    expect(manifestOf("overflown by a mistake").first).toBeGreaterThan(
      manifestOf("stored").last + 1,
    );
    await copies.restore("stored", "overflown by a mistake");
    const archive = `${copies.copy}/replay/1`;
    const [, first, , until] = readFileSync(`${archive}/tail`, "utf8").split(" ").map(Number);
    expect([first, Date.parse(time) < Number(until) * 1000]).toEqual([
      manifestOf("stored").last + 1,
      true,
    ]);
    renameSync(`${archive}/tail`, `${archive}/manifest`);
    expectPassed(await copies.replay(time));
    expectPassed(await copies.query("table spared"));
  });

  it("drops the oldest segments of a full archive, and the whole archive without pointInTime", async () => {
    const { image } = definition;
    await db.stop(1);
    await db.start(1, { ...definition, env: { ...definition.env, ARCHIVE_MIB: "1" } });
    await write(
      0,
      9,
      "create table big as select gen_random_uuid() from generate_series(1, 99999)",
    );
    await write(0, 10, "select pg_switch_wal()");
    await db.ready(1);
    await copies.backUp(1, "overflown");
    expect(manifestOf("overflown").first).toBeGreaterThan(manifestOf("demoted").last + 1);
    await db.stop(1);
    await db.start(1, definitionOf({ image, members: 2, pointInTime: false, parameters }));
    await waitFor("the archive's end", patience, () => !existsSync(`${db.volume(1)}/archive`));
  });
});
