/**
 * Three instances of an app store uploads in a bucket through Amazon's SDK, with the default image and the
 * cluster's backup. Each host dies, then all lose power, and a backup restores the uploads byte for byte.
 */
import { loadavg } from "node:os";
import type { Cluster, GarageProps } from "@covey/constructs";
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { ensureGarageBase } from "../../../scripts/images/garage-image";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { containersOf, shellIn } from "../lab-containers";
import { standInForImages } from "../stand-in-images";
import { expectDone } from "../terraform-project";
import { ask, digestOf, ensureUploadsImage, type Site, sizes, Uploader } from "./uploads";

jest.setTimeout(900_000);

const place = new LabCluster({ isStranger: true, diskMib: 65_536 });
const { lab, covey, project } = place;
const hosts = ["h1", "h2", "h3"];
const images = { app: "", haproxy: "" };
const explain = () => place.evidence(["logs files --tail 40", "logs web --tail 10"]);
const patience = { deadlineMs: 300_000, everyMs: 1000, explain };

/** A host leaves this list before it dies. */
let living = hosts;
const sitesOf = (domain: string): Site[] =>
  living.map((name) => ({ address: lab.host(name).address, port: 80, domain }));
const user = new Uploader(() => sitesOf("shop.test"));
let backedUp: ReadonlyMap<string, string>;

function write(name: string, props: GarageProps, more?: (cluster: Cluster) => void): void {
  const program = (cluster: Cluster): void => {
    const image = place.image(images.haproxy);
    cluster.addLoadBalancer("front", { image, everywhere: true, servesDomains: true });
    const media = cluster.addGarage(name, props).addBucket("media", { domains: ["media.test"] });
    const app = { image: place.image(images.app), port: 8000, domains: ["shop.test"] };
    cluster.addService("web", { ...app, instances: 3, uses: { S3_URL: media } });
    more?.(cluster);
  };
  place.write(program, ["h4"]);
}

async function deploy(...program: Parameters<typeof write>): Promise<void> {
  write(...program);
  const outcome = await project.start("apply", "-auto-approve").ended;
  if (outcome.code !== 0) process.stderr.write(await explain());
  expectDone(outcome);
}

async function whole(): Promise<void> {
  for (const service of ["files", "web"])
    await waitToPass(`three instances of ${service}`, patience, async () => {
      const tasks = await covey.json("tasks", service);
      expect(tasks.filter((one) => one.healthy && one.state === "TASK_RUNNING")).toHaveLength(3);
      expect(await containersOf(lab, `${service}.`)).toHaveLength(3);
    });
}

/** Reads may fail for a moment, but none may give a wrong answer. */
async function expectStored(wanted: ReadonlyMap<string, string>): Promise<void> {
  expect(await waitFor("the uploads", patience, () => user.lost(wanted))).toEqual([]);
}

async function uploadsGoOn(event: string, sinceMs: number): Promise<void> {
  await waitFor("an upload", patience, async () => (await user.upload(70_000)) === 200);
  const [seconds, load] = [(Date.now() - sinceMs) / 1000, loadavg()[0] ?? 0];
  process.stderr.write(`garage: ${event}: an upload after ${seconds} s, at a load of ${load}\n`);
}

beforeAll(async () => {
  const quiet = () => undefined;
  const [base, restic] = [await ensureGarageBase(quiet), await ensureResticImage(quiet)];
  images.app = await ensureUploadsImage();
  images.haproxy = await ensureHaproxyImage(quiet);
  // The fourth host has no node, and keeps the backups.
  await place.up(4, [restic, ...Object.values(images)]);
  const nodes = { hosts: hosts.map((name) => lab.host(name)) };
  await standInForImages(nodes, { [defaultImageTable.garage.image]: base }, project.dir);
  place.options = { ...place.options, backup: place.repository(restic, "h4") };
}, 1_800_000);
afterAll(() => place.down());

it("takes uploads from three instances, and shows them under the bucket's domain", async () => {
  await deploy("files", {});
  expectDone(await project.plan());
  await uploadsGoOn("the deploy ended", Date.now());
  expect(await user.uploadEachSize()).toEqual(sizes.map(() => 200));
  await user.upload(70_000, "logo");
  for (const site of sitesOf("media.test")) {
    const { body, headers } = await ask(site, "GET", "/logo");
    expect(digestOf(body)).toBe(user.confirmed.get("logo"));
    expect(headers["content-security-policy"]).toBe("script-src 'none'");
  }
  await expectStored(user.confirmed);
});

