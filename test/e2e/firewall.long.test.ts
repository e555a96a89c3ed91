/**
 * The firewall on five hosts of the lab: h1 to h3 vote, h4 joins and leaves, and h5 is never a node.
 * The steps build on each other. Some come from reports by users of Docker and nftables.
 */
import { connect } from "node:net";
import type { ClusterProps } from "@covey/constructs";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import type { StandingProblem } from "../../agent/src/contract/index";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { accepts, openToStrangers } from "./open-ports";
import { expectDone, type Outcome } from "./terraform-project";

jest.setTimeout(300_000);

const ports = {
  bridged: 31_100,
  bridgedPublic: 31_200,
  shared: 7000,
  sharedPublic: 7001,
  late: 7002,
  notCoveys: 7999,
  listener: 80,
  stats: 8404,
};
/** The agents' streams, the mesh, Consul and DNS. */
const ownPorts = [7441, 7442, 8300, 8301, 8500, 8600, 53];
const voters = ["h1", "h2", "h3"];

const cluster = new LabCluster();
const host = (name: string) => cluster.lab.host(name);
const addressOf = (name: string): string => host(name).address;
const tableOf = (name: string): string => `inet covey_lab_${name}`;
const patience = { deadlineMs: 90_000, everyMs: 200 };

/** A command that serves a page on each of these ports, over IPv4 and IPv6. */
function serving(...all: readonly (number | string)[]): string[] {
  return ["sh", "-c", `${all.map((port) => `httpd -p ${port} -h /www`).join("; ")}; sleep 9999`];
}

let hasLateService = false;
let nodes = voters;

const program: Program = (on, { Constraint, Health, Size }) => {
  const small = { image: cluster.image(demoImage), memory: Size.mebibytes(32), killGraceMs: 0 };
  const constraints = [Constraint.cluster("node", "h1")];
  const web = on.addService("web", {
    ...small,
    everywhere: true,
    command: serving(81, 80),
    ports: [
      { name: "main", port: 80, hostPort: ports.bridged },
      { name: "open", port: 81, hostPort: ports.bridgedPublic, public: true },
    ],
    health: Health.http("/"),
  });
  const hosted = { ...small, network: "host", constraints } as const;
  on.addService("hosted", {
    ...hosted,
    command: serving(ports.shared, ports.sharedPublic, "$PORT_DRAWN"),
    ports: [{ name: "drawn", port: 0 }],
    sharedPorts: [ports.shared, ports.sharedPublic],
    publicSharedPorts: [ports.sharedPublic],
    health: Health.http("/"),
  });
  on.addLoadBalancer("front", {
    image: cluster.image(haproxyImage),
    listeners: [{ port: ports.listener, service: web }],
    stats: { port: ports.stats },
    constraints,
  });
  if (hasLateService)
    on.addService("late", { ...hosted, command: serving(ports.late), sharedPorts: [ports.late] });
};

function write(firewall: ClusterProps["firewall"] = true): void {
  // The subject is the firewall alone, also on machines that lack its program.
  cluster.options = { firewall, survives: 0, encryption: false, prepare: false };
  const others = cluster.lab.hosts.map(({ name }) => name).filter((name) => !nodes.includes(name));
  cluster.write(program, others);
}

function deploy(firewall?: ClusterProps["firewall"]): Promise<Outcome> {
  write(firewall);
  return cluster.project.apply();
}

/** Returns the ports at which the address accepts a connection from this host. */
async function reached(from: string, address: string, all: readonly number[]): Promise<number[]> {
  const tries = all.map((port) =>
    host(from).exec(["timeout", "2", "bash", "-c", `</dev/tcp/${address}/${port}`]),
  );
  const codes = (await Promise.all(tries)).map(({ code }) => code);
  return all.filter((_, index) => codes[index] === 0);
}

async function resolves(from: string): Promise<boolean> {
  const question = ["+short", "+time=2", "+tries=1", `@${addressOf("h1")}`, "web.service.consul"];
  return (await host(from).exec(["dig", ...question])).code === 0;
}

