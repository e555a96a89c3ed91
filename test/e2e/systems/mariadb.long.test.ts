/**
 * MariaDB on defaults, in the image that a node builds, under Debian's WordPress and a client that notes
 * each commit. It loads a dump, loses its power, is restored, changes its passwords, and loses its host.
 */
import { loadavg } from "node:os";
import { join } from "node:path";
import { type Cluster, Constraint, File } from "@covey/constructs";
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { ensureMariaDbBase } from "../../../scripts/images/mariadb-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { ensureWordPressImage } from "../../../scripts/images/wordpress-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { containersOf } from "../lab-containers";
import { standInForImages } from "../stand-in-images";
import { expectDone } from "../terraform-project";

jest.setTimeout(1_200_000);

/** The clients and the backups are on h3, which stays up. */
const place = new LabCluster({
  diskMib: 16_384,
  attributes: (host) => ({ place: host === "h3" ? "apps" : "data" }),
});
const { lab, covey, project } = place;
project.deadlineMs = 1_000_000;
const explain = () => place.evidence(["logs db --tail 40", "logs db-database-blog --tail 10"]);
const patience = { deadlineMs: 300_000, everyMs: 2000, explain };
const title = "Grüße 🐦";
let wordpress = "";

interface Edits {
  readonly password?: string;
  readonly hasStaging?: boolean;
}

function declare(cluster: Cluster, { password = "the first", hasStaging }: Edits): void {
  const on = (where: string) => ({ constraints: [Constraint.like("place", where)] });
  const db = cluster.addMariaDb("db", { size: "1GiB", ...on("data") });
  const blog = db.addDatabase("blog", { password });
  db.addDatabase("copy");
  const uses = blog.variables("WORDPRESS_DB");
  cluster.addService("blog", { image: place.image(wordpress), port: 80, uses, ...on("apps") });
  cluster.addService("writer", {
    image: db.service.runningImage,
    container: { entrypoint: ["sh", "/writer.sh"], init: true },
    files: { "/writer.sh": File.program(join(__dirname, "mariadb/writer.sh")) },
    uses: { ...blog.variables("DB"), DB_HOST: blog.parts.host, DB_PORT: blog.parts.port },
    ...on("apps"),
  });
  if (!hasStaging) return;
  const restored = { isolated: true, restoreFrom: { volume: "db" }, backup: false } as const;
  const own = { size: "1GiB", image: db.service.runningImage, readOnlyRoot: true } as const;
  cluster
    .scope("staging")
    .addMariaDb("db", { ...own, ...restored, ...on("apps") })
    .addDatabase("blog");
}

async function deploy(edits: Edits = {}): Promise<void> {
  const outcome = await place.deploy((cluster) => declare(cluster, edits));
  if (outcome.code !== 0) process.stderr.write(await explain());
  expectDone(outcome);
}

const sql = async (statement: string, service = "db") =>
  (await covey("exec", service, "mariadb", "-Ne", statement)).trim();
const member = async () => (await covey.json("volumes why", "db")).members[0];
const note = (line: string) =>
  process.stderr.write(`mariadb: ${line}, at a load of ${loadavg()[0]?.toFixed(1)}\n`);

/** The output of all the writer's containers, also of those that have ended. */
async function writerLines(): Promise<string[]> {
  const script = "docker ps -aq -f name=writer | xargs -r -n 1 docker logs 2>/dev/null";
  return (await lab.host("h3").shell(script)).split("\n");
}

async function confirmed(): Promise<{ row: string; atMs: number }[]> {
  const all = (await writerLines()).map((line) => line.split(" "));
  return all
    .filter(([word]) => word === "confirmed")
    .map(([, row = "", time]) => ({ row, atMs: Number(time) }));
}

/** Resolves to the time of the first commit that has begun after this moment. */
function writesGoOn(sinceMs = Date.now()): Promise<number> {
  return waitFor("a commit", patience, async () => {
    return (await confirmed()).find(({ row }) => Number(row) / 1e6 > sinceMs)?.atMs;
  });
}

/** Expects each row that was confirmed between these times. */
async function expectRows(fromMs: number, untilMs: number): Promise<void> {
  const wanted = (await confirmed()).filter(({ atMs }) => atMs >= fromMs && atMs < untilMs);
  const rows = new Set((await sql("SELECT id FROM blog.ledger")).split("\n"));
  expect(wanted.length).toBeGreaterThan(0);
  expect(wanted.filter(({ row }) => !rows.has(row))).toEqual([]);
}

async function page(path: string, form?: Record<string, string>): Promise<string> {
  const [{ host, port } = { host: lab.host("h3") }] = await containersOf(lab, "blog.");
  const answer = await fetch(`http://${host.address}:${port}${path}`, {
    ...(form && { method: "POST", body: new URLSearchParams(form) }),
    redirect: "manual",
    signal: AbortSignal.timeout(120_000),
  });
  return answer.text();
}

