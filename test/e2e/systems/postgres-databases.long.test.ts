/** The service of `addDatabase` against real PostgreSQL, old and new: rights, names, locales, existing data, dumps and restores. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseProps } from "@covey/constructs";
import { run } from "../../../scripts/command";
import {
  ensureOldPostgresImage,
  ensurePostgresImage,
} from "../../../scripts/images/postgres-image";
import { repository } from "../../../scripts/paths";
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

const manual = readFileSync(join(repository, "docs/systems/postgres.md"), "utf8");

/** The line of the manual's shell that has this text. */
function documented(text: string): string {
  const line = manual.split("\n").find((one) => one.startsWith("covey ") && one.includes(text));
  if (line === undefined) throw new Error(`the manual has no command with '${text}'`);
  return line;
}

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

  it("get what the superuser creates later only by the manual's command", async () => {
    await declare("shop");
    await db.exec(0, "psql", "shop", "-c", "create table late (id serial)");
    await declare("shop");
    const insert = "insert into late default values returning id";
    await expect(asOwner("shop", insert)).rejects.toThrow("permission denied");
    expect(await db.type(documented("give-to-owner.sh"))).toMatchObject({ code: 0 });
    expect(await asOwner("shop", insert)).toBe("1");
  });

  it("give their owner the extensions that it could have created itself", async () => {
    await declare("search", { extensions: ["pg_trgm", "dblink"] });
    await asOwner("search", "alter extension pg_trgm update; comment on extension pg_trgm is ''");
    await expect(asOwner("search", "drop extension dblink")).rejects.toThrow("must be owner");
  });

  it("take a locale, and refuse another one with a way that keeps the data", async () => {
    const locale = "select datcollate, datctype from pg_database where datname = user";
    await declare("chat");
    await asOwner("chat", "create table rooms as select 'lobby' as name");
    expect(await declare("chat", { locale: "C.utf8" })).toContain("is ready");
    const refusal = await declare("chat", { locale: "C" });
    expect(refusal).toContain("has the locale 'C.UTF-8', and PostgreSQL cannot change it to 'C'");
    expect(await declare("synapse", { locale: "C" })).toContain("is ready");
    const [copy = ""] = /covey exec db pg_dump .*/.exec(refusal) ?? [];
    expect(await db.type(copy.replace("NEW", "synapse"))).toMatchObject({ code: 0 });
    expect(await declare("synapse")).toContain("is ready");
    expect(await asOwner("synapse", locale)).toBe("C|C");
    for (const name of ["chat", "synapse"])
      expect(await asOwner(name, "select name from rooms")).toBe("lobby");
    expect(await declare("far", { locale: "tlh_QO.UTF-8" })).toMatch(
      /the image has no locale 'tlh_QO.UTF-8'.* C\.utf8/,
    );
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

/** Texts that look like the statements which a load leaves out. */
const lookalikes = "\nGRANT ALL ON notes TO app;\nCOMMIT;\n\\.\nALTER TABLE notes OWNER TO app;\n";

/** Another server's database, with roles that this one lacks. */
const foreign = `
  create role app; create role "Old Reader"; create schema addons;
  create extension citext schema addons; create extension pg_trgm; create extension dblink;
  grant all on schema public to app; grant usage on schema addons to app; set role app;
  create table notes (id serial primary key, tag addons.citext, "it's" text);
  create index on notes using gin ("it's" gin_trgm_ops);
  insert into notes values (default, 'A', '${lookalikes}');
  create function words() returns text language sql as $f$ select $t$${lookalikes}$t$ $f$;
  select lo_from_bytea(7, 'large'); grant select on notes to "Old Reader";
  alter default privileges grant select on tables to "Old Reader";`;

describe.each([18, 16])("a dump from another server, in PostgreSQL %d", (version) => {
  const db = new PostgresMembers();
  let image: string;
  const declare = (extensions: string[]) =>
    db.keep(keeperOf(image, "shop", { password, extensions }));
  const asOwner = (statement: string) => db.login("shop", password, "shop", statement);
  const load = (input: string) => db.type(`${input} > shop.dump && ${documented("load.sh")}`);
  const dumps = {
    plain: "",
    custom: "--format=custom",
    tar: "--format=tar",
    inserts: "--inserts --clean --if-exists",
    create: "--create",
  };

  beforeAll(async () => {
    image = await ensurePostgresImage(() => undefined);
    await db.up();
    await db.start(0, definitionOf({ image, members: 1, version }));
    await db.ready(0);
    await db.sql(0, "create database source");
    await db.exec(0, "psql", "source", "-c", foreign);
    for (const [file, options] of Object.entries(dumps))
      await db.type(`covey exec db pg_dump ${options} source > ${file}`);
    await db.sql(0, "drop database source", 'drop role app, "Old Reader"');
  });
  beforeEach(() => declare(["pg_trgm"]));
  afterEach(async () => {
    await db.stopKeepers();
    await db.sql(0, "drop database shop with (force)");
  });
  afterAll(() => db.down());

  it.each(["plain", "custom", "tar", "inserts"])("loads from the file '%s'", async (file) => {
    expect(await load(`cat ${file}`)).toMatchObject({ code: 0, stderr: "" });
    const same = `select "it's" = '${lookalikes}', words() = "it's", lo_get(7) = 'large' from notes`;
    expect(await asOwner(same)).toBe("t|t|t");
    expect(await asOwner("insert into notes default values returning id")).toBe("2");
    await asOwner("alter table notes add more int; alter extension citext update");
    await asOwner("drop function words; create table addons.more ()");
    const extensions = "select string_agg(extname, ' ' order by extname) from pg_extension";
    expect(await asOwner(extensions)).toBe("citext dblink pg_trgm plpgsql");
    expect(await db.problemOfKeeper()).toBe("none");
  });

  it.each([
    ["sed '/Type: CONSTRAINT/,$d' plain", "the dump lacks its end"],
    ["sed '/^COPY/q' plain", "the dump lacks its end"],
    ["head -c -20 custom", "the dump lacks its end"],
    ["sed 's/ dblink / absent /' plain", '"absent" is not available'],
    ["cat create", "without --create"],
    ["covey exec db pg_dumpall", "the dump creates databases itself"],
    ["gzip < plain", "unpack it"],
    ["true", "the option -i"],
  ])("leaves nothing behind after `%s`", async (input, reason) => {
    const { code, stderr } = await load(input);
    expect([code, stderr]).toEqual([1, expect.stringContaining(reason)]);
    expect(await asOwner("select to_regclass('notes'), to_regnamespace('addons')")).toBe("|");
    expect(await load("cat plain")).toMatchObject({ code: 0 });
  });

  it("loads a row that is larger than the memory of the database's service", async () => {
    await asOwner("create table big as select repeat('x', 64 << 20) as text");
    expect(await db.type("covey exec db pg_dump -Fc shop > big")).toMatchObject({ code: 0 });
    await asOwner("drop table big");
    expect(await load("cat big")).toMatchObject({ code: 0 });
    expect(await asOwner("select length(text) >> 20 from big")).toBe("64");
  });

  it("loads more large objects than a transaction can lock", async () => {
    const objects = `seq -f "SELECT pg_catalog.lo_create('%.0f');" 100001 160000`;
    expect(await load(`{ head -n 3 plain; ${objects}; cat plain; }`)).toMatchObject({ code: 0 });
    const owned = "select count(*) from pg_largeobject_metadata where lomowner = 'shop'::regrole";
    expect(await asOwner(owned)).toBe("60001");
  });

  // Only PostgreSQL 18 of this image has pgvector.
  if (version === 18)
    it.each([[["vector"]], [[]]])("brings pgvector's index to extensions: %j", async (declared) => {
      const nearest = "select id from items order by place <-> '[41.9, 0]' limit 1";
      await declare(["vector"]);
      await asOwner(`create table items (id int, place vector(2));
        insert into items select id, array[id, 0] from generate_series(1, 2000) id;
        create index near on items using hnsw (place vector_l2_ops)`);
      await db.type("covey exec db pg_dump -Fc shop > vectors");
      await db.stopKeepers();
      await db.sql(0, "drop database shop with (force)");
      await declare(declared);
      expect(await load("cat vectors")).toMatchObject({ code: 0 });
      expect(await asOwner(`explain ${nearest}`)).toContain("Index Scan using near");
      expect(await asOwner(`reindex index near; ${nearest}`)).toBe("42");
    });
});