/** Connects again and again during the work. Returns how many connections were accepted. */
async function acceptedDuring(name: string, port: number, work: () => Promise<unknown>) {
  const tries: Promise<boolean>[] = [];
  const timer = setInterval(() => tries.push(accepts(addressOf(name), port)), 25);
  await work().finally(() => clearInterval(timer));
  return (await Promise.all(tries)).filter(Boolean).length;
}

/** The ports that strangers are meant to reach. */
function publicPorts(): string[] {
  const onFirst = [ports.listener, ports.sharedPublic].map((port) => `h1:${port}`);
  return [...onFirst, ...nodes.map((name) => `${name}:${ports.bridgedPublic}`)];
}

async function containers(): Promise<string[]> {
  const listed = nodes.map((name) =>
    host(name).shell("docker ps --quiet --no-trunc --filter label=covey.task"),
  );
  return (await Promise.all(listed)).join("").trim().split("\n").sort();
}

async function hasTable(name: string): Promise<boolean> {
  return (await host(name).shell("nft list tables")).includes(tableOf(name));
}

async function trusts(name: string, other: string): Promise<boolean> {
  const set = await host(name).shell(`nft list set ${tableOf(name)} nodes`);
  return set.split(/[\s,]+/).includes(addressOf(other));
}

async function inWeb(name: string, command: string): Promise<string> {
  return host(name).shell(`docker exec $(docker ps -q --filter name=^covey-web) ${command}`);
}

/** Waits until each node's own Consul knows an instance on every node, and nothing is wrong. */
async function whole(): Promise<void> {
  await waitFor("all nodes to serve", patience, async () => {
    for (const name of nodes) {
      const found = await host(name).shell(`dig +short @${addressOf(name)} web.service.consul`);
      expect(found.trim().split("\n").sort()).toEqual(nodes.map(addressOf));
    }
    expect(await problems()).toEqual([]);
    return true;
  });
}

function problems(): Promise<StandingProblem[]> {
  return cluster.covey.json("problems");
}

const labProbe = () => missingForLab();

