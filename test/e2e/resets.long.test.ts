/**
 * Connections through links and a load balancer, when their target's host loses its power. The
 * clients and the only voter are on h1. The steps build on each other.
 */
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import scripts from "../../agent/src/adapters/sockets/generated.json";
import { forwardedIn } from "../../agent/src/adapters/sockets/tracked";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { dockerSocket } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(300_000);

const peer = ["python3", "-c", readFileSync(join(__dirname, "resets/peer.py"), "utf8")];
const killAgent = `kill -KILL $(${findSupervisors}) $(${findAgents})`;
const cluster = new LabCluster({ isStranger: true, encryption: false, voters: 1 });
const host = (name: string) => cluster.lab.host(name);
const patience = { deadlineMs: 60_000, everyMs: 500 };

function program(image: string, haproxy: string): Program {
  return (on, { Constraint, Health, Size }) => {
    const at = (nodes: string) => ({ constraints: [Constraint.like("node", nodes)] });
    const small = { image, memory: Size.mebibytes(128), cpus: 0.5, killGraceMs: 0 };
    const server = { ...small, command: [...peer, "serve"], port: 8000, health: Health.tcp() };
    const password = "of the test";
    const size = Size.mebibytes(600);
    const db = on.addPostgres("orders", {
      members: 1,
      image,
      size,
      form: "directory",
      password,
      ...at("h3"),
    });
    const far = on.addService("far", { ...server, ...at("h3") });
    const web = on.addService("web", {
      ...server,
      instances: 2,
      constraints: [Constraint.like("node", "h2|h3"), Constraint.unique("node")],
    });
    const client = {
      ...small,
      ...at("h1"),
      command: ["sleep", "9999"],
      env: { PGPASSWORD: password },
      links: { db, web, far },
    };
    on.addService("bridged", client);
    on.addService("hosted", { ...client, network: "host" });
    on.addLoadBalancer("front", {
      image: haproxy,
      instances: 1,
      ...at("h1"),
      serverTimeoutMs: 600_000,
      listeners: [
        { port: 5433, mode: "tcp", service: db.link },
        { port: 81, service: web },
        { port: 82, service: far },
      ],
    });
  };
}

/** Faster than the lab's registry, which compresses them. A deploy would wait for each host in turn. */
async function load(node: string, images: readonly string[]): Promise<void> {
  const script = `docker -H unix://${dockerSocket} save ${images.join(" ")} | "$@"`;
  const loader = host(node).enterCommand(["docker", "load"]);
  await run("sh", ["-c", script, "sh", ...loader], { deadlineMs: 600_000 });
}

interface Line {
  readonly name: string;
  readonly event: string;
  readonly atMs: number;
}

const containerOf = (service: string): string => `$(docker ps -q --filter name=^covey-${service})`;

async function start(service: string, clients: readonly string[]): Promise<void> {
  const script = `docker exec ${containerOf(service)} "$@" >/tmp/${service}.out 2>&1 &`;
  await host("h1").exec(["sh", "-c", `exec >/dev/null 2>&1; ${script}`, "sh", ...peer, ...clients]);
  await waitFor(`the clients in ${service}`, patience, async () => {
    expect(await host("h1").shell(`cat /tmp/${service}.out`)).toContain('"started"');
    return true;
  });
}

/** The connections that have ended. The load balancer's address in a name becomes `front`. */
async function ended(): Promise<Line[]> {
  const all = ["bridged", "hosted"].map(async (service) =>
    (await host("h1").shell(`grep '"ended' /tmp/${service}.out || true`))
      .split("\n")
      .filter(Boolean)
      .map((text) => JSON.parse(text.replace(host("h1").address, "front")) as Line)
      .map((line) => ({ ...line, name: `${service} ${line.name}` })),
  );
  return (await Promise.all(all)).flat();
}

function endOf(pattern: RegExp, count: number): Promise<Line[]> {
  return waitFor(`${count} connections to end`, patience, async () => {
    const lines = (await ended()).filter(({ name }) => pattern.test(name));
    expect(lines).toHaveLength(count);
    return lines;
  });
}

