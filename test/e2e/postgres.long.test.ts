/** PostgreSQL on five hosts: an update, a drain, and 20 deaths of the primary's host lose no confirmed row. */
import { spawn } from "node:child_process";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Duration, type PostgresProps, Size } from "@covey/constructs";
import { attempt, run } from "../../scripts/command";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { consulVoters } from "../../scripts/lab/consul-voters";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(400_000);

const rounds = Number(process.env["COVEY_ROUNDS"] ?? 20);
// Each round leaves an old copy on the killed host, and the restore needs room beside them.
const place = new LabCluster({ diskMib: 16_384 });
const { lab } = place;
const confirmed: string[] = [];
let image: string;
let restic: string;
let client = "";
let password = 'it\'s "a" pass\\word: ü';

function deploy(more: PostgresProps = {}) {
  return place.deploy((cluster) => {
    cluster.addPostgres("orders", {
      members: 3,
      image: place.image(image),
      size: Size.mebibytes(600),
      form: "directory",
      password,
      readOnlyRoot: true,
      replaceAfter: Duration.seconds(5),
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
      ...more,
    });
  });
}

function addressesOf(name: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: 500, tries: 1 });
  resolver.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return resolver.resolve4(`orders--${name}.service.consul`);
}

/** The arguments of `docker` that run psql on whoever has the name. */
async function psql(name: string): Promise<string[]> {
  const [host] = await addressesOf(name);
  const target = `host=${host} user=postgres connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1`;
  return [
    "exec",
    "-i",
    "-e",
    "PGPASSWORD",
    client,
    "psql",
    "-qAt",
    "-v",
    "ON_ERROR_STOP=1",
    target,
  ];
}

const asking = (text: string) => ({
  input: Buffer.from(text),
  env: { ...process.env, PGPASSWORD: password },
});
const sql = async (name: string, text: string) =>
  (await run("docker", await psql(name), asking(text))).trim();
const patience = { deadlineMs: 180_000, everyMs: 500 };

/** Commits row after row until the connection breaks. psql prints an id when its commit is confirmed. */
async function write(
  rows: number,
  onOutput: () => void = () => undefined,
): Promise<number | undefined> {
  const insert = "insert into rows values (gen_random_uuid()) returning id;\n";
  const { stdout } = await attempt("docker", await psql("primary"), {
    ...asking(insert.repeat(rows)),
    onOutput,
  });
  const ids = stdout.split("\n").filter((id) => id.length === 36);
  confirmed.push(...ids);
  return ids.length || undefined;
}

/** Commits through the primary's name in DNS during `work`, and returns the servers that confirmed, in turn. */
async function writeDuring(what: string, work: () => Promise<unknown>): Promise<string[]> {
  const env = ["PGHOST=orders--primary.service.consul", "PGUSER=postgres", "PGPASSWORD"];
  const writer = spawn(
    "docker",
    ["exec", "-i", ...env.flatMap((one) => ["-e", one]), client, "python3", "/writer.py"],
    { env: asking("").env, stdio: ["pipe", "pipe", "inherit"] },
  );
  const ended = once(writer, "close");
  const commits: { server: string; atS: number }[] = [];
  createInterface(writer.stdout).on("line", (line) => {
    const [id = "", server = "", time] = line.split(" ");
    confirmed.push(id);
    commits.push({ server, atS: Number(time) });
  });
  const another = (count = commits.length) => waitFor("a commit", patience, () => commits[count]);
  try {
    await another();
    await work();
    await another();
  } finally {
    writer.stdin.end();
    await ended;
  }
  const gaps = commits.map(({ atS }, index) => atS - (commits[index - 1]?.atS ?? atS));
  const pauses = gaps.filter((gapS) => gapS > 0.25);
  const [longest, summed] = [
    gaps.reduce((a, b) => Math.max(a, b)),
    pauses.reduce((a, b) => a + b, 0),
  ];
  process.stderr.write(
    `postgres: ${what}: ${commits.length} commits, longest pause ${longest.toFixed(2)} s, ${pauses.length} pauses over 0.25 s with ${summed.toFixed(2)} s in all\n`,
  );
  return commits.map(({ server }) => server).filter((one, index, all) => one !== all[index - 1]);
}

async function primaryHost() {
  const [address] = await addressesOf("primary");
  return lab.host(lab.hosts.find((one) => one.address === address)?.name ?? "");
}

async function expectAllRows(name: string): Promise<true> {
  const found = new Set((await sql(name, "select id from rows")).split("\n"));
  expect(confirmed.filter((id) => !found.has(id))).toEqual([]);
  return true;
}

async function whole(): Promise<void> {
  const replicas =
    "select string_agg(sync_state, ' ' order by sync_state) from pg_stat_replication where state = 'streaming'";
  await waitFor(
    "two replicas",
    patience,
    async () => (await sql("primary", replicas)) === "async sync",
  );
  for (const member of ["0", "1", "2", "replica"])
    await waitFor(`all rows at ${member}`, patience, () => expectAllRows(member));
}

