/**
 * Drills and a restore to a time on one real node, for a program that Covey does not know. It keeps the
 * rules of docs/systems/own-system.md: it appends notes to a file, and to a log in its archive.
 */
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { load, newPage, openBrowser, visit } from "../../scripts/console/browser";
import { processesOf } from "../../scripts/demo/processes";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { waitFor, waitToPass } from "../../scripts/wait";
import { button, confirm, expectShown, watchForFaults } from "./console-browser";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(600_000);

const place = new OneNode("drills", "10.78.87.1");
const project = new TerraformProject();
const covey = place.covey.with({ deadlineMs: 300_000 });
const looks = { deadlineMs: 240_000, everyMs: 1000 };

const sh = (line: string) => ["busybox", "sh", "-c", line];
const mark = "mkdir -p /data/archive; echo notes 1 $(date +%s) $(date +%s) >/data/archive/manifest";
const replay = `[ -z "$COVEY_RESTORE_TIME" ] || busybox awk "\\$1 <= $COVEY_RESTORE_SECONDS { print \\$2 }" /data/replay/1/log >/data/notes`;
/** The check must find the notes, and no network but its own loopback. */
const query = '! busybox grep damaged /data/notes && [ "$(busybox ls /sys/class/net)" = lo ]';

const inside = (line: string) => covey("exec", "web", ...sh(line));
const note = (text: string) =>
  inside(
    `mkdir -p /data/archive; echo ${text} >>/data/notes; echo $(date +%s) ${text} >>/data/archive/log`,
  );
const view = () => covey.json("volumes why", "notes");
const causes = async () => (await covey.json("problems")).map(({ cause }) => cause);

beforeAll(async () => {
  const repository = join(place.folder, "repository");
  mkdirSync(repository);
  const backup = {
    ...{ repository, password: "secret", image: await ensureResticImage(() => undefined) },
    ...{ memory_mib: 256, check: sh(mark), point_in_time: true, drill: { command: sh(query) } },
  };
  const base = { depends_on: ["covey_node.n1"], cluster: "${covey_cluster.c.access_key}" };
  const gone = { on_destroy: "delete", delete_after_ms: 0 };
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 2, memory_mib: 1024, disk_mib: 256 } }) },
    covey_volume: { notes: { ...base, ...gone, name: "notes", size_mib: 32, backup } },
    covey_service: {
      web: place.service({
        env: { COVEY_CHECK_COPY: JSON.stringify(sh(replay)) },
        volumes: [{ volume: "${covey_volume.notes.name}", target: "/data" }],
      }),
    },
  });
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

it("follows the first backup with a drill, and changes no plan", async () => {
  expect(await covey("status")).toContain("RESTORE  volume notes has passed no drill yet");
  await note("first");
  await covey("run", "backup-notes");
  await waitFor("the drill", looks, async () => (await view()).lastRestore);
  expect(await covey("status")).toMatch(
    /volume notes was last restored .* in a drill, and took \d/,
  );
  expect((await project.plan()).code).toBe(0);
});

it("fails a drill on bad data, and the remedy ends the problem", async () => {
  const before = (await view()).members[0]?.tasks;
  await inside("echo damaged >>/data/notes");
  await covey("run", "backup-notes");
  const { code, stderr } = await covey.tries("volumes", "drill", "notes");
  const [, run = ""] = /the drill's command failed .*'covey logs (\S+)'/.exec(stderr) ?? [];
  expect([code, await covey("logs", run)]).toEqual([1, "damaged\n"]);
  expect(await causes()).toContain("drill-fails");
  await inside("echo first >/data/notes");
  await covey("run", "backup-notes");
  expect(await covey("volumes", "drill", "notes")).toMatch(/^the drill .* passed in .*s\n$/);
  expect([await causes(), (await view()).members[0]?.tasks]).toEqual([[], before]);
});

it("passes a drill after its command and its agent were killed, and keeps no second copy", async () => {
  const stop = new AbortController();
  const interrupted = covey.with({ signal: stop.signal }).tries("volumes", "drill", "notes");
  await waitFor("the drill", looks, async () => (await view()).drill?.doing);
  stop.abort();
  await interrupted;
  for (const { pid, command } of processesOf(place.folder))
    if (command.includes("covey.js agent ")) process.kill(pid, "SIGKILL");
  await waitFor("the agent", looks, view);
  expect(await covey("volumes", "drill", "notes")).toContain("passed");
  await waitToPass("the copy to go", looks, () => {
    expect(readdirSync(`${place.dataDir}.volumes`)).toHaveLength(1);
  });
  expect(await causes()).toEqual([]);
});

it("restores a time after the last backup, and refuses one without a zone", async () => {
  await note("second");
  const time = new Date();
  await waitFor("the next second", () => Date.now() - time.getTime() > 1000);
  await note("mistake");
  const restore = (typed: string) => covey.tries("volumes", "restore", "notes", "--time", typed);
  expect((await restore(time.toISOString().slice(0, -1))).stderr).toMatch(/its zone.* cover 2\d/);
  expect(await restore(time.toISOString())).toMatchObject({ code: 0 });
  expect(await waitFor("the task", looks, () => inside("busybox cat /data/notes"))).toBe(
    "first\nsecond\n",
  );
});

it("shows the last restore and the covered periods in the console, and starts a drill there", async () => {
  const browser = await openBrowser();
  const faults: string[] = [];
  try {
    const page = await newPage(browser);
    watchForFaults(page, faults);
    await load(page, (await covey("console", "--no-open")).trim());
    await page.locator("[data-ready]").waitFor();
    await visit(page, "/volumes/notes");
    await button(page, "Read the repository").click();
    await expectShown(page.getByText(/^2\S+Z to 2\S+Z$/));
    await confirm(page, "Drill now");
    await waitFor("the drill", looks, async () => (await view()).lastRestore?.isDrill);
    await expectShown(button(page, "Drill now"));
    await expectShown(page.getByText(/, took \d/));
    expect(faults).toEqual([]);
  } finally {
    await browser.close();
  }
});