/** The time of the last line in the log of h1's agent that has these words. */
function logged(words: string): Promise<number> {
  return waitFor(`'${words}' in the log`, patience, async () => {
    const line = await host("h1").shell(`grep '${words}' /var/lib/covey/*/*/agent.log | tail -1`);
    return Date.parse((JSON.parse(line) as { time: string }).time);
  });
}

function print(since: string, sinceMs: number, lines: readonly Line[]): void {
  const rows = lines.map(
    ({ name, event, atMs }) => `  ${((atMs - sinceMs) / 1000).toFixed(2)} s  ${name} ${event}\n`,
  );
  process.stderr.write(`after ${since}, at load ${loadavg()[0]?.toFixed(1)}:\n${rows.join("")}`);
}

describeWith("Docker", dockerProbe, "connections to a dead node", () => {
  describeWith("a lab", missingForLab, "on three hosts", () => {
    beforeAll(async () => {
      const quiet = () => undefined;
      const images = [await ensurePostgresImage(quiet), await ensureHaproxyImage(quiet)] as const;
      await cluster.up(3, []);
      const [postgres] = images;
      await Promise.all([load("h1", images), load("h2", [postgres]), load("h3", [postgres])]);
      await host("h1").shell(`ip route add default via ${host("h2").address}`);
      expectDone(await cluster.deploy(program(...images)));
      const front = host("h1").address;
      await waitFor("the database behind the load balancer", patience, () =>
        host("h1").shell(`docker exec ${containerOf("bridged")} pg_isready -h ${front} -p 5433`),
      );
      const linked = ["pool/db/5432", "websockets/web/8000"];
      const balanced = [`pool/${front}/5433`, `websockets/${front}/81`, `post/${front}/82`];
      await start("bridged", [...linked, ...balanced, "mapped/far/8000", "many/far/8000"]);
      await start("hosted", linked);
    }, 900_000);
    afterAll(async () => {
      await cluster.down();
    });

    it("are found by netlink as in /proc, which Ubuntu's kernels lack", async () => {
      const linkedIn = async (file: string) =>
        (await host("h1").exec(["sh", "-c", scripts.tracked, "sh", file])).stdout
          .split("\n")
          .filter((line) => line.includes("ESTABLISHED"))
          .flatMap((line) => forwardedIn(line) ?? [])
          .filter(({ to }) => parseInt(to.address) > 240)
          .map((one) => JSON.stringify(one))
          .sort();
      const byNetlink = await linkedIn("/missing");
      expect(byNetlink.length).toBeGreaterThan(600);
      expect(byNetlink).toEqual(await linkedIn("/proc/net/nf_conntrack"));
    });

    it("are reset after a power cut, whether they wait, listen or are idle", async () => {
      expect(await ended()).toEqual([]);
      await host("h3").kill();
      const verdictMs = await logged('"member":"h3","status":"dead"');
      const lines = await endOf(/query|listener|h3|far|post/, 12);
      print("the verdict", verdictMs, lines);
      const events = Object.fromEntries(lines.map(({ name, event }) => [name, event]));
      expect(events).toMatchObject({
        "bridged post front": "ended: HTTP/1.1 502",
        "bridged many far": "ended: all aborted",
      });

      const usedMs = Date.now();
      for (const service of ["bridged", "hosted"])
        await host("h1").shell(`docker exec ${containerOf(service)} touch /tmp/use`);
      const idle = await endOf(/idle/, 12);
      print("the order to use them", usedMs, idle);
      for (const { event } of idle) expect(event).toMatch(/Error$/);
      await endOf(/h2/, 0);
    });

    it("stay while only the node's agent is dead", async () => {
      await host("h2").shell(killAgent);
      await logged(`"${host("h2").address}".*whose machine answers`);
      expect((await ended()).filter(({ name }) => name.includes("h2"))).toEqual([]);
    });

    it("are reset by an agent that was down when the node died", async () => {
      await host("h1").shell(killAgent);
      await host("h2").kill();
      await host("h1").shell(startAgents());
      const lines = await endOf(/h2/, 3);
      print("the agent's start", await logged("agent starts"), lines);
      expect(lines.map(({ event }) => event)).toContain("ended: ConnectionAbortedError");
    });
  });
});
