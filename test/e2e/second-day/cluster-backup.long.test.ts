/**
 * The cluster's backups on its voters, in a repository and in a file, and their restores: into the
 * living cluster, into an emptied store, and into a new cluster. The cases build on each other.
 */
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { Duration, Health, Image, Schedule, Size } from "@covey/constructs";
import type * as views from "../../../agent/src/contract/index";
import { describeWith } from "../../../agent/test/needs";
import { attempt, run } from "../../../scripts/command";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { demoImage } from "../../../scripts/paths";
import { waitToPass } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { ask } from "../traffic";

jest.setTimeout(600_000);

const backups = "/var/lib/covey/lab/*/backups";
const never = Schedule.cron("0 0 29 2 *");

describeWith("a lab", missingForLab, "the cluster's backup", () => {
  const cluster = new LabCluster();
  const { lab, project } = cluster;
  const folder = join(project.dir, "saved");
  const images = { restic: "", postgres: "" };
  let first = "";

  const repository = () => ({
    ...cluster.repository(images.restic),
    every: never,
    keep: 2,
    memory: Size.mebibytes(256),
  });
  const program: Program = (c) => {
    const image = Image.build(folder);
    const migrate = c.addJob("migrate", { image, command: ["true"] });
    c.addService("web", {
      image,
      port: 80,
      health: Health.http("/"),
      beforeUpdate: migrate,
      consulToken: true,
    });
    c.addJob("tick", {
      image,
      command: ["true"],
      schedule: Schedule.every(Duration.minutes(1)),
      missed: "all",
    });
    c.addPostgres("db", {
      image: cluster.image(images.postgres),
      size: Size.mebibytes(900),
      memory: Size.mebibytes(512),
      form: "directory",
      members: 2,
      backup: repository(),
    });
  };

  const covey = cluster.covey.with({
    env: { COVEY_BACKUP_PASSWORD: "sesame" },
    text: ({ stdout }) => stdout.replace(/ +/g, " "),
  });
  const { json } = covey.with({ flags: ["--wait", "60"] });
  const patience = { deadlineMs: 150_000, everyMs: 2000 };
  const running = async (service: string): Promise<views.TaskView[]> =>
    (await json("tasks", service)).filter(({ state }) => state === "TASK_RUNNING");
  const runs = async (job: string): Promise<string[]> =>
    (await json("runs", job)).map(({ id }) => id);
  const causes = async (): Promise<string[]> =>
    (await json("problems")).map(({ name, cause }) => `${name} ${cause}`);
  /** The answers of the members that took the statement. */
  const sql = async (statement: string): Promise<string[]> => {
    const all = await Promise.all(
      (await running("db")).map(({ id }) => covey.tries("exec", id, "psql", "-Atc", statement)),
    );
    return all.filter(({ code }) => code === 0).map(({ stdout }) => stdout.trim());
  };
  const serves = (rows: string): Promise<unknown> =>
    waitToPass("the app and its database", patience, async () => {
      const [{ address, ports }] = (await running("web")) as [views.TaskView];
      expect((await ask({ host: address, port: ports[0]?.hostPort ?? 0 })).text).toBe("built once");
      expect(await sql("select count(*) from notes")).toEqual([rows, rows]);
    });
  const consul = async (
    method: string,
    path: string,
    body?: Uint8Array<ArrayBuffer>,
  ): Promise<Buffer> => {
    const host = lab.host("h1");
    const config = await host.shell("cat /var/lib/covey/lab/*/consul/consul.json");
    const [token = ""] = Object.values(
      (JSON.parse(config) as { acl: { tokens: Record<string, string> } }).acl.tokens,
    );
    const request = { method, headers: { "x-consul-token": token }, ...(body && { body }) };
    return Buffer.from(
      await (await fetch(`http://${host.address}:8500/v1/kv/${path}`, request)).arrayBuffer(),
    );
  };
  const snapshots = async (): Promise<string[]> =>
    (await lab.host("h1").shell("ls /tmp/backups/snapshots")).trim().split("\n");
  const master = async (): Promise<string> => (await json("status")).master?.name ?? "";

  beforeAll(async () => {
    images.restic = await ensureResticImage(() => undefined);
    images.postgres = await ensurePostgresImage(() => undefined);
    await cluster.up(3, Object.values(images));
    fs.mkdirSync(folder);
    fs.writeFileSync(join(folder, "Dockerfile"), `FROM ${demoImage}\nCOPY big index.html /www/\n`);
    fs.writeFileSync(join(folder, "big"), randomBytes(3 << 20));
    fs.writeFileSync(join(folder, "index.html"), "built once");
    cluster.options = { backup: repository() };
    expectDone(await cluster.deploy(program));
    await sql("create table notes as select generate_series(1, 270)");
    await covey("principals", "set", "ann", "--may", "read=/");
    await consul("PUT", "covey-services/lab/web/bytes", new Uint8Array([0, 255, 200]));
  });

  afterAll(async () => {
    await cluster.down();
    const tags = await run("docker", [
      "images",
      "--format",
      "{{.Repository}}:{{.Tag}}",
      "covey-build/saved",
    ]);
    await attempt("docker", ["rmi", ...tags.split("\n").filter(Boolean)]);
  });

  it("goes to each voter, to a file, and to a repository that a volume shares", async () => {
    await covey("backup", "lab.backup");
    const [kept] = await json("backups");
    first = kept?.id ?? "";
    expect(kept?.nodes).toEqual(["h1", "h2", "h3"]);
    await covey("run", "backup-db");
    expect(await covey("backup")).toContain("/tmp/backups, and was read back");
    expect(await covey("status")).toMatch(
      /BACKUP voters: (just now|.* ago); repository: (just now|.* ago)/,
    );
    expect(fs.statSync(join(project.dir, "lab.backup")).mode & 0o777).toBe(0o600);
    for (const host of lab.hosts)
      expect(
        await host.shell(
          `find ${backups} -type f '(' ! -perm 600 -o ! -name '*.backup' -o -path '*/outgoing/*' ')'`,
        ),
      ).toBe("");
    expect((await project.plan("-detailed-exitcode")).code).toBe(0);
  });

  it("names a voter that cannot keep it, until it can", async () => {
    const name = (await master()) === "h2" ? "h3" : "h2";
    await lab.host(name).shell(`cd ${backups} && mkdir draft`);
    expect((await covey.tries("backup", "other.backup")).stderr).toContain(`no copy on ${name}`);
    expect(await causes()).toContain("voters backup-fails");
    await lab.host(name).shell(`rmdir ${backups}/draft`);
    await covey("backup", "other.backup");
    expect(await causes()).not.toContain("voters backup-fails");
  });

  it("undoes a mistake from a whole copy, asks first, and leaves the database alone", async () => {
    await sql("insert into notes values (271)");
    const members = (await running("db")).map(({ id }) => id).sort();
    await covey("principals", "remove", "ann");
    await covey("principals", "set", "bob", "--may", "read=/");
    await covey("roles", "set", "mistake", "--weight", "2");
    await lab.host("h1").shell(`truncate -s -100 ${backups}/${first}.backup`);
    const asked = await covey.tries("restore", first);
    expect(asked.stderr).toContain("add --yes");
    expect(asked.stdout).toMatch(/remove +role mistake.*\nkeep +principal ann +it stays removed/);
    expect(await covey("roles")).toContain("mistake");
    await covey("restore", first, "--yes");
    expect((await json("principals")).map(({ name }) => name)).toEqual(["bob"]);
    expect(await covey("roles")).not.toContain("mistake");
    expect((await running("db")).map(({ id }) => id).sort()).toEqual(members);
    expect(await covey("audit")).toMatch(/downloaded a backup.*'bob'.*restored backup/s);
    await serves("271");
    expect((await project.plan("-detailed-exitcode")).code).toBe(0);
  });

  it("can be restored twice in a row, which takes the first restore back", async () => {
    const undo = (await json("backups")).findLast(({ id }) => id.endsWith("undo"));
    await covey("restore", undo?.id ?? "", "--yes");
    expect(await covey("roles")).toContain("mistake");
  });

  it("fills an emptied store, and takes the nodes' data, which is newer than the repository's", async () => {
    await consul("DELETE", "covey?recurse");
    await covey("master", "transfer", "--wait", "60");
    await waitToPass("the end of all tasks", patience, async () =>
      expect(await running("db")).toEqual([]),
    );
    expect(await covey("restore", first, "--yes")).toContain(
      "volume db it takes the data that the nodes still have",
    );
    await serves("271");
  });

  it("outlives the backups of a new empty cluster, and brings everything back there", async () => {
    const [before, migrations] = [await snapshots(), await runs("migrate")];
    expectDone(await project.destroy());
    const wipe =
      "rm -rf /var/lib/covey/lab; docker images -q 'covey.invalid/*' | xargs -r docker rmi -f";
    for (const host of lab.hosts) await host.shell(wipe);
    cluster.options = { backup: { ...repository(), keep: 1 } };
    expectDone(await cluster.deploy(() => undefined));
    await covey("backup");
    expect(await snapshots()).toEqual(expect.arrayContaining(before));
    expect(await snapshots()).toHaveLength(before.length + 1);

    expect(
      (await covey.with({ env: { COVEY_BACKUP_PASSWORD: "wrong" } }).tries("restore", "lab.backup"))
        .stderr,
    ).toContain("does not open");
    const restoredMs = Date.now();
    const said = await covey("restore", "lab.backup", "--yes");
    expect(said).toContain("volume db it gets its newest backup from its own repository");
    expect(said).toContain("not made from the backup's join key");
    const ticks = await runs("tick");
    await serves("270");
    expect(await covey("principals")).toContain("ann");
    expect([...(await consul("GET", "covey-services/lab/web/bytes?raw"))]).toEqual([0, 255, 200]);
    expect(await covey("audit")).toMatch(/'ann'.*repository.*restored backup/s);
    expect(migrations).toHaveLength(1);
    expect(await runs("migrate")).toEqual(migrations);
    expect(await runs("tick")).toEqual(ticks);
    expect(await causes()).toContain("restore jobs-paused");

    expect(await covey("restore", "--resume-jobs")).toBe("resumed: backup-db, tick\n");
    await waitToPass("the job's next time", patience, async () =>
      expect(await runs("tick")).not.toEqual(ticks),
    );
    for (const { id, nominalMs } of await json("runs", "tick"))
      expect(ticks.includes(id) || nominalMs > restoredMs).toBe(true);
    expect(await causes()).toEqual([]);
  });
});
