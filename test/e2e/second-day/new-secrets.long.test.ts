/** The token, the authority and Consul's keys are replaced under load, by deploys that are killed or interrupted. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect as connectHttp2 } from "node:http2";
import { connect as connectTcp } from "node:net";
import { loadavg } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { demoImage, haproxyImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { type Answer, ask } from "../traffic";
import { underLoad } from "../upgrade-load";

jest.setTimeout(600_000);

interface Config {
  readonly token: string;
  readonly gossipKey: string;
  readonly tls: { readonly ca: string; readonly cert: string; readonly key: string };
  readonly consul: { readonly gossipKey: string };
}

const place = new LabCluster();
const { lab, project } = place;
const voters = ["h1", "h2", "h3"];
const nodes = [...voters, "h4"];
const stateFile = join(project.dir, "terraform.tfstate");
let old: Config;
let oldMeshKeys: readonly string[] = [];
let held: string;

const programOf =
  (greeting: string): Program =>
  (cluster, { Constraint, Health, Size }) => {
    const small = { image: place.image(demoImage), cpus: 0.25 };
    const secrets = { given: "hunter2", generated: cluster.secretFor("web") };
    const served = { ...small, port: 80, health: Health.tcp(), secrets };
    const web = cluster.addService("web", {
      ...served,
      instances: 4,
      constraints: [Constraint.unique("node")],
    });
    const volume = cluster.addVolume("data", {
      size: Size.mebibytes(64),
      form: "directory",
      constraints: [Constraint.like("node", "h4")],
    });
    cluster.addService("db", {
      ...served,
      consulToken: true,
      volumes: [volume.at("/data")],
      env: { GREETING: greeting },
    });
    cluster.addJob("migrate", { ...small, secrets, command: ["true"], runOnDeploy: true });
    cluster.addLoadBalancer("front", {
      image: place.image(haproxyImage),
      address: "any",
      constraints: [Constraint.like("node", "h2")],
      listeners: [{ port: 8080, service: web }],
    });
  };

function write(secretsVersion: number, greeting = "hello"): void {
  place.options = { secretsVersion };
  place.write(programOf(greeting));
}

const startDeploy = () => project.start("apply", "-auto-approve");
const patience = { deadlineMs: 240_000, everyMs: 500 };

async function fileOf<T>(node: string, name: string): Promise<T> {
  const text = await lab.host(node).shell(`grep -v ^sha256: /var/lib/covey/lab/${node}/${name}`);
  return JSON.parse(text) as T;
}

const configOf = (node: string) => fileOf<Config>(node, "agent.json");
const meshKeysOf = async (node: string) =>
  (await fileOf<{ keys: string[] }>(node, "state/keys.json")).keys;
const secretsInTask = () =>
  place.covey("exec", "db", "sh", "-c", "cd /run/secrets; cat given generated consul-token");

async function containers(): Promise<string[]> {
  const inspect = `docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -aqf name=covey-)`;
  const texts = await Promise.all(lab.hosts.map((host) => host.shell(inspect)));
  return texts.flatMap((text) => text.trim().split("\n")).sort();
}

function askConsul(node: string, path: string, { token }: Config): Promise<Answer> {
  return ask({
    host: lab.host(node).address,
    port: 8500,
    path,
    headers: { "x-consul-token": token },
  });
}

/** The statuses with which the node's API and its Consul answer this token. */
async function statusesAt(node: string, holder: Config): Promise<number[]> {
  const api = await ask({
    host: lab.host(node).address,
    port: 7440,
    path: "/v1/status",
    headers: { authorization: `Bearer ${holder.token}` },
    tls: { servername: node, ca: [(await configOf(node)).tls.ca] },
  });
  return [api.status, (await askConsul(node, "/v1/acl/tokens", holder)).status];
}

