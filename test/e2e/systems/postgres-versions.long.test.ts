/**
 * A PostgreSQL 16 of the last release with 1 GB moves to Covey's own image and to version 18, under writes.
 * A node builds that image from the real recipe.
 */
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { coveyCli } from "../../../scripts/covey";
import { ensurePostgresBase, ensureSpiloImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { lastRelease } from "../../../scripts/released";
import { waitFor } from "../../../scripts/wait";
import { containersOf } from "../lab-containers";
import { LabCluster } from "../lab-cluster";
import { standInForImages } from "../stand-in-images";
import { expectDone, type Outcome } from "../terraform-project";
import { RowWriter } from "../upgrade-rows";

jest.setTimeout(1_800_000);

const place = new LabCluster({ diskMib: 40_960 });
const { covey, lab, project } = place;
project.deadlineMs = 1_500_000;
const patience = { deadlineMs: 600_000, everyMs: 2000 };
const { image: base, former: [{ image: spilo = "" } = {}] = [] } = defaultImageTable.postgres;
const note = (line: string) => process.stderr.write(`postgres-versions: ${line}\n`);
let rows: RowWriter;

function write(props: object): void {
  place.write((cluster) => {
    const db = cluster.addPostgres("db", { size: "5GiB", password: rows.password, ...props });
    db.addDatabase("shop", { extensions: ["pg_trgm"] });
  });
}

async function deploy(props: object): Promise<Outcome> {
  write(props);
  return project.apply();
}

/** Reports the longest pause of the writes, and fails if a confirmed row is lost. */
async function underWrites(what: string, work: () => Promise<Outcome>): Promise<Outcome> {
  const since = new Date();
  const outcome = await work();
  if (outcome.code !== 0)
    note(outcome.text.slice(-3000) + (await place.evidence(["logs db --tail 40"])));
  expectDone(outcome);
  expect(await rows.lost()).toEqual([]);
  note(`${what}: writes paused for ${await rows.longestPause(since)} s`);
  return outcome;
}

const sql = async (database: string, statement: string) =>
  (await covey("exec", "db", "psql", "-qAtc", statement, database)).trim();
const major = () => sql("postgres", "select current_setting('server_version_num')::int / 10000");
const image = async () =>
  (await covey.json("services")).find((one) => one.spec.name === "db")?.spec.image;

async function bothReplicas(): Promise<void> {
  const streams = "select count(*) from pg_stat_replication where state = 'streaming'";
  await waitFor("both replicas", patience, async () => (await sql("postgres", streams)) === "2");
}

async function expectSound(): Promise<void> {
  const checkAll = `create extension if not exists amcheck;
    select count(bt_index_check(oid, true)) > 0 from pg_class where relam = 403 and relkind = 'i' and relpersistence = 'p';
    select count(*) from verify_heapam('wide'); select count(*) from wide`;
  expect(await sql("shop", checkAll)).toBe("t\n0\n1000000");
}

beforeAll(async () => {
  const quiet = () => undefined;
  const [old, restic] = [await ensureSpiloImage(quiet), await ensureResticImage(quiet)];
  await place.up(3, [old, restic], lastRelease);
  await standInForImages(
    lab,
    { [spilo]: old, [base]: await ensurePostgresBase(quiet) },
    project.dir,
  );
  rows = new RowWriter(place, old);
  place.options = { ...place.options, backup: place.repository(restic) };
  expectDone(await deploy({ version: 16 }));
  await sql(
    "shop",
    `create table wide (n int primary key, name text unique, more text);
     insert into wide select n, md5(n::text), repeat(md5(n::text), 28) from generate_series(1, 1000000) as n`,
  );
  await sql("postgres", "create database sorted locale 'en_US.UTF-8' template template0");
  await sql(
    "sorted",
    "create table names as select md5(n::text) from generate_series(1, 999) as n",
  );
  await sql("sorted", "create index on names (md5)");
  await sql("postgres", "alter database sorted set default_transaction_read_only = on");
  note(`the data has ${await sql("shop", "select pg_size_pretty(pg_database_size('shop'))")}`);
  await rows.start();
  await place.use();
});
afterAll(() => place.down());

it("stays on its image while a collation may differ, and names the line that moves it", async () => {
  write({ version: 16 });
  const { text } = await project.plan();
  expect(text).toContain(`Service 'db' stays on ${spilo}`);
  expect(text).toMatch(/Database 'sorted' sorts by en_US.UTF-8.* set reindex: true/);
});

it("moves to Covey's own image with that line, and rebuilds those indexes", async () => {
  await underWrites("the move", () => deploy({ version: 16, reindex: true }));
  expect(await image()).toContain("db-postgres@");
  const isCurrent =
    "select datcollversion = pg_database_collation_actual_version(oid) from pg_database where datname = 'sorted'";
  await waitFor("the indexes", patience, async () => (await sql("postgres", isCurrent)) === "t");
  expect(await major()).toBe("16");
  expect(await covey("exec", "db", "ls", "/usr/share/zoneinfo/US")).toContain("Eastern");
});

it("refuses a version that it would ignore, and names the upgrade", async () => {
  write({ version: 18 });
  const { code, text } = await project.plan();
  expect([code, text]).toEqual([1, expect.stringContaining("write upgradeTo: 18 in its place")]);
});

it("goes on with version 16 if the converting member is killed", async () => {
  const deploying = deploy({ upgradeTo: 18 });
  await waitFor("a conversion to kill", { ...patience, everyMs: 500 }, async () => {
    for (const { host, id } of await containersOf(lab, "db."))
      if (/pg_upgrade .*--copy/.test(await host.shell(`docker top ${id}`)))
        return host.shell(`docker kill ${id}`);
    return undefined;
  });
  const { code, text } = await deploying;
  expect([code, text]).toEqual([1, expect.stringContaining("PostgreSQL 16 goes on")]);
  expect(await rows.lost()).toEqual([]);
  await bothReplicas();
});

it("upgrades to 18 in the next deploy, between two backups", async () => {
  const before = await covey.json("volumes backups", "db");
  await underWrites("the upgrade", () => deploy({ upgradeTo: 18 }));
  expect(await major()).toBe("18");
  await expectSound();
  expect((await covey.json("volumes backups", "db")).length).toBeGreaterThanOrEqual(
    before.length + 2,
  );
  expect(await covey("volumes", "drill", "db")).toContain("passed");
  expect((await project.plan()).code).toBe(0);

  const beganMs = performance.now();
  await sql("postgres", "create database copy");
  const patient = coveyCli({ cwd: project.dir, deadlineMs: 1_200_000 });
  await patient("exec", "db", "sh", "-c", "pg_dump -Fc -Z0 shop | pg_restore -d copy");
  note(`pg_dump | pg_restore: ${((performance.now() - beganMs) / 1000).toFixed(1)} s`);
  await sql("postgres", "drop database copy");
});

it("goes back to 16 by one edit, with the rows from before the upgrade, between two backups", async () => {
  await sql("shop", "create table later ()");
  const isCurrent =
    "select count(*) from pg_stat_replication where replay_lag < '1s' or replay_lag is null";
  await waitFor("both replicas", patience, async () => (await sql("postgres", isCurrent)) === "2");
  const before = (await covey.json("volumes backups", "db")).map(({ id }) => id);
  expectDone(await deploy({ upgradeTo: 18, undoUpgrade: true }));
  expect(await major()).toBe("16");
  const after = await covey.json("volumes backups", "db");
  expect(after.filter(({ id }) => !before.includes(id)).length).toBeGreaterThanOrEqual(2);
  expectDone(await deploy({ version: 16 }));
  expect(await sql("shop", "select to_regclass('later') is null")).toBe("t");
  await expectSound();
});

it("gets a fresh image by one command", async () => {
  const before = await image();
  project.environment["COVEY_REBUILD"] = "1";
  expectDone(await deploy({ version: 16 }));
  delete project.environment["COVEY_REBUILD"];
  expect(await image()).not.toBe(before);
  expect(await major()).toBe("16");
  expect((await project.plan()).code).toBe(0);
});
