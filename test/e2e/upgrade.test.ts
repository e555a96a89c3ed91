/** An upgrade from the first release through the least one to today's version under load, and back. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { leastVersion, version, type StatusView } from "../../agent/src/contract/index";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { type Covey, coveyCli } from "../../scripts/covey";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { expectDone, TerraformProject } from "./terraform-project";
import { underLoad } from "./upgrade-load";
import { webService } from "./web-service";

jest.setTimeout(600_000);

const net = "127.78.27";
const names = ["n1", "n2", "n3"];

describeWith("docker", dockerProbe, "a cluster of three that release 0.1.0 has created", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-e2e-upgrade-"));
  const project = new TerraformProject();
  let before = "";

  beforeAll(async () => {
    await ensureHaproxyImage(() => undefined);
    const depends_on = names.map((name) => `covey_node.${name}`);
    const command = [
      "sh",
      "-uc",
      "mkdir /www; hostname > /www/index.html; exec httpd -f -p 80 -h /www",
    ];
    const served = { command, cpus: 0.5, depends_on };
    project.write({
      covey_cluster: { c: { name: "upgraded", voters: byName((_, end) => `${net}.${end}`) } },
      covey_node: byName((name) => ({
        name,
        cluster: "${covey_cluster.c.join_key}",
        data_dir: join(folder, name),
        local: {},
        resources: { cpus: 4, memory_mib: 1024 },
      })),
      covey_service: {
        web: webService({
          ...served,
          instances: 3,
          constraints: [{ attribute: "node", operator: "UNIQUE" }],
          secrets: { token: "example" },
        }),
        lone: webService({ ...served, name: "lone" }),
      },
      covey_load_balancer: {
        front: {
          name: "front",
          cluster: "${covey_cluster.c.access_key}",
          image: haproxyImage,
          constraints: [{ attribute: "node", operator: "LIKE", value: "n1" }],
          listeners: [
            { port: 8080, service: "${covey_service.web.name}" },
            { port: 8081, mode: "tcp", service: "${covey_service.lone.name}" },
          ],
        },
      },
    });
    await project.use("0.1.0");
    expectDone(await project.apply());
    before = await containers();
    expect(before.split("\n")).toHaveLength(5);
  });

  afterAll(async () => {
    await project.destroy();
    project.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  test("is refused by today's plan, and takes the step that the refusal names", async () => {
    await project.use();
    const { code, text } = await project.plan();
    expect([code, text]).toEqual([1, expect.stringContaining(`with Covey ${leastVersion} first`)]);
    await project.use(leastVersion);
    expectDone(await project.apply());
    await expectSettledOn(leastVersion);
  });

  test("is upgraded by a plain apply, which loses no request and keeps the services", async () => {
    await project.use();
    // The upgrade's page finds the services that lose HOST so.
    expect(await coveyOn("n1")("exec", "lone", "sh", "-c", "echo $HOST")).toContain(`${net}.`);
    const host = `${net}.1`;
    const load = {
      listeners: { HTTP: { host, port: 8080 }, TCP: { host, port: 8081 } },
      nodes: Object.values(byName((_, end) => `${net}.${end}`)),
      name: "lone.service.consul",
    };
    const { lost, repeated } = await underLoad(load, async () => expectDone(await project.apply()));
    expect(lost).toEqual([]);
    // Port 53 passes to the new name server once on each node.
    expect(repeated.length).toBeLessThanOrEqual(names.length);
    await expectSettledOn(version);
  });

  test("outlives its master's agent, which comes back, and keeps the containers", async () => {
    // On a busy machine the agent may need over 6 s, after which `lone` rightly moves. `web` cannot.
    const [lone = ""] = await idsOf("lone");
    const home = await run("docker", [
      "inspect",
      "-f",
      '{{index .Config.Labels "covey.node"}}',
      lone,
    ]);
    const victim = home.trim() === "n2" ? "n3" : "n2";
    const { term } = await waitFor(
      { what: `${victim} as master`, deadlineMs: 60_000 },
      async () => {
        const seen = await statusOf(victim);
        if (seen.master?.name === victim) return seen;
        await coveyOn(victim)("master", "transfer", victim);
        return undefined;
      },
    );
    const pid = readFileSync(join(folder, victim, "agent.pid"), "utf8");
    process.kill(Number.parseInt(pid, 10), "SIGKILL");
    await waitFor(
      { what: "a master of a new term", deadlineMs: 60_000, everyMs: 1000 },
      async () => {
        for (const name of names) {
          const seen = await statusOf(name);
          if (seen.term <= term || !seen.master) return undefined;
        }
        await coveyOn("n1")("roles", "set", "kept", "--weight", "2");
        expect(await containers()).toBe(before);
        return true;
      },
    );
  });

  test("is downgraded again, and keeps the services", async () => {
    await project.use(leastVersion);
    expectDone(await project.apply());
    // If a restart is slow, the master starts a spare instance, and ends it again.
    await waitFor({ what: "only the former containers", deadlineMs: 60_000 }, async () => {
      expect(await containers()).toBe(before);
      return true;
    });
    await expectSettledOn(leastVersion);
  });

  async function expectSettledOn(runs: string): Promise<void> {
    expect(await containers()).toBe(before);
    expectDone(await project.plan());
    // Consul's servers have restarted, too.
    await coveyOn("n1")("roles", "set", "kept", "--weight", "3", "--wait", "30");
    for (const name of names) expect(await coveyOn(name)("status")).toContain(`, version ${runs}`);
  }

  function statusOf(name: string): Promise<StatusView> {
    return coveyOn(name).json("status");
  }

  function coveyOn(name: string): Covey {
    return coveyCli({ env: { COVEY_CONFIG: join(folder, name, "agent.json") } });
  }

  async function idsOf(...services: string[]): Promise<string[]> {
    const filters = [
      "label=covey.cluster=upgraded",
      ...services.map((one) => `name=covey-${one}.`),
    ];
    const filter = filters.flatMap((one) => ["--filter", one]);
    return (await run("docker", ["ps", "-q", "--no-trunc", ...filter])).trim().split("\n");
  }

  /** The services' containers, without the load balancer's. */
  async function containers(): Promise<string> {
    const ids = await idsOf("web", "lone");
    return run("docker", ["inspect", "-f", "{{.Id}} {{.State.StartedAt}}", ...ids.sort()]);
  }
});

function byName<T>(value: (name: string, end: number) => T): Record<string, T> {
  return Object.fromEntries(names.map((name, index) => [name, value(name, index + 1)]));
}