/** With TLS 1.2, a client learns in the handshake that its certificate is refused. */
const showing = ({ tls }: Config) =>
  ({ ...tls, rejectUnauthorized: false, maxVersion: "TLSv1.2" }) as const;

async function openGrpc(node: string, holder: Config) {
  const session = connectHttp2(`https://${lab.host(node).address}:7441`, showing(holder));
  await new Promise((resolve, reject) => {
    session.once("remoteSettings", resolve).on("error", reject).once("close", reject);
  });
  return session;
}

async function openConsul(node: string, holder: Config) {
  const socket = connectTcp(8300, lab.host(node).address);
  // This first byte asks Consul's RPC port for TLS.
  await new Promise((resolve) => socket.write(Buffer.of(3), resolve));
  const secure = connect({ socket, ...showing(holder) });
  await once(secure, "secureConnect");
  return secure;
}

function opens(opening: Promise<{ destroy(): unknown }>): Promise<boolean> {
  return opening.then(
    (opened) => {
      opened.destroy();
      return true;
    },
    () => false,
  );
}

/** Stops the deploy when the first voter has got its new configuration. */
async function deployHalfWay(signal: NodeJS.Signals): Promise<void> {
  const { token } = await configOf("h1");
  const deploy = startDeploy();
  let early: Outcome | undefined;
  void deploy.ended.then((outcome) => (early = outcome));
  const updated = async () =>
    (await Promise.all(voters.map(configOf))).filter((one) => one.token !== token).length;
  await waitFor(
    "a voter's update",
    patience,
    async () => early !== undefined || (await updated()) > 0,
  );
  expect(early).toBeUndefined();
  deploy.interrupt(signal);
  await deploy.ended;
  expect(await updated()).toBeLessThan(voters.length);
}

async function expectUnnoticed(work: () => Promise<void>): Promise<void> {
  const [before, beganMs] = [await containers(), Date.now()];
  const load = {
    listeners: { HTTP: { host: lab.host("h2").address, port: 8080 } },
    nodes: [lab.host("h4").address],
    name: "web.service.consul",
  };
  const { lost } = await underLoad(load, work);
  process.stderr.write(`new secrets: ${Date.now() - beganMs} ms at a load of ${loadavg()[0]}\n`);
  expect({ lost, containers: await containers() }).toEqual({ lost: [], containers: before });
  expectDone(await project.plan());
}

beforeAll(async () => {
  project.environment["XDG_STATE_HOME"] = project.dir;
  await ensureHaproxyImage(() => undefined);
  await place.up(nodes.length, [haproxyImage]);
  expectDone(await place.deploy(programOf("hello")));
  old = await configOf("h4");
  held = await secretsInTask();
});

afterAll(() => place.down());

it("loses no request and no container, though the deploy is killed before it saves its state", async () => {
  const state = readFileSync(stateFile);
  const session = await openGrpc("h1", old);
  write(2);
  await expectUnnoticed(async () => {
    await deployHalfWay("SIGKILL");
    writeFileSync(stateFile, state);
    oldMeshKeys = await meshKeysOf("h1");
    expectDone(await startDeploy().ended);
  });
  expect(session.destroyed).toBe(true);
  expect(readdirSync(join(project.dir, "covey"))).toEqual([]);
});

it.each(nodes)("%s takes the new token and certificate, and refuses the old ones", async (node) => {
  const fresh = await configOf("h4");
  expect(
    new X509Certificate(fresh.tls.cert).verify(new X509Certificate(old.tls.ca).publicKey),
  ).toBe(false);
  expect(await statusesAt(node, fresh)).toEqual([200, 200]);
  expect(await statusesAt(node, old)).toEqual([401, 403]);
  for (const open of voters.includes(node) ? [openGrpc, openConsul] : [openGrpc])
    expect([await opens(open(node, fresh)), await opens(open(node, old))]).toEqual([true, false]);
});