async function patronictl(...words: string[]): Promise<string> {
  const [task] = await place.covey.json("tasks", "orders");
  return place.covey("exec", task?.id ?? "", "patronictl", "-c", "/dev/shm/patroni.yml", ...words);
}

beforeAll(async () => {
  image = await ensurePostgresImage(() => undefined);
  restic = await ensureResticImage(() => undefined);
  await place.up(5, [image, restic]);
  const options = [
    ...["--network", "host", "--dns", lab.host("h1").address],
    ...["--volume", `${join(__dirname, "postgres-writer.py")}:/writer.py:ro`],
  ];
  client = (await run("docker", ["run", "-d", ...options, image, "sleep", "infinity"])).trim();
});
afterAll(async () => {
  await attempt("docker", ["rm", "--force", client]);
  await place.down();
});

it("is deployed by one line, with a warning that it has no backup", async () => {
  const applied = await deploy();
  expectDone(applied);
  expect(applied.text).toContain("Database 'orders' has no backup");
  expectDone(await place.project.plan());
  await sql("primary", "create table rows (id uuid primary key)");
  await whole();
});

it("updates the primary last, after one switchover", async () => {
  const { address } = await primaryHost();
  const servers = await writeDuring("an update", async () =>
    expectDone(await deploy({ parameters: { work_mem: "6MB" } })),
  );
  expect(servers).toEqual([address, (await primaryHost()).address]);
  await whole();
  const started =
    "select extract(epoch from pg_postmaster_start_time()), inet_server_addr(), current_setting('work_mem')";
  const starts = (await Promise.all(["0", "1", "2"].map((member) => sql(member, started)))).sort();
  expect(starts.filter((one) => one.endsWith("|6MB"))).toHaveLength(3);
  expect(starts.at(-1)).toContain(`|${address}|`);
});

it("switches over before a drain stops the primary", async () => {
  const host = await primaryHost();
  const servers = await writeDuring("a drain", async () => {
    await place.covey("drain", host.name, "--deadline", "150");
    await waitFor(
      "the member's end",
      patience,
      async () => (await host.shell("docker ps -qf name=covey-orders")) === "",
    );
  });
  expect(servers).toEqual([host.address, (await primaryHost()).address]);
  await expectAllRows("primary");
  await place.covey("undrain", host.name);
  await whole();
});

it.each(Array.from({ length: rounds }, (_, index) => index + 1))(
  "survives the death of the primary's host, round %d",
  async () => {
    const host = await primaryHost();
    let writing: Promise<unknown> | undefined;
    await new Promise<void>((flows) => {
      writing = write(20_000, flows);
    });
    const killedMs = performance.now();
    await host.kill();
    await writing;
    await waitFor("a confirmed row", patience, () => write(1));
    const awayS = (performance.now() - killedMs) / 1000;
    await expectAllRows("primary");
    await whole();
    process.stderr.write(
      `postgres: ${host.name} killed, writes after ${awayS.toFixed(1)} s, ${confirmed.length} rows\n`,
    );
    await lab.boot(host.name);
    await waitFor("Consul's three voters", patience, async () => {
      const voters = ["h1", "h2", "h3"].map((name) => consulVoters(lab.host(name)));
      return (await Promise.all(voters)).every((count) => count === 3);
    });
    await waitFor("an empty plan", patience, async () => (await place.project.plan()).code === 0);
  },
);

it("takes other settings and another password, one member at a time", async () => {
  password = "another";
  const applied = await deploy({ parameters: { work_mem: "7MB", max_connections: "200" } });
  expectDone(applied);
  expect(applied.text).toContain("one by one");
  await whole();
  expect(await sql("primary", "show work_mem; show max_connections")).toBe("7MB\n200");
});

it("hands the primary to the member that stays, and grows again", async () => {
  await waitFor("a primary other than member 0", patience, async () => {
    if ((await sql("0", "select pg_is_in_recovery()")) === "t") return true;
    await patronictl("switchover", "--force", "--leader", "member0");
    return undefined;
  });
  expectDone(await deploy({ members: 1 }));
  await waitFor("a confirmed row", patience, () => write(1));
  await expectAllRows("0");
  expectDone(await deploy());
  await whole();
});

it("goes back to its backup by one command", async () => {
  expectDone(await deploy({ backup: place.repository(restic) }));
  await write(10);
  await place.covey("run", "backup-orders");
  await sql("primary", "drop table rows");
  await place.covey("volumes", "restore", "orders", "--backup", "latest");
  await whole();
});

it("starts anew from its backup by one prop", async () => {
  expectDone(await place.deploy(() => undefined));
  expectDone(await deploy({ restoreFrom: place.repository(restic) }));
  await whole();
  expect(await patronictl("show-config")).toContain("strict: true");
});

it("leaves nothing behind", async () => {
  expectDone(await place.project.destroy());
  for (const host of lab.hosts) expect(await host.shell("ls /var/lib/covey")).toBe("");
});
