/**
 * Links and fixed ports on three hosts of the lab, with a firewall. The clients run on h1. The steps
 * build on each other. Some come from reports by users of Swarm and kube-proxy.
 */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { loadavg } from "node:os";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { buildProbeImage, probeImage } from "./links/probe-image";
import { expectDone } from "./terraform-project";

jest.setTimeout(300_000);

const farPort = 31_900;
const digHasNoAnswer = 9;
const killAgent = `kill -KILL $(${findSupervisors}) $(${findAgents})`;
const cluster = new LabCluster({ isStranger: true, encryption: false });
const host = (name: string) => cluster.lab.host(name);
const patience = { deadlineMs: 90_000, everyMs: 200 };

function program(version: number): Program {
  return (on, { Constraint, Health, Size }) => {
    const tcp = { name: "main", port: 80 };
    const udp = { name: "udp", port: 53, protocol: "udp" } as const;
    const small = { image: cluster.image(probeImage), memory: Size.mebibytes(64), killGraceMs: 0 };
    const server = (name: string, node: string) => ({
      ...small,
      env: { NAME: name },
      ports: [tcp, udp],
      health: Health.http("/"),
      constraints: [Constraint.like("node", node)],
    });
    const web = on.addService("web", { ...server(`web${version}`, "h1|h2"), instances: 2 });
    const near = on.addService("near", server("near", "h1"));
    const far = on.addService("far", {
      ...server("far", "h3"),
      ports: [{ ...tcp, hostPort: farPort }, udp],
      container: { cpuHardLimit: false },
    });
    const byName = { peer: "blog", itself: "shop", late: "late" };
    on.addService("shop", { ...server("shop", "h1"), links: { web, near, db: far, ...byName } });
    on.addService("blog", { ...server("blog", "h1"), links: { db: near, peer: "shop" } });
    on.addService("hosted", {
      ...small,
      network: "host",
      command: ["sleep", "9999"],
      constraints: [Constraint.cluster("node", "h1")],
      links: { near, db: far },
    });
    const ports = [tcp, udp].map((one) => ({ ...one, hostPort: one.port, public: true }));
    on.addService("edge", { ...server("edge", "h3"), ports });
    if (version > 1) on.addService("late", server("late", "h3"));
  };
}

const containerOf = (service: string): string => `$(docker ps -q --filter name=^covey-${service})`;

async function inside(service: string, command: string, node = "h1"): Promise<string> {
  return (await host(node).shell(`docker exec ${containerOf(service)} ${command}`)).trim();
}

/** Starts a client in `shop`. Returns a function that gives its answers so far. */
async function client(words: string): Promise<() => Promise<string[]>> {
  const file = `/tmp/${words.replaceAll(" ", "-")}`;
  await host("h1").shell(`docker exec -d ${containerOf("shop")} sh -c 'probe ${words} >${file}'`);
  const answers = async () => (await inside("shop", `cat ${file}`)).split("\n");
  await waitFor(`an answer to '${words}'`, patience, async () => (await answers())[0] !== "");
  return answers;
}

function settles(answers: () => Promise<string[]>, last: RegExp): Promise<boolean> {
  return waitFor(`answers like ${String(last)}`, patience, async () => {
    for (const one of (await answers()).slice(-30)) expect(one).toMatch(last);
    return true;
  });
}

/** The machine that runs the test is no node. */
async function askAsStranger(node: string, port: number): Promise<string> {
  const socket = createSocket("udp4");
  socket.send("?", port, host(node).address);
  const answered = once(socket, "message", { signal: AbortSignal.timeout(10_000) });
  return String((await answered.finally(() => socket.close()))[0]);
}

async function requestsPerSecond(address: string): Promise<number> {
  const pid = `$(docker inspect -f '{{.State.Pid}}' ${containerOf("shop")})`;
  const said = await host("h1").shell(`nsenter -t ${pid} -n wrk -t1 -c16 -d1s http://${address}/`);
  expect(said).not.toMatch(/Socket errors|Non-2xx/);
  return Number(/Requests\/sec:\s+([\d.]+)/.exec(said)?.[1]);
}

const tablesOf = (node: string): Promise<string> => host(node).shell("nft list tables");

