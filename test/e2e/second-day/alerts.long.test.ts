/** Alerts on four hosts: a dead host, a dead master, flapping, a refusing receiver, a full disk, and no Consul. */
import { rmSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { type Cluster, Constraint, Duration, Size } from "@covey/constructs";
import { StrictReceivers } from "../../../agent/test/fakes/strict-receivers";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";

jest.setTimeout(600_000);

const place = new LabCluster({ diskMib: 2048 });
const receivers = new StrictReceivers();
const formats = ["json", "slack", "discord", "teams"] as const;
const voters = ["h1", "h2", "h3"];
/** The number of messages before the present test. */
let earlier = 0;
const serving = ["httpd", "-f", "-p", "80"];
const failing = ["sh", "-c", "exit 1"];

function program(cluster: Cluster, api: string[]): void {
  const app = { image: place.image(demoImage), command: serving };
  const constraints = [Constraint.like("node", "h4")];
  const notes = cluster.addVolume("notes", { size: Size.mebibytes(32), constraints });
  cluster.addService("notes", { ...app, volumes: [notes.at("/data")] });
  cluster.addService("web", { ...app, instances: 4, constraints: [Constraint.unique("node")] });
  cluster.addService("api", {
    ...app,
    command: api,
    constraints: [Constraint.unlike("node", "h4")],
  });
  cluster.addJob("nightly", { image: app.image, command: failing, retries: 0 });
}

const deploy = (api = serving) => place.deploy((cluster) => program(cluster, api));
const messages = () => receivers.texts("json").slice(earlier);
const saying = (text: string): unknown => expect.stringContaining(text);

const patience = { deadlineMs: 150_000, everyMs: 500 };

const told = (text: string) =>
  waitFor(`'${text}'`, patience, () => messages().some((one) => one.includes(text)));

async function problems(): Promise<string[]> {
  const all = await place.covey.json("problems");
  return all.map(({ kind, cause }) => `${kind} ${cause}`);
}

/** The master sends a heartbeat each time that it has looked at the problems. */
function looks(count: number): Promise<true> {
  const wanted = receivers.heartbeats + count;
  return waitFor(`${count} heartbeats`, patience, () => receivers.heartbeats >= wanted);
}

async function kill(host: string): Promise<void> {
  const fromMs = performance.now();
  await place.lab.host(host).kill();
  await told(`ERROR: node ${host} (lost)`);
  const seconds = (performance.now() - fromMs) / 1000;
  const [load = 0] = loadavg();
  process.stderr.write(`alert for ${host} after ${seconds.toFixed(1)} s, at a load of ${load}\n`);
  expect(seconds).toBeLessThan(30);
}

async function bringBack(host: string): Promise<void> {
  await place.lab.boot(host);
  await told(`RESOLVED: node ${host} (lost)`);
  await waitFor("no problems", patience, async () => (await problems()).length === 0);
}

beforeAll(async () => {
  await place.up(4, []);
  await receivers.listen(place.lab.plan.machine);
  const notify = {
    receivers: formats.map((format) => ({ url: receivers.url(format), format })),
    heartbeat: receivers.url("heartbeat"),
    heartbeatEvery: Duration.seconds(5),
  };
  place.options = { notify, survives: 0 };
  const deployed = await deploy();
  expectDone(deployed);
  expect(deployed.text).not.toContain(StrictReceivers.secret);
});
afterEach(() => {
  process.stderr.write(`${messages().join("\n")}\n`);
  earlier += messages().length;
});
afterAll(async () => {
  receivers.close();
  await place.down();
});

it("is silent through a deploy that restarts all agents, and each service takes a test", async () => {
  place.options = { ...place.options, attributes: () => ({ rack: "a" }) };
  expectDone(await deploy());
  await looks(1);
  expect((await place.covey("notify", "test")).match(/took the test/g)).toHaveLength(5);
  for (const format of formats) expect(receivers.texts(format)).toEqual([saying("TEST")]);
});

it("has an empty plan after a lost state has come back", async () => {
  for (const file of ["terraform.tfstate", "terraform.tfstate.backup"])
    rmSync(join(place.project.dir, file));
  await place.covey("recover-state");
  expectDone(await place.project.plan());
});

it("tells once of a dead host with tasks and once of its return, across a change of master", async () => {
  await kill("h4");
  await expect(place.covey("status", "--check")).rejects.toThrow("ended with 3");
  await place.covey("master", "transfer");
  await looks(4);
  await bringBack("h4");
  expect(messages()).toEqual([saying("volume notes (unreachable)"), saying("RESOLVED")]);
});

it("does the same when the host was the master", async () => {
  const { master } = await place.covey.json("status");
  await kill(master?.name ?? "");
  await bringBack(master?.name ?? "");
  expect(messages()).toHaveLength(2);
  for (const format of formats) expect(receivers.texts(format)).toEqual(receivers.texts("json"));
});

it("tells once of a host that flaps", async () => {
  for (let flap = 0; flap < 2; flap++) {
    await place.lab.host("h4").freeze();
    await waitFor("h4 to be lost", patience, async () => (await problems()).includes("node lost"));
    await looks(4);
    place.lab.host("h4").thaw();
    await waitFor("h4 to be back", patience, async () => !(await problems()).includes("node lost"));
    await looks(4);
  }
  expect(messages()).toEqual([saying("comes and goes")]);
});

it("tells of a failed job, a rollback, a full disk and a refusing receiver, which then gets what it missed", async () => {
  receivers.revoked.add("discord");
  await expect(place.covey("run", "nightly")).rejects.toThrow();
  expect((await deploy(failing)).code).not.toBe(0);
  await place.lab.host("h4").fillDisk();
  await told("WARNING: service api (rolled-back)");
  await told("ERROR: job nightly (failed)");
  await told("#3 (refuses)");
  expect(await problems()).toContain("receiver refuses");
  await expect(place.covey("notify", "test")).rejects.toThrow();
  await told("ERROR: node h4 (disk-full)");
  await place.lab.host("h4").freeDisk();
  const shown = [
    await place.covey("problems"),
    await place.covey("notify", "--json"),
    ...messages(),
  ];
  expect(shown.join()).not.toContain(StrictReceivers.secret);

  receivers.revoked.clear();
  await looks(1);
  await place.covey("notify", "test");
  await waitFor("the missed alert", patience, () =>
    receivers.texts("discord").join().includes("job nightly"),
  );
  expect(await problems()).not.toContain("receiver refuses");
});

it("tells that Consul is down, from a master that has never read it, and ends nothing falsely", async () => {
  const onVoters = (script: string) =>
    Promise.all(voters.map((one) => place.lab.host(one).shell(script)));
  await looks(1);
  await onVoters(
    "nft 'add table inet cut; add chain inet cut in { type filter hook input priority 0; }; add rule inet cut in tcp dport 8300 reject with tcp reset'",
  );
  try {
    await waitFor("Consul to be down", patience, async () =>
      (await problems()).includes("store down"),
    );
    await place.covey("master", "transfer");
    await told("ERROR: store Consul (down)");
    await looks(2);
    await place.covey("notify", "test");
  } finally {
    await onVoters("nft delete table inet cut");
  }
  await told("RESOLVED: store Consul (down)");
  expect(messages().join()).not.toContain("job nightly");
});

it("raises no alarm in a destroy", async () => {
  expectDone(await place.project.destroy());
  expect(messages().join()).not.toMatch(/ERROR|WARNING/);
});
