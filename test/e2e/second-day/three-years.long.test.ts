/**
 * Nodes renew their certificates while the years pass, with no deploy. Each case continues the one
 * before. Only the agents' clocks can be moved, so the first case lets certificates end in real time
 * for Consul.
 */
import { X509Certificate } from "node:crypto";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect as connectTcp } from "node:net";
import { connect } from "node:tls";
import { renewNodeCertificate } from "@covey/agent/x509";
import { dayMs, nodeCertificateDays } from "../../../agent/src/model/node/tls";
import type { TlsTexts } from "../../../agent/src/ports/tls";
import { coveyApi } from "../../../scripts/covey";
import { findAgents, moveClock } from "../../../scripts/lab/agents";
import { demoImage } from "../../../scripts/paths";
import { waitToPass } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { ask } from "../traffic";
import { underLoad } from "../upgrade-load";

jest.setTimeout(400_000);

interface Config {
  readonly token: string;
  readonly tls: TlsTexts & { readonly caKey?: string };
}

const place = new LabCluster();
const { lab, project } = place;
const voters = ["h1", "h2", "h3"];
const nodes = [...voters, "h4"];
const findConsul = "pgrep -f '[a]gent -config-file'";
let first: Config;

const program: Program = (cluster, { Constraint, Health }) => {
  cluster.addService("web", {
    image: place.image(demoImage),
    port: 80,
    health: Health.tcp(),
    instances: 2,
    constraints: [Constraint.unique("node"), Constraint.like("node", "h[23]")],
  });
};

const addressOf = (node: string) => lab.host(node).address;
const folderOf = (node: string) => `/var/lib/covey/lab/${node}`;
const on = (node: string, script: string) =>
  lab.host(node).shell(`cd ${folderOf(node)}; ${script}`);
const onEach = (names: string[], script: string) =>
  Promise.all(names.map((name) => on(name, script)));
const configOf = async (node: string) => JSON.parse(await on(node, "cat agent.json")) as Config;
const storedOn = async (node: string) =>
  JSON.parse(await on(node, "head -1 state/tls.json")) as TlsTexts;
/** The test sets the clocks apart on purpose. */
const problems = async () =>
  (await place.covey.json("problems")).filter(
    ({ kind, cause }) => (kind === "node" || kind === "cluster") && cause !== "self-test-clock",
  );
const webContainers = () => onEach(["h2", "h3"], "docker ps -qf name=web");
const endDayOf = ({ validTo }: X509Certificate) =>
  Math.round((Date.parse(validTo) - Date.now()) / dayMs);
/** A second more, because 0 would start the agents without libfaketime. */
const restartAt = (day: number, names: string[]) =>
  Promise.all(names.map((name) => lab.host(name).skew(day * 86_400 + 1)));
const jumpTo = (day: number, names: string[]) => onEach(names, moveClock(day * 86_400));

const patience = {
  deadlineMs: 120_000,
  everyMs: 1000,
  explain: async () => {
    const up = nodes.filter((node) => lab.host(node).isUp);
    return (await onEach(up, "tail -12 agent.log")).join("\n");
  },
};

/** With TLS 1.2, a client learns in the handshake that its certificate is refused. */
const showing = (tls: TlsTexts) =>
  ({ ...tls, servername: "localhost", maxVersion: "TLSv1.2" }) as const;

async function servedAt(node: string, port: number, tls: TlsTexts): Promise<X509Certificate> {
  const socket = connectTcp(port, addressOf(node));
  await once(socket, "connect");
  // This first byte asks Consul's RPC port for TLS.
  if (port === 8300) await new Promise((resolve) => socket.write(Buffer.of(3), resolve));
  const secure = connect({ socket, ...showing(tls), ALPNProtocols: ["h2", "http/1.1"] });
  await once(secure, "secureConnect");
  const { raw } = secure.getPeerCertificate();
  secure.destroy();
  return new X509Certificate(raw);
}

