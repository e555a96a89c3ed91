/**
 * One server gets a new address and grows to three. Then voters die, one with a lone volume, and
 * their successors have the same or another name and address. `real-apps` follows the manual's recipes.
 */
import { type Cluster, Constraint, Host, Size } from "@covey/constructs";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { consulVoters } from "../../scripts/lab/consul-voters";
import { demoImage } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone, type Outcome } from "./terraform-project";

jest.setTimeout(900_000);

const patience = { deadlineMs: 240_000, everyMs: 1000 };
const place = new LabCluster({ voters: 1, isStranger: true });
let restic: string;

/** What the program says. The hosts are by the names of their nodes. */
const site = { hosts: {} as Record<string, Host>, members: 1, loneOn: "a", rack: "r1" };

function hostAt(name: string, address?: string): Host {
  const { hosts, keyFile: privateKeyFile } = place.lab.state;
  const { hostKey = "" } = hosts.find((one) => one.name === name) ?? {};
  const target = `root@${place.lab.host(name).address}`;
  return Host.ssh(target, { privateKeyFile, hostKey, ...(address && { address }) });
}

function program(cluster: Cluster): void {
  const resources = { cpus: 4, memory: Size.gibibytes(2) };
  for (const [name, host] of Object.entries(site.hosts))
    cluster.addNode(name, host, { resources, attributes: { rack: site.rack } });
  const size = Size.mebibytes(32);
  const app = { image: place.image(demoImage), command: ["httpd", "-f", "-p", "80"] };
  const lone = cluster.addVolume("lone", {
    size,
    backup: place.repository(restic, "h2"),
    constraints: [Constraint.like("node", site.loneOn)],
  });
  cluster.addService("lone", { ...app, volumes: [lone.at("/data")] });
  const three = cluster.addVolume("three", { size, members: site.members });
  cluster.addService("three", {
    ...app,
    port: 80,
    instances: site.members,
    volumes: [three.at("/data")],
  });
}

const deploy = (): Promise<Outcome> => place.deploy(program, ["h1", "h2", "h3", "h4"]);

/** Each member's node and task, once all of them run on a living node. */
function members(name: string) {
  return waitFor({ what: `the tasks of ${name}`, ...patience }, async () => {
    const view = await place.covey.json("volumes why", name);
    const all = view.members.map(({ state, node, tasks }) => ({
      state,
      node,
      task: tasks[0] ?? "",
    }));
    const isWell = all.every(({ state, node = "" }) => state === "claimed" && node in site.hosts);
    return isWell ? all : undefined;
  });
}

function inLone(script: string): Promise<string> {
  return waitFor({ what: "the task to run", ...patience }, async () => {
    const [one] = await members("lone");
    return place.covey("exec", one?.task ?? "", "sh", "-c", script);
  });
}

async function kill(node: string, host: string): Promise<void> {
  await place.lab.host(host).kill();
  await waitToPass(`the death of ${node}`, patience, async () => {
    expect(await place.covey.json("nodes")).toContainEqual(
      expect.objectContaining({ name: node, status: "dead", attached: false }),
    );
  });
}

/** The host comes back with an empty disk and another host key. */
async function rebuild(host: string): Promise<void> {
  await place.lab.erase(host);
  await place.lab.boot(host);
}

async function followAdvice({ text }: Outcome): Promise<void> {
  const [, words = "no advice"] = /'covey (forget \S+)'/.exec(text) ?? [];
  await place.covey(...words.split(" "));
}

/** Consul's votes count too, or the next death would take its quorum. */
async function expectWhole(onHost = "h4"): Promise<void> {
  await members("three");
  expect(await inLone("cat /data/note")).toContain("saved");
  await waitToPass("three voters", patience, async () => {
    const status = await place.covey("status");
    expect(status).toMatch(/VOTERS +3 of 3 alive/);
    expect(await consulVoters(place.lab.host(onHost))).toBe(3);
  });
  expectDone(await place.project.plan());
}

beforeAll(async () => {
  restic = await ensureResticImage(() => undefined);
  await place.up(4, [restic]);
  const first = place.lab.host("h1").address.replace(/\d+$/, "101");
  await place.lab.host("h1").shell(`ip address add ${first}/24 dev eth0`);
  site.hosts = { a: hostAt("h1", first) };
  expectDone(await deploy());
  await inLone("echo saved > /data/note");
});
afterAll(() => place.down());

it("gives the only server a new address, and keeps its data", async () => {
  site.hosts = { a: hostAt("h1") };
  expectDone(await deploy());
  expect(await inLone("cat /data/note")).toContain("saved");
  expect(await inLone("busybox nslookup three.service.consul")).toMatch(
    new RegExp(`three.service.consul\\s+Address: ${place.lab.host("h1").address}$`, "m"),
  );
  expectDone(await place.project.plan());
});

it("grows to three in one deploy", async () => {
  place.options = { ...place.options, voters: 3 };
  Object.assign(site, { members: 3, loneOn: "[ad]" });
  Object.assign(site.hosts, { b: hostAt("h2"), c: hostAt("h3") });
  expectDone(await deploy());
  await expectWhole("h1");
  await place.covey("run", "backup-lone");
});

it("replaces a server whose address a stranger has, and restarts no other member", async () => {
  const survivors = (await members("three")).filter((one) => one.node !== "a");
  await kill("a", "h1");
  site.rack = "r2";
  const without = await deploy();
  expectDone(without);
  expect(without.text).toContain("Node 'a' is lost");
  const racks = (await place.covey.json("nodes")).map(({ attributes }) => attributes?.["rack"]);
  expect(racks.slice(1)).toEqual(["r2", "r2"]);
  expectDone(await place.project.plan());

  await rebuild("h1");
  const refused = await deploy();
  expect(refused.text).toContain("Error: Node 'a': could not check the host key");
  await followAdvice(refused);
  site.hosts = { b: hostAt("h2"), c: hostAt("h3"), d: hostAt("h4") };
  const deployed = await deploy();
  expectDone(deployed);
  expect(deployed.text).toMatch(/1 added, \d+ changed, 1 destroyed/);
  await place.covey("volumes", "restore", "lone", "--backup", "latest");
  await expectWhole();
  expect(await members("three")).toEqual(expect.arrayContaining(survivors));
});

it("gives a rebuilt server another name", async () => {
  await kill("b", "h2");
  await rebuild("h2");
  site.hosts = { c: hostAt("h3"), d: hostAt("h4"), e: hostAt("h2") };
  await followAdvice(await deploy());
  expectDone(await deploy());
  await expectWhole();
});

it("gives a dead server's name to one with another address", async () => {
  await kill("c", "h3");
  await place.covey("forget", "c");
  site.hosts["c"] = hostAt("h1");
  expectDone(await deploy());
  await expectWhole();
});
