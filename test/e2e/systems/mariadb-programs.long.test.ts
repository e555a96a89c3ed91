/** MariaDB's programs in plain containers: logins, the separation of apps, dumps, and a drill's check. */
import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { attempt, type CommandResult, run } from "../../../scripts/command";
import { ensureMariaDbImage } from "../../../scripts/images/mariadb-image";
import { ensureWordPressImage } from "../../../scripts/images/wordpress-image";
import { waitToPass } from "../../../scripts/wait";
import { Containers } from "../renames/containers";

jest.setTimeout(600_000);

const site = new Containers("10.207.108");
const patience = { deadlineMs: 90_000, everyMs: 500 };
const [member, blog, shop] = ["db--0", "db-database-my-blog--0", "db-database-shop--0"];
const odd = '#a it\'s "a" pass\\word: ü';
const images = { mariadb: "", php: "" };
const fixture = (name: string): string => readFileSync(join(__dirname, "mariadb", name), "utf8");
const textOf = ({ stdout, stderr }: CommandResult): string => (stdout + stderr).trim();

function declare({ password = odd, root = "super", settings = {} } = {}): void {
  site.declare((cluster) => {
    const db = cluster.addMariaDb("db", { image: images.mariadb, password: root, settings });
    db.addDatabase("my_blog", { password });
    db.addDatabase("shop", { password: "shop's" });
  });
}

async function start(task: string, host: number, ...former: string[]): Promise<void> {
  const mounts = former.map((value, index) => {
    const file = join(site.folder, `former-${task}-${index}`);
    writeFileSync(file, value);
    return `--volume=${file}:/run/secrets/password.former-0${index + 1}`;
  });
  site.place(task, host);
  await site.start([task], ["--read-only", ...mounts]);
}

async function sql(statements: string): Promise<string> {
  const result = await site.exec(member, ["mariadb", "--skip-column-names"], statements);
  if (result.code !== 0) throw new Error(result.stderr);
  return result.stdout.trim();
}

/** Over the network, by MariaDB's client, which also verifies the server by the password. */
async function as(user: string, password: string, statements = "SELECT 'in'"): Promise<string> {
  const client = ["mariadb", "--no-defaults", "-N", "--host=db.service.consul", `--user=${user}`];
  return textOf(
    await site.exec(member, [...client, password ? `-p${password}` : "--skip-ssl"], statements),
  );
}

async function byPhp(user: string, password: string): Promise<string> {
  const php = ["run", "--rm", "-i", "--network=host", images.php, "php", "--"];
  const input = Buffer.from(fixture("login.php"));
  return textOf(await attempt("docker", [...php, site.addressOf(2), user, password], { input }));
}

const load = (dump: string | Buffer) => site.exec(shop, ["sh", "/program/load.sh"], dump);
const problemOf = async (task: string) => {
  const result = await site.exec(task, ["sh", "/program/check.sh"]);
  return `${result.code} ${textOf(result)}`.trim();
};

beforeAll(async () => {
  images.mariadb = await ensureMariaDbImage(() => undefined);
  images.php = await ensureWordPressImage(() => undefined);
  await site.up();
  declare();
  await site.watched(async () => {
    await start(member, 2);
    await Promise.all([start(blog, 3), start(shop, 4)]);
  })();
}, 1_800_000);
afterAll(() => site.down());

it("founds durable data in UTF-8, with time zones, and with no login that lacks a password", async () => {
  const facts = `SELECT @@innodb_flush_log_at_trx_commit, @@innodb_doublewrite, @@character_set_server,
    CONVERT_TZ('2027-01-01 12:00', 'UTC', 'US/Eastern')`;
  expect(await as("root", "super", facts)).toBe("1\tON\tutf8mb4\t2027-01-01 07:00:00");
  for (const user of ["root", "mysql", "nobody"]) expect(await as(user, "")).toContain("denied");
  expect([await problemOf(blog), await problemOf(shop)]).toEqual(["0", "0"]);
});

it("lets an owner into its own database only, also where '_' could stand for any character", async () => {
  await sql("CREATE DATABASE myxblog");
  const own = "CREATE TABLE my_blog.posts (id INT); SHOW DATABASES";
  expect(await as("my_blog", odd, own)).toBe("information_schema\nmy_blog");
  for (const other of ["USE shop", "USE myxblog", "CREATE DATABASE myyblog", "CREATE USER more"])
    expect(await as("my_blog", odd, other)).toContain("denied");
});