it("has none of the old gossip keys", async () => {
  const fresh = await configOf("h1");
  const rings = JSON.parse((await askConsul("h1", "/v1/operator/keyring", fresh)).text) as {
    Keys: object;
  }[];
  expect(rings.map(({ Keys }) => Keys)).toEqual([{ [fresh.consul.gossipKey]: nodes.length }]);
  expect(fresh.consul.gossipKey).not.toBe(old.consul.gossipKey);
  const meshKeys = [...new Set((await Promise.all(nodes.map(meshKeysOf))).flat())];
  expect(meshKeys).toHaveLength(1);
  expect([...oldMeshKeys, Buffer.from(old.gossipKey, "base64").toString("hex")]).not.toContain(
    meshKeys[0],
  );
});

it("does so a second time, with Ctrl-C in the middle", async () => {
  const second = await configOf("h1");
  write(3);
  await expectUnnoticed(async () => {
    await deployHalfWay("SIGINT");
    expectDone(await startDeploy().ended);
  });
  for (const holder of [old, second]) expect(await statusesAt("h1", holder)).toEqual([401, 403]);
});

it("gives a new instance the same passwords, and takes the one from before out of the catalog", async () => {
  const config = await configOf("h1");
  const entries = async () => {
    const { text } = await askConsul("h1", "/v1/catalog/service/db", config);
    return (JSON.parse(text) as { ServiceID: string }[]).map(({ ServiceID }) => ServiceID);
  };
  const [before = ""] = await entries();
  expect(before).toMatch(/^covey-/);
  write(3, "again");
  expectDone(await startDeploy().ended);
  expect(await secretsInTask()).toBe(held);
  await waitFor("the old entry to go", patience, async () => !(await entries()).includes(before));
});

it("refuses while a node is dead, and takes that node back after its boot", async () => {
  const before = await configOf("h1");
  const has = (status: string) => async () =>
    new RegExp(`^h4 .*${status}`, "m").test(await place.covey("members"));
  await lab.host("h4").kill();
  await waitFor("the node's death", patience, has("dead"));
  write(4, "again");
  const { text } = await project.apply("-refresh=false");
  expect(text).toContain("These nodes are not alive: h4. Nothing has changed.");
  await lab.boot("h4");
  await waitFor("the node's return", patience, has("alive"));
  await waitFor(
    "its Consul",
    patience,
    async () => (await statusesAt("h4", before)).join() === "200,200",
  );
});

it("deploys a fix while a voter that died half-way is off, and completes after its boot", async () => {
  const before = await configOf("h1");
  write(4, "again");
  await deployHalfWay("SIGINT");
  const tokens = (await Promise.all(voters.map(configOf))).map(({ token }) => token);
  const victim = voters[tokens.lastIndexOf(before.token)] ?? "";
  await lab.host(victim).kill();
  await waitFor("the voter's death", patience, async () => {
    const living =
      voters.find((one) => one !== victim && tokens[voters.indexOf(one)] !== before.token) ?? "";
    const { text } = await ask({
      host: lab.host(living).address,
      port: 7440,
      path: `/v1/nodes/${victim}`,
      headers: { authorization: `Bearer ${(await configOf(living)).token}` },
      tls: { servername: living, ca: [(await configOf(living)).tls.ca] },
    });
    return text.includes('"status":"dead"');
  });
  write(4, "fixed");
  const fix = await startDeploy().ended;
  expectDone(fix);
  expect(fix.text).toContain(`Node '${victim}' is lost`);
  expect(await place.covey("exec", "db", "sh", "-c", "echo $GREETING")).toBe("fixed\n");
  expect(await statusesAt("h4", before)).toEqual([401, 403]);
  await lab.boot(victim);
  expectDone(await startDeploy().ended);
  expectDone(await project.plan());
  expect(await statusesAt(victim, await configOf("h4"))).toEqual([200, 200]);
  expect(await statusesAt(victim, before)).toEqual([401, 403]);
});
