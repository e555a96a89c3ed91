/**
 * All hosts and the state are destroyed. The commands of docs/operations/disaster-recovery.md bring the shop back on new
 * hosts, from the program, the repository and its password. The cases build on each other.
 * Today's commands then bring back a cluster of each release that could back itself up.
 */
import { loadavg } from "node:os";
import { type RunView, version } from "../../../agent/src/contract/index";
import { describeWith } from "../../../agent/test/needs";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { releasedVersions } from "../../../scripts/released";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { ask } from "../traffic";
import { FormerCluster } from "./former-cluster";
import { Shop } from "./shop";

jest.setTimeout(600_000);

const [oldHosts, newHosts] = [
  ["h4", "h5", "h6"],
  ["h1", "h2", "h3"],
];
const patience = { deadlineMs: 150_000, everyMs: 2000 };

describeWith("a lab", missingForLab, "a cluster that has lost all hosts and its state", () => {
  const shop = new Shop();
  const { covey } = shop;
  const pageAt = (host: string) =>
    waitFor("the app's page", patience, async () => {
      const { text } = await ask({ host: shop.lab.host(host).address, port: 8080 });
      return /^[0-9a-f]{32}/.exec(text)?.[0];
    });
  const sql = (text: string) => waitFor("the database", patience, () => covey("run", "sql", text));
  const principals = async () => new Set(await covey.json("principals", "--wait", "60"));
  const lost = { page: "", principals: {}, migrations: [] as RunView[], atMs: 0 };

  beforeAll(async () => {
    await shop.up(6);
    await shop.checkOut(oldHosts);
    await shop.runs("cdktf", "deploy", "--auto-approve");
    await sql("create table notes as select generate_series(1, 270)");
    await covey("principals", "set", "ann", "--may", "read=/");
    await covey("run", "backup-db");
    await covey("backup");
    lost.page = await pageAt("h4");
    lost.principals = await principals();
    lost.migrations = await shop.runsOf("migrate");
    for (const name of oldHosts) await shop.lab.host(name).kill();
    lost.atMs = Date.now();
    await shop.forgetImage();
    await shop.checkOut(newHosts);
  });
  afterAll(() => shop.down());

  it("is rebuilt at new addresses by one command, which may be interrupted", async () => {
    await shop.interrupts("covey_cluster", "rebuild", "--yes");
    const startedMs = Date.now();
    const said = await covey("rebuild", "--yes");
    process.stderr.write(`rebuild: ${Date.now() - startedMs} ms at load ${loadavg()[0]}\n`);
    expect(said).toMatch(/The next deploy would: create covey_backup\.\w+ covey:/);
    expect(shop.scratch()).toEqual([]);
  });

  it("serves the image that was built before, the rows by the old password, and the principals", async () => {
    expect(await pageAt("h2")).toBe(lost.page);
    expect(await sql("select 'rows=' || count(*) from notes")).toContain("rows=270");
    expect(await principals()).toEqual(lost.principals);
  });

  it("is deployed as before, and runs no job twice", async () => {
    expect(await shop.runs("cdktf", "deploy", "--auto-approve")).toContain(
      "1 added, 0 changed, 0 destroyed",
    );
    const restored = (await shop.runsOf("tick")).map(({ id }) => id);
    expect(await covey("restore", "--resume-jobs")).toContain("tick");
    const ticks = await waitFor("the job's next time", patience, async () => {
      const fresh = (await shop.runsOf("tick")).filter(({ id }) => !restored.includes(id));
      return fresh.length > 0 ? fresh : undefined;
    });
    for (const { nominalMs } of ticks) expect(nominalMs).toBeGreaterThan(lost.atMs);
    expect(lost.migrations).toHaveLength(1);
    expect((await shop.runsOf("migrate")).map(({ id }) => id)).toEqual([lost.migrations[0]?.id]);
  });

  it("backs itself up again, and a second rebuild restores nothing", async () => {
    await covey("backup");
    expect(await covey("rebuild", "--yes")).toMatch(/the plan is empty.*nothing is restored/);
  });
});

for (const release of releasedVersions.slice(releasedVersions.indexOf("0.3.0")))
  describeWith("a lab", missingForLab, `a lost cluster of ${release}`, () => {
    const former = new FormerCluster(release);
    const { covey, project } = former.place;
    const run = (...words: string[]) => waitFor("a run", patience, () => covey("run", ...words));
    const contents = async () => ({
      page: await waitFor("the page", patience, () => covey("exec", "web", "cat", "/www/built")),
      note: await covey("exec", "web", "cat", "/data/note"),
      rows: /rows=\d+/.exec(await run("sql", "select 'rows=' || count(*) from notes"))?.[0],
      principals: (await covey.json("principals")).map(({ name }) => name).sort(),
    });
    const lost = { page: "", note: "kept\n", rows: "rows=270", principals: ["ann"] };

    beforeAll(async () => {
      await former.up();
      const old = former.releasedCovey;
      await waitFor("the database", patience, () =>
        old("run", "sql", "create table notes as select generate_series(1, 270)"),
      );
      await old("exec", "web", "sh", "-c", "echo kept > /data/note");
      await old("principals", "set", "ann", "--may", "read=/");
      lost.page = await old("exec", "web", "cat", "/www/built");
      for (const name of ["db", "notes"]) await old("run", `backup-${name}`);
      await old("backup");
      await old("backup", former.backupFile);
      await former.lose();
    });
    afterAll(() => former.down());

    it("is rebuilt with its image, its files, its rows by the old password, and its principals", async () => {
      await covey.with({ deadlineMs: 480_000 })("rebuild", "--yes");
      expect(await covey.json("status")).toMatchObject({ version });
      expect(await contents()).toEqual(lost);
    });

    it("keeps them through the next deploy, after which the plan is empty", async () => {
      // As in an upgrade, a service with a volume would pause to join the network.
      expect((await project.plan()).text).toContain(`Set 'network: "bridge"' on the service`);
      former.keepBridge();
      expectDone(await project.apply());
      await covey("restore", "--resume-jobs");
      expect(await contents()).toEqual(lost);
      expectDone(await project.plan());
    });

    it("opens the release's backup in a file too, and continues each repository", async () => {
      const withPassword = covey.with({ env: former.filePassword });
      expect(await withPassword("restore", former.backupFile, "--dry-run")).toContain("is from");
      for (const name of ["db", "notes"]) await covey("run", `backup-${name}`);
      await covey("backup");
    });
  });