describe("a dump", () => {
  let dump: Buffer;

  beforeAll(async () => {
    await sql(fixture("source.sql"));
    const options = "--databases former --routines --events --result-file=/tmp/dump";
    dump = Buffer.from(
      await site.shell(member, `mariadb-dump ${options}; base64 /tmp/dump`),
      "base64",
    );
    await sql("DROP DATABASE former");
  });

  it.each<[string, () => string | Buffer, string]>([
    ["lacks its end", () => dump.subarray(0, dump.indexOf("UNLOCK TABLES")), "a part is missing"],
    ["has an error", () => "CREATE TABLE a (id INT);\nWRONG;\n", "ERROR 1064"],
    [
      "has two databases",
      () => Buffer.concat([dump, Buffer.from("USE `b`;\n")]),
      "each one by itself",
    ],
    ["writes to another database", () => "DROP TABLE my_blog.posts;\n", "denied"],
    ["is packed", () => gzipSync(dump), "unpack it"],
    ["is empty", () => "", "the option -i"],
  ])("that %s leaves the database empty", async (_, input, reason) => {
    const { code, stderr } = await load(input());
    expect([code, stderr]).toEqual([1, expect.stringContaining(reason)]);
    expect(await sql("SHOW TABLES IN shop")).toBe("");
  });

  it("in MySQL's form, saved on Windows, loads without its state of replication", async () => {
    const lines = [
      "\uFEFF-- MySQL dump 10.13",
      "SET @@SESSION.SQL_LOG_BIN= 0;",
      "SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-10,",
      "b:1-3';",
      "CREATE TABLE a (b TEXT) COLLATE=utf8mb4_0900_ai_ci;",
      "-- Dump completed on 2027-01-01",
    ];
    expect(textOf(await load(`${lines.join("\r\n")}\r\n`))).toContain("the dump is loaded");
    await sql("DROP TABLE shop.a");
  });

  it("of another name and owner arrives byte for byte, and its objects work for the app", async () => {
    expect(textOf(await load(dump))).toBe("covey: the dump is loaded, and belongs to 'shop'");
    const use = `USE shop; UPDATE posts SET id = 2;
      SELECT HEX(body), HEX(image), edits, twice(edits), (SELECT id FROM titles) FROM posts;
      SELECT definer FROM information_schema.events`;
    const body = Buffer.from("ü 🐦\nUSE `other`;\nCREATE DEFINER=`root`@`localhost` VIEW");
    expect(await as("shop", "shop's", use)).toBe(
      `${body.toString("hex").toUpperCase()}\t000D0AFF5C27\t1\t2\t2\nshop@%`,
    );
  });

  it("does not replace tables, until the user has followed the advice", async () => {
    const { stderr } = await load(dump);
    expect(await sql("SELECT id FROM shop.posts")).toBe("2");
    await site.shell(member, /covey exec db (.*)/.exec(stderr)?.[1] ?? "false");
    expect((await load(dump)).code).toBe(0);
  });
});