describeWith("Docker", dockerProbe, "links", () => {
  describeWith("a lab", missingForLab, "on three hosts", () => {
    beforeAll(async () => {
      await buildProbeImage();
      await cluster.up(3, [probeImage]);
      expectDone(await cluster.deploy(program(1)));
      for (const [service, peer] of Object.entries({ shop: "blog", blog: "shop" }))
        await waitFor(`${service} to reach ${peer}, which it links by name`, patience, async () => {
          return (await inside(service, "probe ask tcp peer 80")) === `${peer} h1`;
        });
    }, 600_000);
    afterAll(() => cluster.down());

    it.each(["ask-glibc", "ask-musl", "probe ask"])("lead '%s' to any node", async (ask) => {
      const targets = ["tcp near 80", "udp near 53", "tcp db 80", "udp db 53"];
      const answers = await Promise.all(targets.map((one) => inside("shop", `${ask} ${one}`)));
      expect(answers).toEqual(["near h1", "near h1", "far h3", "far h3"]);
    });

    it("give two apps on one node a db each, and leave a node without links alone", async () => {
      expect(await inside("shop", "probe ask tcp db 80")).toBe("far h3");
      expect(await inside("blog", "probe ask tcp db 80")).toBe("near h1");
      expect(await tablesOf("h2")).not.toContain("_links");
    });

    // moby/moby#24377 and kubernetes/kubernetes#20475.
    it("lead the only instance of a service to itself", async () => {
      expect(await inside("shop", "probe ask tcp itself 80")).toBe("shop h1");
      expect(await inside("shop", "probe ask udp itself 53")).toBe("shop h1");
    });

    it("serve the host's network, and refuse at once, on a machine with a default route", async () => {
      await host("h1").shell(`ip route add default via ${host("h2").address}`);
      const targets = ["tcp near 80", "udp near 53", "tcp db 80", "udp db 53"];
      const answers = await Promise.all(targets.map((one) => inside("hosted", `probe ask ${one}`)));
      expect(answers).toEqual(["near h1", "near h1", "far h3", "far h3"]);
      expect(await inside("shop", "probe ask tcp late 80")).toContain("connection refused");
      expect(await inside("shop", "probe ask udp late 53")).toContain("connection refused");
      expect(await inside("hosted", "probe ask tcp db 81")).toContain("connection refused");
    });

    it("give ports 80 and 53 to a service, while containers still resolve names", async () => {
      const page = await attempt("curl", ["-sm10", "--noproxy", "*", host("h3").address]);
      expect([page.stdout, await askAsStranger("h3", 53)]).toEqual(["edge h3\n", "edge h3\n"]);
      const found = await inside("far", "nslookup -type=a near.service.consul", "h3");
      expect(found).toContain(host("h1").address);
    });

    it("print their speed beside the direct address", async () => {
      const link = /^(\S+)\s+db$/m.exec(await inside("shop", "cat /etc/hosts"))?.[1] ?? "";
      const sums = { link: 0, direct: 0 };
      const addresses = { link, direct: `${host("h3").address}:${farPort}` };
      const order = ["link", "direct", "direct", "link"] as const;
      const rounds = [...order, ...order, ...order, ...order, ...order];
      for (const way of rounds)
        sums[way] += (2 * (await requestsPerSecond(addresses[way]))) / rounds.length;
      expect(Math.min(sums.link, sums.direct)).toBeGreaterThan(0);
      const ratio = (sums.link / sums.direct).toFixed(3);
      process.stderr.write(
        `requests a second: link ${sums.link.toFixed()}, direct ${sums.direct.toFixed()}, ratio ${ratio}, load ${loadavg()[0]?.toFixed(1)}\n`,
      );
    });

    it("fail no request during an update and a drain, and UDP sockets follow", async () => {
      // moby/moby#30321: requests fail during a rolling update.
      const requests = await client("watch tcp web 80");
      // kubernetes/kubernetes#19029: a socket stays with an instance that is gone.
      const datagrams = await client("hold udp web 53");
      // kubernetes/kubernetes#48370: a socket that began without an instance never finds one.
      const early = await client("hold udp late 53");
      const held = await client("hold tcp db 80");
      expectDone(await cluster.deploy(program(2)));
      await settles(datagrams, /^web2 /);
      await settles(early, /^late h3$/);
      await cluster.covey("drain", "h2");
      await waitFor(
        "h2 to be empty",
        patience,
        async () => (await host("h2").shell("docker ps -q")) === "",
      );
      await settles(requests, /^web2 h1$/);
      await settles(datagrams, /^web2 h1$/);
      const all = await requests();
      process.stderr.write(`${all.length} requests during the update and the drain\n`);
      expect([...new Set(all)].sort()).toEqual(["web1 h1", "web1 h2", "web2 h1", "web2 h2"]);
      expect(new Set(await held())).toEqual(new Set(["far h3"]));
    });

    it("keep strangers from the name server while the rules of a front are missing", async () => {
      // A living agent on h1 would drop the backend on h3 once that node counts as dead.
      await host("h1").shell(killAgent);
      await host("h3").shell(`${killAgent}; nft delete table inet covey_lab_h3_links`);
      const question = ["+time=3", "+tries=1", `@${host("h3").address}`, "far.service.consul"];
      const fromNode = await host("h2").exec(["dig", ...question]);
      const fromStranger = await attempt("dig", question);
      expect([fromNode.code, fromStranger.code]).toEqual([0, digHasNoAnswer]);
    });

    it("go on without agents and Consul, and come back after a flush", async () => {
      for (const node of ["h1", "h3"]) await host(node).shell("kill -KILL $(pgrep -x consul)");
      expect(await inside("shop", "probe ask tcp db 80")).toBe("far h3");
      expect(await inside("shop", "probe ask udp db 53")).toBe("far h3");

      await host("h1").shell("nft delete table inet covey_lab_h1_links");
      // Consul has no majority yet, so the backends come from the disk.
      await host("h2").shell("kill -STOP $(pgrep -x consul)");
      await host("h1").shell(startAgents());
      await waitFor("the rules", patience, async () => (await tablesOf("h1")).includes("_links"));
      expect(await inside("shop", "probe ask tcp db 80")).toBe("far h3");
      await host("h2").shell("kill -CONT $(pgrep -x consul)");
      await host("h3").shell(startAgents());
      await waitFor("the front", patience, async () => (await tablesOf("h3")).includes("_links"));
      expect(await askAsStranger("h3", 53)).toBe("edge h3\n");
    });

    it("leave no table after a destroy", async () => {
      await waitFor("a whole cluster", patience, async () => {
        expectDone(await cluster.project.plan());
        return true;
      });
      expectDone(await cluster.project.destroy());
      for (const { name } of cluster.lab.hosts) expect(await tablesOf(name)).not.toContain("covey");
    });
  });
});