function opensGrpc(node: string, tls: TlsTexts): Promise<boolean> {
  const session = connectHttp2(`https://${addressOf(node)}:7441`, showing(tls));
  return new Promise<boolean>((resolve) => {
    session.once("remoteSettings", () => resolve(true));
    for (const end of ["error", "close"]) session.on(end, () => resolve(false));
  }).finally(() => session.destroy());
}

/** Waits until the API, gRPC and Consul of each node serve a certificate from that day. */
async function renewedOn(day: number, names: string[]): Promise<void> {
  for (const node of names)
    await waitToPass(`the certificate of ${node} from day ${day}`, patience, async () => {
      const stored = await storedOn(node);
      const { subjectAltName } = new X509Certificate((await configOf(node)).tls.cert);
      for (const port of [7440, 7441, ...(voters.includes(node) ? [8300] : [])]) {
        const served = await servedAt(node, port, stored);
        expect([port, endDayOf(served), served.subjectAltName]).toEqual([
          port,
          day + nodeCertificateDays,
          subjectAltName,
        ]);
      }
    });
}

/** Each restart makes the other Consuls connect anew, with the certificate that they have loaded. */
async function restartConsuls(): Promise<void> {
  const asked = { port: 8500, path: "/v1/catalog/nodes?consistent" };
  for (const voter of voters) {
    await on(voter, `kill -KILL $(${findConsul})`);
    for (const node of nodes.filter((name) => lab.host(name).isUp))
      await waitToPass(`the Consul of ${node} to reach its leader`, patience, async () => {
        expect(await ask({ ...asked, host: addressOf(node) })).toMatchObject({ status: 200 });
      });
  }
}

function addressesOf(service: string): Promise<string[]> {
  const resolver = new Resolver();
  resolver.setServers([addressOf("h1")]);
  return resolver.resolve4(`${service}.service.consul`);
}

/** Changes the master, stores a new service, and finds its instance on `node` in DNS. */
async function expectWorking(name: string, node: string): Promise<void> {
  await waitToPass("another master", patience, () => place.covey("master", "transfer"));
  const client = coveyApi({
    endpoints: voters.map((voter) => `https://${addressOf(voter)}:7440`),
    token: first.token,
    timeoutMs: 30_000,
    ca: first.tls.ca,
  });
  const constraints = [{ attribute: "node", operator: "LIKE", value: node }] as const;
  await waitToPass("a write", patience, () =>
    client.putService({
      name,
      image: place.image(demoImage),
      ports: [{ name: "http", containerPort: 80 }],
      constraints: [...constraints],
    }),
  );
  await waitToPass(`${name} in DNS`, patience, async () => {
    expect(await addressesOf(name)).toEqual([addressOf(node)]);
  });
}

beforeAll(async () => {
  await place.up(nodes.length, []);
  expectDone(await place.deploy(program));
  first = await configOf("h1");
});

afterAll(() => place.down());

it("gives the authority's key only to voters", async () => {
  const configs = await Promise.all(nodes.map(configOf));
  expect(configs.map(({ tls }) => "caKey" in tls)).toEqual([true, true, true, false]);
});

it("keeps Consul together when the certificates that it started with end in real time", async () => {
  const endMs = Date.now() + 45_000;
  const authority = { certificate: first.tls.ca, privateKey: first.tls.caKey ?? "" };
  for (const node of nodes) {
    const config = await configOf(node);
    const certificate = config.tls.cert;
    const publicKey = new X509Certificate(certificate).publicKey.export({
      type: "spki",
      format: "pem",
    });
    const nowMs = endMs - nodeCertificateDays * dayMs;
    const cert = await renewNodeCertificate({ authority, certificate, publicKey, nowMs });
    const text = JSON.stringify({ ...config, tls: { ...config.tls, cert } });
    await on(node, `printf %s '${text}' >agent.json`);
    await restartAt(0, [node]);
    await renewedOn(0, [node]);
  }
  const { tls: shortLived } = await configOf("h4");
  await waitToPass("Consul to refuse the certificate that has ended", patience, () =>
    expect(servedAt("h1", 8300, shortLived)).rejects.toThrow(/bad certificate|expired/),
  );
  await restartConsuls();
  await expectWorking("day-0", "h1");
  expect(await on("h4", "stat -c %a state/tls.json")).toContain("600");
});

