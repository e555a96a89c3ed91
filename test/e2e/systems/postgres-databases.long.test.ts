/** The service of `addDatabase` against real PostgreSQL, old and new: rights, names, existing data and restores. */
import type { DatabaseProps } from "@covey/constructs";
import { run } from "../../../scripts/command";
import {
  ensureOldPostgresImage,
  ensurePostgresImage,
} from "../../../scripts/images/postgres-image";
import { waitFor } from "../../../scripts/wait";
import { definitionOf, keeperOf, PostgresMembers, patience } from "./postgres-members";

jest.setTimeout(400_000);

const password = ' it\'s "a" secret\\word: ü ';

/** An app's schema, as the superuser has created it. */
const schema = `
  create extension citext; create schema "Old Sales"; create type mood as enum ('good');
  create type pair as (a int, b int); create domain cents as int; create type span as range (subtype = time);
  create table orders (id serial primary key, name citext); insert into orders default values;
  create table "Old Sales".days (id int generated always as identity, day date) partition by range (day);
  create table rest partition of "Old Sales".days default; create sequence tickets;
  create view recent as select * from orders; create materialized view sums as select 1;
  create function one() returns int language sql as 'select 1';
  create procedure nothing() language sql as ''; create statistics pairs on id, name from orders;
  create aggregate total(int) (sfunc = int4pl, stype = int); select lo_create(7);
  create function magnitude(int) returns int language internal as 'int4abs';
  create role reader login password 'r'; grant select on orders to reader;`;