/** The front page redirects to the port of the founding, which a new instance does not have. */
const siteAnswers = () =>
  waitToPass("WordPress", patience, async () => {
    expect(JSON.parse(await page("/index.php?rest_route=/"))).toMatchObject({ name: title });
  });

beforeAll(async () => {
  const quiet = () => undefined;
  wordpress = await ensureWordPressImage(quiet);
  const [base, restic] = [await ensureMariaDbBase(quiet), await ensureResticImage(quiet)];
  await place.up(3, [wordpress, restic]);
  await standInForImages(lab, { [defaultImageTable.mariadb.image]: base }, project.dir);
  place.options = { ...place.options, backup: place.repository(restic, "h3") };
}, 1_800_000);
afterAll(() => place.down());

it("serves WordPress, and the second plan is empty", async () => {
  await deploy();
  expectDone(await project.plan());
  const admin = { user_name: "admin", admin_email: "admin@example.test", pw_weak: "1" };
  const passwords = { admin_password: "secret", admin_password2: "secret" };
  await page("/wp-admin/install.php?step=2", { weblog_title: title, ...admin, ...passwords });
  expect(await page("/")).toContain("Hello world!");
  await siteAnswers();
});

it("loads WordPress's dump into another database", async () => {
  const input = Buffer.from(
    await covey("exec", "db", "mariadb-dump", "--single-transaction", "blog"),
  );
  await covey.with({ input })("exec", "-i", "db-database-copy", "sh", "/program/load.sh");
  const name = "SELECT option_value FROM copy.wp_options WHERE option_name = 'blogname'";
  expect(await sql(name)).toBe(title);
});

it("has each commit after a power cut of its host", async () => {
  const { node = "" } = (await member()) ?? {};
  await writesGoOn();
  await lab.host(node).kill();
  const deadMs = Date.now();
  await lab.boot(node);
  note(`writes went on ${((await writesGoOn(deadMs)) - deadMs) / 1000} s after a power cut`);
  await expectRows(0, Infinity);
  await siteAnswers();
});

it("passes a drill, and goes back to a backup that was taken under writes", async () => {
  const beforeMs = Date.now();
  await covey("run", "backup-db");
  await covey("volumes", "drill", "db");
  expect(await covey("logs", "restore-db")).toMatch(/\| blog +\| +13 \|/);
  await sql("DROP DATABASE blog");
  await covey("volumes", "restore", "db", "--backup", "latest");
  await writesGoOn();
  await expectRows(0, beforeMs);
  await siteAnswers();
});

it("changes a password without a refused login, and starts an isolated copy in a scope", async () => {
  const refusals = async () => (await writerLines()).filter((line) => line.includes("ERROR 1045"));
  const before = await refusals();
  await deploy({ password: "#the 'second' \\ ü", hasStaging: true });
  await waitFor("the former password to end", patience, async () => {
    const user = await sql("SHOW CREATE USER blog");
    return !user.includes(" OR ");
  });
  await writesGoOn();
  expect(await refusals()).toEqual(before);
  await siteAnswers();
  expect(await sql("SELECT COUNT(*) FROM blog.wp_users", "staging-db")).toBe("1");
});

it("goes on with its standby copy, and loses no more than what-if has said", async () => {
  const sinceMs = Date.now();
  await writesGoOn(sinceMs);
  const writtenMs = Date.now();
  const { node = "", standby } = await waitFor("a current copy", patience, async () => {
    const now = await member();
    return (now?.standby?.copy?.atMs ?? 0) > writtenMs && now;
  });
  note(`the standby copy's interval is ${(standby?.everyMs ?? NaN) / 1000} s`);
  const askedMs = Date.now();
  const { scenarios } = await covey.json("what-if", node);
  const effect = scenarios[0]?.effects.find(({ kind, name }) => kind === "volume" && name === "db");
  expect(effect).toMatchObject({ recovery: `covey forget ${node}` });
  const ageMs = effect?.loss?.kind === "since-standby" ? effect.loss.ageMs : NaN;
  await lab.host(node).kill();
  await waitFor("the node's loss", patience, async () => (await member())?.state === "unreachable");
  const forgottenMs = Date.now();
  expect(await covey("forget", node)).toContain("volume 'db' goes on with its standby copy");
  note(
    `writes went on ${((await writesGoOn(forgottenMs)) - forgottenMs) / 1000} s after the takeover`,
  );
  await expectRows(sinceMs, Math.max(writtenMs, askedMs - (ageMs ?? NaN)));
  await siteAnswers();
});
