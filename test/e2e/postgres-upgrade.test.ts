/** The job of a major upgrade and of its undo, with real Patroni in plain containers. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { attempt } from "../../scripts/command";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { definitionOf, PostgresMembers } from "./systems/postgres-members";

jest.setTimeout(400_000);

const program = "../../constructs/src/systems/postgres/major-version/program/upgrade.sh";
const script = readFileSync(join(__dirname, program), "utf8");
const db = new PostgresMembers();
let image = "";

async function runJob(direction: "upgrade" | "undo"): Promise<[code: number, said: string]> {
  const secret = `mkdir /run/secrets; printf %s "it's ü" >/run/secrets/postgres-password`;
  const { code, stdout } = await attempt(
    "docker",
    [
      ...["run", "--rm", "--network", "host", "--user", "0", "--entrypoint", "sh"],
      ...["--env", `PGHOST=${db.address(0)},${db.address(1)}`, "--env", "PGUSER=postgres"],
      ...[image, "-c", `${secret}\n${script}`, "sh", direction, "18"],
    ],
    { deadlineMs: 300_000 },
  );
  return [code, stdout];
}

async function sql(...statements: string[]): Promise<string> {
  await db.ready(0, 1);
  return db.sql(await db.primary(), ...statements);
}

const state = "select current_setting('server_version_num')::int / 10000, count(*) from places";

beforeAll(async () => {
  image = await ensurePostgresImage(() => undefined);
  const definition = definitionOf({ image, members: 2, upgradeTo: 18 });
  await db.up();
  for (const member of [0, 1]) await db.start(member, definition, { MAJOR_VERSION: "16" });
  await sql(
    // From version 17 on, ANALYZE does not find `inner_name`.
    "create function inner_name(text) returns text immutable language sql as 'select lower($1)'",
    "create function outer_name(text) returns text immutable language plpgsql as 'begin return inner_name($1); end'",
    "create table places (name text)",
    "create index on places (outer_name(name))",
    "insert into places values ('Bern')",
    "create table later (n) with (autovacuum_enabled = off) as select 1",
  );
});
afterAll(() => db.down());

it("has nothing to undo before the upgrade", async () => {
  expect(await runJob("undo")).toEqual([0, expect.stringContaining("has PostgreSQL 16")]);
});

it("names a view that only the conversion finds unfit, and goes on with version 16", async () => {
  await sql("create view report as select checkpoints_timed from pg_stat_bgwriter");
  const cause = /database "postgres".*VIEW report.*checkpoints_timed.*PostgreSQL 16 goes on/s;
  expect(await runJob("upgrade")).toEqual([1, expect.stringMatching(cause)]);
  expect(await sql("drop view report", state)).toBe("16|1");
});

it("upgrades without that view, and analyzes all tables that allow it", async () => {
  expect(await runJob("upgrade")).toEqual([0, expect.stringContaining("has PostgreSQL 18")]);
  expect(await sql("insert into places values ('Graz')", state)).toBe("18|2");
  expect(await sql("select analyze_count from pg_stat_user_tables where relname = 'later'")).toBe(
    "1",
  );
});

it("goes back to the data from before the upgrade", async () => {
  expect(await runJob("undo")).toEqual([0, expect.stringContaining("has PostgreSQL 16")]);
  expect(await sql(state)).toBe("16|1");
});