describe.each([
  ["18", ensurePostgresImage],
  ["15", ensureOldPostgresImage],
])("databases in PostgreSQL %s", (_version, ensureImage) => {
  const db = new PostgresMembers();
  let image: string;
  const parameters = {
    log_statement: "all",
    log_min_duration_statement: "0",
    tcp_keepalives_count: "4",
  };
  const member = () => definitionOf({ image, members: 1, parameters });
  const declare = (name: string, props: DatabaseProps = {}) =>
    db.keep(keeperOf(image, name, { password, ...props }));
  const asOwner = (name: string, statement: string) => db.login(name, password, name, statement);

  beforeAll(async () => {
    image = await ensureImage(() => undefined);
    await db.up();
    await db.start(0, member());
    await db.ready(0);
  });
  afterEach(() => db.stopKeepers());
  afterAll(() => db.down());

  it("are created side by side, under names as people type them, and log no password", async () => {
    const names = ["my-shop", "Shop", "user"];
    const extensions = ["pg_trgm", "earthdistance", "cube"];
    const outputs = await Promise.all(names.map((name) => declare(name, { extensions })));
    for (const [index, name] of names.entries()) {
      expect(outputs[index]).toContain(`the database '${name}' is ready`);
      expect(outputs[index]).not.toContain("Enter ");
      await asOwner(name, "create table rows (id int); insert into rows values (1)");
      const who = "select current_user, current_setting('is_superuser'), similarity('a', 'a')";
      expect(await asOwner(name, who)).toBe(`${name}|off|1`);
    }
    expect([...outputs, await db.log(0)].join()).not.toMatch(/secret\\|SCRAM-SHA-256\$/);
  });

  it("are closed to each other, and open nothing else", async () => {
    for (const other of ["Shop", "postgres", "template1", "template0"])
      await expect(db.login("user", password, other, "select")).rejects.toThrow(
        /permission denied for database|not currently accepting/,
      );
    for (const statement of ["create database more", "create role more"])
      await expect(asOwner("user", statement)).rejects.toThrow("permission denied");
    const ofPatroni = "select has_database_privilege(one, 'postgres', 'connect') from unnest";
    expect(await db.sql(0, `${ofPatroni}('{replicator,rewinder}'::name[]) one`)).toBe("t\nt");
  });

  it("look for dead clients, and keep the times that the user has chosen", async () => {
    await asOwner("Shop", 'alter database "Shop" set tcp_keepalives_interval = 7');
    await declare("Shop");
    const times = "select setting from pg_settings where name ~ '^tcp_keepalives' order by name";
    expect((await asOwner("Shop", times)).split("\n")).toEqual(["4", "30", "7"]);
  });

  it("have their data when they are declared again, whatever their owner has set", async () => {
    const set = 'alter database "user" set';
    await asOwner("user", `${set} default_transaction_read_only = on; ${set} role = 'user'`);
    expect(await declare("user", { extensions: ["pg_stat_statements"] })).toContain("is ready");
    expect(await asOwner("user", "select count(*), similarity('a', 'a') from rows")).toBe("1|1");
  });

  it("take over what the superuser has created, also from a copy of 'postgres'", async () => {
    await db.sql(0, schema, "create database moved");
    await db.exec(0, "sh", "-c", "pg_dump postgres | psql -q moved");
    expect(await declare("moved")).toContain("is ready");
    expect(await asOwner("moved", "insert into orders default values returning id")).toBe("2");
    expect(await db.login("reader", "r", "moved", "select count(*) from orders")).toBe("2");
    // Only the owner of an object may comment on it.
    const comment = (...objects: string[]) =>
      asOwner("moved", objects.map((one) => `comment on ${one} is 'mine';`).join(""));
    await comment(
      ...["table orders", "table rest", 'table "Old Sales".days', 'schema "Old Sales"'],
      ...["view recent", "materialized view sums", "statistics pairs", "large object 7"],
      ...["sequence tickets", "sequence orders_id_seq", "domain cents", "schema public"],
      ...["type mood", "type pair", "type span", "routine one", "routine nothing", "routine total"],
    );
    for (const kept of ["function magnitude", "type citext"])
      await expect(comment(kept)).rejects.toThrow("must be owner");
  });

  it("are refused with the reason, before anything is created", async () => {
    expect(await declare("blog", { extensions: ["pgvector", "citext"] })).toMatch(
      /database 'blog': the image has no extension 'pgvector'\. .*pg_trgm/,
    );
    await db.sql(0, "create role admin superuser", "create database reports owner reader");
    expect(await declare("admin")).toContain("ALTER ROLE admin NOSUPERUSER");
    expect(await declare("reports")).toContain("belongs to the role 'reader'");
    const created = "select count(*) from pg_roles where rolname in ('blog', 'reports')";
    expect(await db.sql(0, created)).toBe("0");
  });

  it.each([
    ["postgres", "drop database reset", "was dropped or renamed"],
    ["postgres", "alter database reset owner to postgres", "has another owner"],
    ["reset", "drop schema public cascade", "lacks the extension 'pg_trgm'"],
  ])(
    "report it when a session in %s runs '%s', until a restart",
    async (database, statement, fault) => {
      await declare("reset", { extensions: ["pg_trgm"] });
      await db.exec(0, "psql", "-d", database, "-c", statement);
      expect(await db.problemOfKeeper()).toContain(`${fault}: 'covey restart db-database-reset'`);
      expect(await declare("reset", { extensions: ["pg_trgm"] })).toContain("is ready");
      expect(await db.problemOfKeeper()).toBe("none");
      expect(await asOwner("reset", "select similarity('a', 'a')")).toBe("1");
    },
  );

  it("get their present password and extensions back after a restore", async () => {
    await db.backUp(0);
    await declare("Shop", { password: "newer", extensions: ["citext"] });
    await declare("later");
    await expect(asOwner("Shop", "select")).rejects.toThrow("password authentication failed");
    await db.stop(0);
    db.erase(0);
    await run("cp", ["-a", db.volume("backup"), db.volume(0)]);
    await db.start(0, member(), { COVEY_RESTORE_ID: "1" });
    const query = "select count(*), 'A'::citext = 'a' from rows";
    const found = await waitFor("the login", patience, () =>
      db.login("Shop", "newer", "Shop", query),
    );
    expect(found).toBe("1|t");
    expect(await waitFor("the later database", patience, () => asOwner("later", "select 1"))).toBe(
      "1",
    );
  });
});