it("reports tables in MyISAM and a dropped database, which a restart of its service sets up", async () => {
  await sql("CREATE TABLE my_blog.old (id INT) ENGINE=MyISAM");
  expect(await problemOf(blog)).toMatch(/^1 .* MyISAM.* \(old\): run 'ALTER TABLE/);
  await sql("DROP DATABASE my_blog");
  expect(await problemOf(blog)).toMatch(/^2 database 'my_blog' was dropped/);
  await site.stop([blog]);
  await start(blog, 3);
  expect(await problemOf(blog)).toBe("0");
});

it("takes a former password beside the new one, until a later keeper lacks it", async () => {
  declare({ password: "new" });
  const next = "db-database-my-blog--1";
  await start(next, 5, odd);
  for (const password of ["new", odd]) {
    expect(await as("my_blog", password)).toBe("in");
    expect(await byPhp("my_blog", password)).toBe("my_blog@%");
  }
  await site.stop([blog]);
  await start(blog, 3);
  expect([await as("my_blog", "new"), await as("my_blog", odd)]).toEqual([
    "in",
    expect.stringContaining("denied"),
  ]);
  await site.stop([next]);
});

it("sets all passwords again at a start, whatever the data has", async () => {
  await sql("SET PASSWORD FOR my_blog = PASSWORD('restored'); DROP USER shop");
  await site.stop([member]);
  declare({ password: "new", root: "second", settings: { max_connections: 77 } });
  await start(member, 2, "super");
  expect(await as("root", "second", "SELECT @@max_connections")).toBe("77");
  await waitToPass("the keepers", patience, async () => {
    expect([await as("my_blog", "new"), await as("shop", "shop's")]).toEqual(["in", "in"]);
  });
});

describe("a drill's check", () => {
  const copy = join(site.folder, "copy");
  const fileOf = (name: string): string => join(copy, "mariadb", name);

  function check(...command: string[]): Promise<string> {
    const words = ["sh", "/program/check-copy.sh", ...command];
    return site.runAs(member, [`--volume=${copy}:/data`], words).then((result) => {
      return `${result.code} ${textOf(result)}`;
    });
  }

  beforeAll(async () => {
    await sql(`CREATE TABLE shop.wide (id INT PRIMARY KEY, text CHAR(200)); USE shop;
      INSERT INTO wide SELECT seq, MD5(seq) FROM seq_1_to_5000`);
    await site.stop([blog, shop, member]);
  });
  beforeEach(async () => {
    await run("rm", ["-rf", copy]);
    await run("cp", ["-a", join(site.folder, "db@2"), copy]);
  });

  it("passes for sound data, and runs a user's query", async () => {
    expect(await check()).toMatch(/^0 [^]*\| shop +\| +3 \|/);
    const query = ["mariadb", "-Ne", "SELECT COUNT(*) FROM shop.wide"];
    expect(await check(...query)).toMatch(/^0 5000/);
    expect(await check("mariadb", "-e", "SELECT 1 FROM shop.missing")).toMatch(/^1 /);
  });

  const scrub = (statement: string) =>
    site.runAs(
      member,
      [`--volume=${copy}:/data`],
      ["sh", "/program/scrub-copy.sh", "mariadb", "-e", statement],
    );

  it("is followed in a refresh by new files, without former values and the original's users", async () => {
    // The MD5 of "4321".
    const traces = async () =>
      (await attempt("grep", ["-rl", "d93591bdf7860e1e4ee2fca799911215", copy])).stdout;
    const objects = `SELECT (SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = 'shop'),
      (SELECT COUNT(*) FROM information_schema.routines WHERE routine_schema = 'shop'),
      (SELECT COUNT(*) FROM information_schema.triggers WHERE trigger_schema = 'shop'),
      (SELECT COUNT(*) FROM information_schema.events), (SELECT HEX(image) FROM shop.posts)`;
    const rowOf = async (query: string) =>
      /^0 (.*)/.exec(await check("mariadb", "-Ne", query))?.[1];
    const before = await rowOf(objects);
    expect(await traces()).not.toBe("");
    expect(await scrub("WRONG")).toMatchObject({ code: 1 });
    expect(await scrub("UPDATE shop.wide SET text = id")).toMatchObject({ code: 0 });
    expect([await traces(), await rowOf(objects)]).toEqual(["", before]);
    expect(await rowOf("SELECT COUNT(*), MAX(text + 0) FROM shop.wide")).toBe("5000\t5000");
    expect(await rowOf("SELECT COUNT(*) FROM mysql.user WHERE host = '%'")).toBe("0");
  });

  it("is followed in a refresh by all that a dump finds hard, except for broken views", async () => {
    const hard = `USE shop; CREATE TABLE odd (kept INT, gone INT, big LONGBLOB);
      INSERT INTO odd VALUES (1, 2, REPEAT(x'ff', 34 * 1024 * 1024));
      CREATE DEFINER = shop FUNCTION doubled(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
      CREATE DEFINER = shop VIEW calls AS SELECT doubled(kept) FROM odd;
      CREATE DEFINER = nobody VIEW orphan AS SELECT kept FROM odd;
      CREATE VIEW \`bro\`\`ken\` AS SELECT gone FROM odd; ALTER TABLE odd DROP gone`;
    expect(await check("mariadb", "-e", hard)).toMatch(/^0 /);
    const result = await scrub("UPDATE shop.odd SET kept = 3");
    expect(`${result.code} ${textOf(result)}`).toMatch(
      /^0 [^]*the view `shop`\.`bro``ken` is broken/,
    );
    const left = `SELECT kept, LENGTH(big), (SELECT GROUP_CONCAT(table_name ORDER BY 1)
      FROM information_schema.views WHERE view_definition LIKE '%odd%' AND table_schema = 'shop') FROM shop.odd`;
    expect(await check("mariadb", "-Ne", left)).toMatch(/^0 3\t35651584\tcalls\n/);
  });

  it("fails for a damaged page", async () => {
    const file = openSync(fileOf("shop/wide.ibd"), "r+");
    writeSync(file, "damage", 20 * 16_384 + 500);
    closeSync(file);
    expect(await check()).toMatch(/^1 [^]*shop\.wide[^]*damaged tables/);
  });

  it("fails for a copy without data, and for data of another series", async () => {
    writeFileSync(fileOf("covey-series"), "10.11\n");
    expect(await check()).toMatch(
      /^1 covey: the data is of MariaDB 10\.11, but the image has 11\.8/,
    );
    await run("rm", ["-rf", fileOf("")]);
    expect(await check()).toBe("1 covey: the backup has no data of MariaDB");
  });
});
