/**
 * DNS follows the load balancers of three hosts, with BIND and Pebble: twenty previews on one
 * certificate, `covey reboot`, a deposed master and a power cut, under visitors by IPv4 and IPv6.
 */
import { spawn } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Dns, Health } from "@covey/constructs";
import { describeWith } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { ensureBind, NameServer } from "../../scripts/lab/name-server";
import { ensurePebble, Pebble } from "../../scripts/lab/pebble";
import { PowerSwitch } from "../../scripts/lab/power-switch";
import { demoImage, haproxyImage, repository } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import type { Visit } from "./front-door/visitor";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(1_500_000);

const [shop, legacy, wildcard] = ["shop.example.test", "old.example.test", "*.pr.example.test"];
const previews = Array.from({ length: 20 }, (_, n) => `${n + 1}.pr.example.test`);
const hosts = ["h1", "h2", "h3"];
const ttlMs = 60_000;
const patience = { deadlineMs: 240_000, everyMs: 250 };
const ipv4 = (host: string): string => `203.0.113.${host.slice(1)}`;
const ipv6 = (host: string): string => `2001:db8::${host.slice(1)}`;
const say = (line: string) =>
  process.stderr.write(`front-door ${new Date().toISOString().slice(11, 19)}: ${line}\n`);

describeWith("a lab", missingForLab, "a front door with dns", () => {
  const place = new LabCluster();
  const { lab, project } = place;
  const power = new PowerSwitch(lab);
  const pebble = new Pebble(lab, join(project.dir, "pebble"));
  const rootFile = join(project.dir, "root.crt");
  const covey = place.covey.with({ flags: ["--wait", "60"] });
  let bind: NameServer;
  let stopVisits = (): Promise<Visit[]> => Promise.resolve([]);

  /** Visitors, BIND and Pebble are in the lab's switch. Only that has a way to the public addresses. */
  const outside = (...command: string[]): Promise<string> => {
    const [program, ...words] = lab.lan.network.command(...command);
    return run(program, words);
  };

  function deploy(domains: readonly string[], secret = bind.secret) {
    return place.deploy((cluster) => {
      const web = { image: place.image(demoImage), port: 80, health: Health.http("/") };
      cluster.addService("shop", { ...web, instances: 3, domains: [shop, legacy] });
      if (domains.length > 0) cluster.addService("previews", { ...web, domains });
      const { zone, server, keyName } = bind;
      const { directory, directoryCa } = pebble;
      cluster.addLoadBalancer("front", {
        image: place.image(haproxyImage),
        https: { directory, directoryCa, domains: ["pr.example.test", wildcard] },
        dns: Dns.rfc2136({ zone, server, keyName, secret }),
      });
    });
  }

  function visit(): Visit[] {
    const visits: Visit[] = [];
    const script = [join(__dirname, "front-door/visitor.ts"), bind.server, shop, rootFile];
    const [program, ...words] = lab.lan.network.command("node", "--import", "tsx", ...script);
    const child = spawn(program, words, { cwd: repository, stdio: ["pipe", "pipe", "inherit"] });
    const closed = once(child, "close");
    createInterface(child.stdout).on("line", (line) => visits.push(JSON.parse(line) as Visit));
    stopVisits = async () => {
      child.stdin.end();
      await closed;
      return visits;
    };
    return visits;
  }

  const failed = (visits: readonly Visit[]) => visits.filter(({ said }) => said !== "200");
  const reaches = (visits: readonly Visit[], names: readonly string[], sinceMs = 0) =>
    waitFor(`visits of ${names.join(", ")}`, patience, () =>
      [...names.map(ipv4), ...names.map(ipv6)].every((address) =>
        visits.some((one) => one.address === address && one.said === "200" && one.atMs > sinceMs),
      ),
    );
  const leadsTo = (names: readonly string[], domain = shop) =>
    waitToPass(`${domain} to lead to ${names.join(", ")}`, patience, async () => {
      const found = [await bind.resolve(domain), await bind.resolve(domain, "AAAA")];
      expect(found).toEqual([names.map(ipv4), names.map(ipv6)]);
    });
  const problems = async (cause: string) =>
    (await covey.json("problems")).filter((one) => one.cause === cause);
  const master = async () => (await covey.json("nodes")).find((one) => one.master)!.name;

  /** The certificate that the host shows for the domain, if it is valid and the site answers. */
  async function certificateOf(domain: string, host = "h1"): Promise<X509Certificate> {
    const answer = await outside(
      ...["curl", "-fsS", "--noproxy", "*", "--cacert", rootFile, "-o", "/dev/null"],
      ...["-w", "%{certs}", "--resolve", `${domain}:443:[${ipv6(host)}]`, `https://${domain}/`],
    );
    return new X509Certificate(answer.slice(answer.indexOf("-----BEGIN")));
  }

  beforeAll(async () => {
    await Promise.all([ensureBind(), ensureHaproxyImage(say)]);
    await ensurePebble();
    await place.up(3, [haproxyImage]);
    await power.start();
    await outside("ip", "address", "add", "203.0.113.253/24", "dev", "br0");
    await outside("ip", "address", "add", "2001:db8::253/64", "dev", "br0", "nodad");
    const { registry: address } = lab.plan;
    const records = hosts.map((host) => `old A ${ipv4(host)}`);
    const [folder, within] = [join(project.dir, "bind"), lab.lan.network.command()];
    bind = new NameServer({ folder, address, port: 53, records, within });
    await bind.start();
    writeFileSync(rootFile, await pebble.start(bind.server));
    const script = readFileSync(join(__dirname, "front-door/public-addresses.sh"));
    for (const host of lab.hosts) {
      // A boot copies the first folder over the second.
      const living = `/proc/${host.processes.first()}/root`;
      for (const root of [host.options.folder, living])
        writeFileSync(join(root, "etc/resolv.conf"), `nameserver ${address}\n`);
      writeFileSync(join(living, "etc/rc2.d/S00addresses"), script, { mode: 0o755 });
      await host.shell("/etc/rc2.d/S00addresses");
    }
    project.deadlineMs = 600_000;
  });

  afterEach(() => stopVisits());

  afterAll(async () => {
    pebble.stop();
    await power.stop().finally(() => place.down());
  });

  it("names a wrong secret, takes the right one, and shows it nowhere", async () => {
    const applied = await deploy([], "d3Jvbmc=");
    expectDone(applied);
    expect(applied.text).toContain("BADSIG");
    say("deployed with a wrong secret");
    const mended = await deploy([]);
    expectDone(mended);
    await leadsTo(hosts);
    const shown = [mended.text, await covey("services", "--json"), await covey("tasks", "--json")];
    const inContainers = await lab.host("h1").shell("docker inspect $(docker ps -q)");
    expect([...shown, inContainers].join()).not.toContain(bind.secret);
    expectDone(await project.plan());
  });

  it("leaves a name with foreign addresses alone, and says so", async () => {
    expect(await problems("dns")).toMatchObject([
      { name: "front", message: expect.stringContaining(`_covey.${legacy}`) as string },
    ]);
    expect([await bind.resolve(legacy), await bind.resolve(legacy, "AAAA")]).toEqual([
      hosts.map(ipv4),
      [],
    ]);
  });

  it("serves twenty previews with the one certificate that it has", async () => {
    await waitFor("the certificates", patience, () =>
      Promise.all([shop, legacy].map((one) => certificateOf(one))),
    );
    await waitFor("the wildcard", patience, async () =>
      (await covey.json("services")).every(({ certificate }) => certificate?.delivered),
    );
    const issued = (): number => pebble.log.split("Issued certificate").length - 1;
    expect(issued()).toBe(3);
    expectDone(await deploy(previews));
    const serials = new Set<string>();
    for (const [n, domain] of previews.entries()) {
      await leadsTo(hosts, domain);
      serials.add((await certificateOf(domain, hosts[n % 3])).serialNumber);
    }
    expect([serials.size, issued()]).toEqual([1, 3]);
    expect(await bind.resolve("_acme-challenge.pr.example.test", "TXT")).toEqual([]);
  });

  it("fails no request while `covey reboot` reboots all three hosts", async () => {
    const visits = visit();
    await reaches(visits, hosts);
    say(await place.covey.with({ deadlineMs: 1_200_000 })("reboot", "--yes"));
    await reaches(visits, hosts, Date.now());
    await stopVisits();
    say(`${visits.length} visits`);
    expect([power.orders.toSorted(), failed(visits)]).toEqual([
      hosts.map((host) => `${host} reboot`),
      [],
    ]);
  });

  it("takes no change from a deposed master that still reaches the name server", async () => {
    const name = await master();
    const [cut, others] = [lab.host(name), hosts.filter((one) => one !== name)];
    const peers = others.map((one) => lab.host(one).address).join();
    const from = bind.log.length;
    await cut.shell(
      `iptables -I INPUT -s ${peers} -j DROP; iptables -I OUTPUT -d ${peers} -j DROP`,
    );
    await leadsTo(others);
    await cut.shell(
      `iptables -D INPUT -s ${peers} -j DROP; iptables -D OUTPUT -d ${peers} -j DROP`,
    );
    await leadsTo(hosts);
    const writers = bind.log.slice(from).matchAll(/ ([\d.]+)#\d+\/key covey: updating zone/g);
    const successor = lab.host(await master()).address;
    expect(successor).not.toBe(cut.address);
    expect(new Set([...writers].map(([, address]) => address))).toEqual(new Set([successor]));
  });

  it("serves every visitor again within 15 s and one TTL after the master's power cut", async () => {
    const visits = visit();
    await reaches(visits, hosts);
    const dead = await master();
    const others = hosts.filter((one) => one !== dead);
    const cutMs = Date.now();
    await lab.host(dead).silence();
    await leadsTo(others);
    const removedMs = Date.now() - cutMs;
    await reaches(visits, others, cutMs + 15_000 + ttlMs + 5000);
    await stopVisits();
    const lastMs = Math.max(...failed(visits).map(({ atMs }) => atMs - cutMs));
    say(`the address left after ${removedMs} ms, and the last visit failed after ${lastMs} ms`);
    expect(removedMs).toBeLessThan(15_000);
    expect(lastMs).toBeGreaterThan(0);
    expect(lastMs).toBeLessThan(15_000 + ttlMs);
  });

  it("names the dead node in the records that it does not keep", async () => {
    const dead = (await covey.json("nodes")).find(({ attached }) => !attached)!.name;
    await waitToPass("the problem", patience, async () => {
      const [{ message } = { message: "" }] = await problems("dead-address");
      expect(message).toContain(`leads ${legacy} to a dead node`);
      expect(message).toContain(`${ipv4(dead)} (node '${dead}')`);
    });
    const { addresses } = (await covey.json("domains")).find(({ domain }) => domain === legacy)!;
    expect(addresses).toEqual(
      hosts.map((node) => ({ address: ipv4(node), node, isLiving: node !== dead })),
    );
  });
});