it("renews when clocks jump, restarts nothing, loses no DNS answer, and passes over a slow signer", async () => {
  const ahead = ["h2", "h3", "h4"];
  const processes = () => onEach(nodes, `${findAgents}; ${findConsul}`);
  await waitToPass("both instances", patience, async () =>
    expect(await addressesOf("web")).toHaveLength(2),
  );
  const [before, containers] = [await processes(), await webContainers()];
  expect(containers).not.toContain("");
  const load = { listeners: {}, nodes: ["h2", "h4"].map(addressOf), name: "web.service.consul" };
  const { lost } = await underLoad(load, async () => {
    await jumpTo(600, ahead);
    await renewedOn(600, ahead);
  });
  expect(lost).toEqual([]);
  expect(await processes()).toEqual(before);
  expect(await webContainers()).toEqual(containers);
  expect(await on("h1", "grep -c 'CN=h4' agent.log")).toMatch(/^2\b/);
});

it("lists a node that does not renew as a problem, until it does", async () => {
  await waitToPass("the problem", patience, async () => {
    const master = (await place.covey.json("nodes")).find((node) => node.master);
    if (master?.name === "h1") await place.covey("master", "transfer");
    expect(await problems()).toMatchObject([
      { name: "h1", severity: "warning", brief: "its certificate expires in 130 days" },
    ]);
  });
  await restartAt(600, ["h1"]);
  await waitToPass("the problem's end", patience, async () => expect(await problems()).toEqual([]));
});

it("works after three years, when the first certificates open nothing", async () => {
  expect(await opensGrpc("h2", first.tls)).toBe(true);
  const consuls = await onEach(nodes, findConsul);
  for (const node of nodes) {
    await restartAt(1100, [node]);
    await renewedOn(1100, [node]);
  }
  expect(await onEach(nodes, findConsul)).toEqual(consuls);
  expect(await opensGrpc("h2", first.tls)).toBe(false);
  await restartConsuls();
  await expectWorking("day-1100", "h4");
  expectDone(await project.plan());
});

it("comes back when the certificates of all voters have ended", async () => {
  await restartAt(2000, voters);
  await renewedOn(2000, voters);
  await expectWorking("day-2000", "h1");
});

it("lists a node that still gossips though its certificate has expired", async () => {
  await waitToPass("the problem", patience, async () => {
    const problem = (await problems()).find(({ name }) => name === "h4");
    expect(problem?.message).toContain("check its clock");
  });
});

it("warns of the authority's end", async () => {
  await lab.host("h4").kill();
  await restartAt(3550, voters);
  await renewedOn(3550, voters);
  await waitToPass("the problem", patience, async () => {
    expect(await problems()).toMatchObject([
      { name: "h4", cause: "lost" },
      { name: "authority", brief: "its certificate expires in 100 days" },
    ]);
  });
});

it("takes back a node that was off past its certificate's end", async () => {
  await waitToPass("the firewalls to forget the node", patience, async () => {
    expect((await onEach(voters, "cat state/firewall.json")).join()).not.toContain(
      `"${addressOf("h4")}"`,
    );
  });
  await lab.boot("h4");
  await waitToPass("its agent", patience, () => on("h4", findAgents));
  await restartAt(3550, ["h4"]);
  await renewedOn(3550, ["h4"]);
  await expectWorking("returned", "h4");
});

it("works when the clocks are set back, and a deploy brings no older certificate", async () => {
  await restartAt(0, nodes);
  await expectWorking("set-back", "h4");
  expectDone(await project.plan());
  const { tls } = await configOf("h4");
  place.options = { ...place.options, attributes: () => ({ rack: "a" }) };
  expectDone(await place.deploy(program));
  expect((await configOf("h4")).tls.cert).not.toBe(tls.cert);
  await renewedOn(3550, nodes);
  expectDone(await project.plan());
});