describeWith("Docker", dockerProbe, "a cluster with a firewall", () => {
  describeWith("a lab", labProbe, "on five hosts", () => {
    beforeAll(async () => {
      await ensureHaproxyImage(() => undefined);
      await cluster.up(5, [demoImage, haproxyImage]);
    });
    afterAll(() => cluster.down());

    it("says in the plan that a machine has no nft, or that its kernel refuses", async () => {
      await host("h2").shell("mv /usr/sbin/nft /usr/sbin/nft-away");
      await host("h3").shell(
        `printf '#!/bin/sh\\nexec setpriv --bounding-set -net_admin /usr/sbin/nft "$@"\\n' >/usr/local/sbin/nft; chmod +x /usr/local/sbin/nft`,
      );
      write();
      const { code, text } = await cluster.project.plan();
      await host("h2").shell("mv /usr/sbin/nft-away /usr/sbin/nft");
      await host("h3").shell("rm /usr/local/sbin/nft");
      expect(text).toMatch(/Node 'h2'.*has no program 'nft': install the package nftables/);
      expect(text).toMatch(/Node 'h3'.*need root with the capability NET_ADMIN/);
      expect(code).toBe(1);
    });

    it("comes up, and Consul is never open meanwhile", async () => {
      const first = async () => expectDone(await deploy());
      expect(await acceptedDuring("h1", 8500, first)).toBe(0);
      await whole();
      expectDone(await cluster.project.plan());
    });

    it("leaves strangers only SSH, the API, listeners and public ports", async () => {
      const all = [22, 7440, ...ownPorts, ...Object.values(ports)];
      const [open, fromStranger, fromNode, dns] = await Promise.all([
        openToStrangers(cluster.lab),
        reached("h5", addressOf("h1"), all),
        reached("h2", addressOf("h1"), all),
        Promise.all([resolves("h5"), resolves("h2")]),
      ]);
      expect(open).toEqual(publicPorts());
      const { bridgedPublic, sharedPublic, listener, late, notCoveys } = ports;
      expect(fromStranger).toEqual([22, 7440, bridgedPublic, sharedPublic, listener]);
      expect(fromNode).toEqual(all.filter((port) => port !== late && port !== notCoveys));
      expect(dns).toEqual([false, true]);
      expect(await host("h5").shell(`curl -s --noproxy '*' ${addressOf("h1")}`)).toBe("covey\n");
    });

    it("lets containers reach their own node, other nodes and strangers", async () => {
      await host("h5").shell(
        `mkdir /tmp/www; echo stranger >/tmp/www/index.html; busybox httpd -p ${ports.notCoveys} -h /tmp/www`,
      );
      const get = (name: string, port: number) => inWeb("h2", `wget -qO- ${name}:${port}`);
      expect(await get(addressOf("h2"), ports.bridged)).toBe("covey\n");
      expect(await get("web.service.consul", ports.bridged)).toBe("covey\n");
      expect(await get(addressOf("h1"), ports.shared)).toBe("covey\n");
      expect(await get(addressOf("h5"), ports.notCoveys)).toBe("stranger\n");
      await host("h5").shell("kill $(pidof busybox)");
    });

    it("leaves alone a container that is not Covey's", async () => {
      const image = cluster.image(demoImage);
      await host("h2").shell(`docker run -d --name own -p ${ports.notCoveys}:80 ${image}`);
      const found = await reached("h5", addressOf("h2"), [ports.notCoveys]);
      await host("h2").shell("docker rm -f own");
      expect(found).toEqual([ports.notCoveys]);
    });

    it("stops a neighbour that routes to a container's own address, and IPv6", async () => {
      const inner = (await inWeb("h1", "hostname -i")).trim();
      await host("h1").shell("ip address add fd99::1/64 dev eth0 nodad");
      await host("h5").shell("ip address add fd99::5/64 dev eth0 nodad");
      for (const name of ["h5", "h2"])
        await host(name).shell(`ip route add ${inner} via ${addressOf("h1")}`);
      const found = await Promise.all([
        reached("h5", inner, [80]),
        reached("h2", inner, [80]),
        reached("h5", "fd99::1", [ports.shared, ports.sharedPublic]),
      ]);
      expect(found).toEqual([[], [80], [ports.sharedPublic]]);
    });

    it("lets a new node in, and closes a new task's port before it listens", async () => {
      expect(await reached("h4", addressOf("h1"), ownPorts)).toEqual([]);
      nodes = [...voters, "h4"];
      hasLateService = true;
      const grow = async () => {
        expectDone(await deploy());
        await waitFor("the task to listen", patience, async () =>
          (await reached("h4", addressOf("h1"), [ports.late])).at(0),
        );
      };
      expect(await acceptedDuring("h1", ports.late, grow)).toBe(0);
      await whole();
      expect(await openToStrangers(cluster.lab)).toEqual(publicPorts());
    });

    it("stays closed while the agents are down, and while they restart", async () => {
      await host("h4").kill();
      nodes = voters;
      const before = await containers();
      const kill = `kill -KILL $(${findSupervisors}) $(${findAgents})`;
      const restart = async () => {
        await Promise.all(voters.map((name) => host(name).shell(kill)));
        expect(await openToStrangers(cluster.lab)).toEqual(publicPorts());
        await Promise.all(voters.map((name) => host(name).shell(startAgents())));
        await waitFor("a master", patience, async () =>
          (await problems()).find(({ name }) => name === "h4"),
        );
      };
      expect(await acceptedDuring("h1", ports.shared, restart)).toBe(0);
      expect(await containers()).toEqual(before);
    });

    it("sets its rules again that somebody has removed", async () => {
      await host("h1").shell(`nft flush chain ${tableOf("h1")} members_only`);
      await host("h2").shell(`nft add element ${tableOf("h2")} public_ports { ${ports.bridged} }`);
      // A restart of nftables.service does this. Docker's own rules return in a later step.
      await host("h3").shell("nft flush ruleset");
      await waitFor("the rules to be back", patience, async () => {
        expect(await openToStrangers(cluster.lab)).toEqual(publicPorts());
        return true;
      });
    });

    it("reports rules that it cannot set, until it can", async () => {
      const ofNode = async () => (await problems()).find(({ name }) => name === "h2");
      await host("h2").shell("mv /usr/sbin/nft /usr/sbin/nft-away");
      const { message } = await waitFor("the problem", patience, ofNode).finally(() =>
        host("h2").shell("mv /usr/sbin/nft-away /usr/sbin/nft"),
      );
      expect(message).toMatch(/firewall's rules cannot be set: .*install nftables/);
      await waitFor("its end", patience, async () => ((await ofNode()) ? undefined : true));
    });

    it("stays closed when Docker restarts and writes its own rules anew", async () => {
      const restart = async () => {
        await host("h3").shell(
          "kill $(cat /run/docker.pid); while [ -e /run/docker.pid ]; do sleep 0.1; done",
        );
        await host("h3").startEngine();
        await waitFor("a new instance", patience, async () =>
          (await reached("h1", addressOf("h3"), [ports.bridged])).at(0),
        );
      };
      expect(await acceptedDuring("h3", ports.bridged, restart)).toBe(0);
    });

    it("lets a node back in that all others have forgotten, closed from its boot on", async () => {
      await waitFor("the voters to forget h4", patience, async () => {
        const trusted = await Promise.all(voters.map((name) => trusts(name, "h4")));
        return trusted.includes(true) ? undefined : true;
      });
      nodes = [...voters, "h4"];
      const boot = () => cluster.lab.boot("h4").then(whole);
      expect(await acceptedDuring("h4", 8500, boot)).toBe(0);
      expect(await openToStrangers(cluster.lab)).toEqual(publicPorts());
    });

    it("is switched off and on again without a new container, and cuts old connections", async () => {
      const before = await containers();
      expectDone(await deploy(false));
      expect(await Promise.all(nodes.map(hasTable))).toEqual([false, false, false, false]);
      const closed = [...ownPorts, ports.bridged, ports.shared, ports.stats];
      expect(await reached("h5", addressOf("h1"), closed)).toEqual(closed);

      // Consul keeps a connection that has not asked anything yet.
      const old = connect({ host: addressOf("h1"), port: 8500 }).on("error", () => undefined);
      const events: string[] = [];
      const allow = [addressOf("h5"), "fd99::/64", "fd99::5"];
      old.on("data", () => events.push("answer")).on("close", () => events.push("close"));
      try {
        expectDone(await deploy({ allow, closeAnyway: true }));
        await waitFor("the rules", patience, async () =>
          (await Promise.all(nodes.map(hasTable))).includes(false) ? undefined : true,
        );
        old.write("GET /v1/status/leader HTTP/1.1\r\nHost: consul\r\n\r\n");
        expect(await openToStrangers(cluster.lab)).toEqual(publicPorts());
        expect(events).toEqual([]);
      } finally {
        old.destroy();
      }
      expect(await reached("h5", addressOf("h1"), closed)).toEqual(closed);
      expect(await reached("h5", "fd99::1", [ports.shared])).toEqual([ports.shared]);
      await whole();
      expect(await containers()).toEqual(before);
    });

    it("makes strangers of a removed node, and of a machine that leaves `allow`", async () => {
      nodes = voters;
      const before = await containers();
      expectDone(await deploy());
      expect(await hasTable("h4")).toBe(false);
      expect(await reached("h5", addressOf("h1"), ownPorts)).toEqual([]);
      await waitFor(
        "h4 to be a stranger",
        patience,
        async () => (await reached("h4", addressOf("h1"), ownPorts)).length === 0,
      );
      expect(await containers()).toEqual(before);
    });

    it("leaves no table after a destroy", async () => {
      expectDone(await cluster.project.destroy());
      expect(await Promise.all(voters.map(hasTable))).toEqual([false, false, false]);
    });
  });
});