it("predicts that the death of a host only pauses the members and the app", async () => {
  const [scenario] = (await covey.json("what-if", "h1")).scenarios;
  const outcomes = scenario?.effects.map(({ name, outcome }) => `${name} ${outcome}`);
  expect(outcomes).toEqual(expect.arrayContaining(["files pauses", "web pauses"]));
  expect(scenario?.effects.filter((one) => one.breaksPromise)).toEqual([]);
});

it.each(hosts)("loses no confirmed upload when %s dies", async (host) => {
  await user.during(async () => {
    const sinceMs = Date.now();
    living = hosts.filter((one) => one !== host);
    await lab.host(host).kill();
    await uploadsGoOn(`${host} died`, sinceMs);
    await lab.boot(host);
    await whole();
    living = hosts;
  });
  await expectStored(user.confirmed);
});

it("loses no confirmed upload when all hosts lose power, and starts with two of them", async () => {
  await user.during(async () => {
    await user.uploadEachSize();
    living = [];
    await Promise.all(hosts.map((name) => lab.host(name).kill()));
  });
  const sinceMs = Date.now();
  living = ["h2", "h3"];
  await Promise.all(living.map((name) => lab.boot(name)));
  await uploadsGoOn("two hosts booted", sinceMs);
  await expectStored(user.confirmed);
  await lab.boot("h1");
  await whole();
  living = hosts;
});

it("backs up under uploads, passes its drill, and restores byte for byte", async () => {
  backedUp = new Map(user.confirmed);
  await user.during(() => covey("run", "backup-files"));
  await covey("volumes", "drill", "files");
  expect(await covey("logs", "restore-files")).toContain("whole in these buckets: media");
  const [gone = "", changed = ""] = backedUp.keys();
  expect((await user.ask("DELETE", gone)).status).toBe(200);
  for (const name of [changed, "after the backup"]) expect(await user.upload(9000, name)).toBe(200);
  await covey("volumes", "restore", "files", "--backup", "latest");
  await whole();
  await expectStored(backedUp);
  expect((await user.ask("GET", "after the backup")).status).toBe(404);
});

it("refuses another number of members, and its advice moves the uploads", async () => {
  write("files", { members: 1 });
  const { code, text } = await project.plan();
  expect(code).toBe(1);
  expect(text.replaceAll(/\s+/g, " ")).toContain('members: 1 and restoreFrom: { volume: "files" }');
  await deploy("small", { members: 1, restoreFrom: { volume: "files" } }, (cluster) => {
    const stage = cluster.scope("staging");
    const small = { isolated: true, size: "2GiB", backup: false } as const;
    const refreshFrom = { volume: "small", scrub: ["remove-objects", "media/logo"] };
    // This plan also removes a Garage, whose place this one could be meant to take.
    const garage = stage.addGarage("files", { ...small, startEmpty: true, refreshFrom });
    const media = garage.addBucket("media", { domains: ["media.staging.test"] });
    const app = { image: place.image(images.app), port: 8000, domains: ["staging.test"] };
    stage.addService("web", { ...app, uses: { S3_URL: media } });
  });
  await expectStored(backedUp);
});

it("keeps an isolated Garage of another scope apart", async () => {
  const tester = new Uploader(() => sitesOf("staging.test"));
  expect(await tester.upload(70_000, "logo")).toBe(200);
  expect(await tester.stored()).toEqual(tester.confirmed);
  for (const site of sitesOf("media.staging.test"))
    expect(digestOf((await ask(site, "GET", "/logo")).body)).toBe(tester.confirmed.get("logo"));
  const [[member], [app]] = [await containersOf(lab, "small."), await containersOf(lab, "web.")];
  const [stranger] = await containersOf(lab, "staging-web.");
  if (!member || !app || !stranger) throw new Error(await explain());
  const probe = `timeout 5 bash -c '</dev/tcp/${member.host.address}/3900' && echo open || echo closed`;
  expect([await shellIn(app, probe), await shellIn(stranger, probe)]).toEqual([
    "open\n",
    "closed\n",
  ]);
});

it("refreshes that Garage, whose own key then opens all but the scrubbed uploads", async () => {
  await covey("run", "backup-small");
  await covey.with({ deadlineMs: 600_000 })("volumes", "refresh", "--scope", "staging");
  const tester = new Uploader(() => sitesOf("staging.test"));
  const kept = new Map([...backedUp].filter(([name]) => name !== "logo"));
  expect(await waitFor("the uploads", patience, () => tester.lost(kept))).toEqual([]);
  expect((await tester.ask("GET", "logo")).status).toBe(404);
});
