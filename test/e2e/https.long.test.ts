/** Certificates from a real ACME server: wrong domain, authority down, a killed host, renewal. */
import { X509Certificate } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Constraint, Health } from "@covey/constructs";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";
import { ask, Traffic } from "./traffic";

jest.setTimeout(400_000);

const place = new LabCluster();
const { lab, project } = place;
const rootFile = join(project.dir, "root.crt");
const [shop, www] = ["shop.example.test", "www.example.test"];
let authority: AcmeServer;
let root: string;

/** The authority is on h1, the load balancer on h2 and h3. Without domains there is none. */
function deploy(...domains: string[]) {
  return place.deploy((cluster) => {
    const web = cluster.addService("web", {
      image: place.image(demoImage),
      port: 80,
      health: Health.http("/"),
      cpus: 1,
      constraints: [Constraint.like("node", "h1")],
    });
    if (domains.length === 0) return;
    cluster.addLoadBalancer("front", {
      image: place.image(haproxyImage),
      instances: 2,
      address: "any",
      constraints: [Constraint.unlike("node", "h1")],
      listeners: [{ port: 80, service: web }],
      https: {
        domains,
        email: "ops@example.test",
        directory: authority.directory,
        directoryCa: root,
      },
    });
  });
}

async function point(domain: string, ...hosts: string[]): Promise<void> {
  const lines = hosts.map((name) => `${lab.host(name).address} ${domain}`).join("\n");
  for (const host of lab.hosts)
    await host.shell(`sed -i '/ ${domain}$/d' /etc/hosts; echo '${lines}' >> /etc/hosts`);
}

/** The serial number of the certificate, once both openssl and curl accept it. */
async function serialAt(host: string, domain = shop): Promise<string> {
  const { address } = lab.host(host);
  const shown = await run("openssl", [
    ...["s_client", "-connect", `${address}:443`, "-servername", domain, "-CAfile", rootFile],
    ...["-verify_hostname", domain, "-verify_return_error"],
  ]);
  const answer = await run("curl", [
    ...["-sSi", "--http2", "--noproxy", "*", "--cacert", rootFile],
    ...["--resolve", `${domain}:443:${address}`, `https://${domain}/`],
  ]);
  expect(answer).toMatch(/^HTTP\/2 200/);
  return new X509Certificate(shown).serialNumber;
}

const patience = { deadlineMs: 300_000, everyMs: 500 };

const whySays = (text: string): Promise<true> =>
  waitFor(`'covey why' to say '${text}'`, patience, async () => {
    expect(await place.covey("why", "front")).toContain(text);
    return true as const;
  });

/** Resolves when replaced instances have ended, which would answer with their old certificate. */
const settled = (): Promise<unknown> =>
  waitFor("one load balancer on each host", patience, async () => {
    for (const host of ["h2", "h3"])
      await lab.host(host).shell('test "$(docker ps -qf name=covey-front | wc -l)" = 1');
    return true;
  });

beforeAll(async () => {
  await Promise.all([ensureCaddy(), ensureHaproxyImage(() => undefined)]);
  await place.up(3, [haproxyImage]);
  authority = new AcmeServer(lab.host("h1"));
  await point(shop, "h3", "h2");
  await point(www, "h1");
  root = await authority.start();
  writeFileSync(rootFile, root);
});
afterAll(() => place.down());

it("names a domain that leads elsewhere, and serves plain HTTP meanwhile", async () => {
  const applied = await deploy(www);
  expectDone(applied);
  expect(applied.text).toContain(`${www} leads to ${lab.host("h1").address}, not to the node`);
  expect((await ask({ host: lab.host("h2").address, port: 80 })).status).toBe(200);
  await whySays(`does not accept ${www}`);
});

it("serves HTTPS on all instances when the apply returns, and the next plan is empty", async () => {
  const applied = await deploy(shop);
  expectDone(applied);
  expect(applied.text).not.toContain("Warning");
  expect(await serialAt("h2")).toBe(await serialAt("h3"));
  expectDone(await project.plan());
  await settled();
  const moved = await ask({ host: lab.host("h2").address, port: 80, headers: { host: shop } });
  expect(moved.headers.location).toBe(`https://${shop}/`);
});

it("has the same certificate after destroy and deploy, while the authority is down", async () => {
  const before = await serialAt("h2");
  await authority.signal("KILL");
  expectDone(await deploy());
  expectDone(await deploy(shop));
  expect(await serialAt("h2")).toBe(before);
});

it("says that the authority is down, and keeps HTTPS for the domain that had it", async () => {
  await point(www, "h3", "h2");
  expect((await deploy(shop, www)).text).toContain("cannot be reached (ECONNREFUSED)");
  await serialAt("h2");
});

it("gets the certificate though a host with balancer and master dies during the order", async () => {
  await waitFor("h3 to be master", patience, async () => {
    await place.covey("master", "transfer", "h3").catch(() => "it may be master already");
    const { master } = await place.covey.json("status");
    return master?.name === "h3";
  });
  await authority.start();
  await authority.signal("STOP");
  await authority.asked();
  await lab.host("h3").kill();
  await authority.signal("CONT");
  const serial = await waitFor("the new certificate", patience, () => serialAt("h2", www));
  await lab.boot("h3");
  // A boot renews /etc/hosts, and h3 checks the domains if it becomes master again.
  for (const domain of [shop, www]) await point(domain, "h3", "h2");
  expect(await waitFor("the booted host to serve", patience, () => serialAt("h3", www))).toBe(
    serial,
  );
});

it("renews the certificate without one failed request", async () => {
  await settled();
  const before = await serialAt("h2");
  const tls = { servername: shop, ca: [root] };
  const traffic = new Traffic({ host: lab.host("h2").address, port: 443, tls });
  try {
    await Promise.all(lab.hosts.map((host) => host.skew(9 * 3600)));
    for (const host of ["h2", "h3"])
      await waitFor("the renewal", patience, async () => {
        if ((await serialAt(host)) === before) throw new Error(await place.covey("why", "front"));
        return true;
      });
    await settled();
  } finally {
    await traffic.stop();
  }
  expect([traffic.failures, traffic.cutOff]).toEqual([[], 0]);
  expectDone(await project.plan());
});

it("has no key in logs, containers' settings or answers", async () => {
  const logs = "find /var/lib/covey /var/lib/docker/containers -name '*.log' -exec cat {} +";
  const texts = await Promise.all([
    ...lab.hosts.map((host) =>
      host.shell(`${logs}; docker inspect $(docker ps -aqf label=covey.cluster)`),
    ),
    place.covey("services", "--json"),
    place.covey("history", "front", "--json"),
  ]);
  expect(texts.filter((text) => text === "" || text.includes("PRIVATE KEY"))).toEqual([]);
});
