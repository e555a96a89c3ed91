/**
 * A machine with systemd, reached over SSH, in a cluster with two nodes on this machine. Its node
 * survives an upgrade, a killed agent, a shutdown and a power cut, and leaves nothing behind.
 */
import { appendFileSync, chmodSync, copyFileSync, rmSync } from "node:fs";
import { Resolver } from "node:dns/promises";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { coveyCli } from "../../../scripts/covey";
import { waitFor } from "../../../scripts/wait";
import { expectDone, TerraformProject } from "../terraform-project";
import { ask } from "../traffic";
import { webService } from "../web-service";
import { SystemdMachine } from "./systemd-machine";

const unit = "covey-sshtest-n1.service";
const directory = "/var/lib/covey/sshtest/n1";
const instances = 4;
const others = { n2: "10.213.2.1", n3: "10.213.3.1" };
const depends_on = ["covey_node.n1", "covey_node.n2", "covey_node.n3"];
/** A service that may run only on the machine. */
const bound = webService({
  name: "bound",
  constraints: [{ attribute: "node", operator: "LIKE", value: "n1" }],
  depends_on,
});

describeWith("docker", dockerProbe, "a machine with systemd, over SSH", () => {
  const machine = new SystemdMachine();
  const project = new TerraformProject();

  function write(node: Record<string, unknown> = {}, more: Record<string, unknown> = {}): void {
    const common = {
      cluster: "${covey_cluster.c.join_key}",
      resources: { cpus: 1, memory_mib: 256 },
    };
    const local = (name: string): Record<string, unknown> => ({
      ...common,
      name,
      data_dir: `${project.dir}/${name}`,
      local: {},
    });
    project.write({
      covey_cluster: {
        c: { name: "sshtest", mesh: "lan", voters: { n1: machine.address, ...others } },
      },
      covey_node: {
        n1: {
          ...common,
          name: "n1",
          ssh: machine.ssh,
          without: ["firewall"],
          prepare: false,
          ...node,
        },
        n2: local("n2"),
        n3: local("n3"),
      },
      covey_service: { web: webService({ instances, depends_on }), ...more },
    });
  }

  /** Ids of containers of tasks on the machine: of all services, or of one. */
  const containers = (service = ""): Promise<string> =>
    machine.in(`docker ps -q --no-trunc --filter label=covey.task --filter name=covey-${service}`);
  const agentPid = async (): Promise<number> =>
    Number(await machine.in(`systemctl show -p MainPID --value ${unit}`));
  const covey = coveyCli({
    launch: async (words) => {
      const command = `"$(cat runtime)" covey.js ${words.join(" ")} --config agent.json`;
      return { code: 0, stdout: await machine.in(`cd ${directory} && ${command}`), stderr: "" };
    },
  });

  /** Waits until the machine's agent is attached and its node takes tasks. */
  async function takesTasks(): Promise<void> {
    await waitFor({ what: "its agent to be back", deadlineMs: 120_000 }, async () => {
      const nodes = await covey.json("nodes");
      const own = nodes.find(({ name }) => name === "n1");
      expect(own).toMatchObject({ attached: true, draining: false });
      return true;
    });
  }

  /** Addresses of instances that are in DNS, by another node, and that answer. */
  async function answering(): Promise<readonly string[]> {
    const resolver = new Resolver({ timeout: 2000, tries: 3 });
    resolver.setServers([`${others.n2}:53`]);
    const records = await resolver.resolveSrv("web.service.consul");
    const found = records.map(async ({ name, port }) => {
      const [host = ""] = await resolver.resolve4(name);
      const answers = await ask({ host, port }).then(
        () => true,
        () => false,
      );
      return answers ? [host] : [];
    });
    return (await Promise.all(found)).flat();
  }

  beforeAll(async () => {
    await machine.start();
    write();
    expectDone(await project.init());
  }, 900_000);

  afterAll(async () => {
    await project.destroy();
    await machine.remove();
    machine.forget();
    project.remove();
  }, 300_000);

  it("gets an agent that systemd runs, and tasks", async () => {
    expectDone(await project.apply());
    expect((await machine.in(`systemctl is-active ${unit}`)).trim()).toBe("active");
    expect((await machine.in(`systemctl is-enabled ${unit}`)).trim()).toBe("enabled");
    expect(await containers()).not.toBe("");
    expectDone(await project.plan());
  }, 300_000);

  it("is upgraded in place: a new program runs the agent, and no container restarts", async () => {
    const [before, pid] = [await containers(), await agentPid()];
    const runtime = join(project.dir, "node");
    copyFileSync(process.execPath, runtime);
    chmodSync(runtime, 0o755);
    // An ELF file may have any bytes after its end.
    appendFileSync(runtime, "another");
    write({ runtime });
    expectDone(await project.apply());
    rmSync(runtime);
    expect(await agentPid()).not.toBe(pid);
    expect(await containers()).toBe(before);
    const kept = await machine.in(`ls ${directory}`);
    expect(kept.match(/^node-/gm)).toHaveLength(1);
    write();
    expectDone(await project.apply());
    expect(await containers()).toBe(before);
  }, 480_000);

  it.each([
    ["was killed", async () => machine.in(`kill -9 ${await agentPid()}`)],
    ["is restarted", () => machine.in(`systemctl restart ${unit}`)],
  ])(
    "gets a new agent if the old one %s, and keeps its tasks",
    async (_, end) => {
      const [before, pid] = [await containers(), await agentPid()];
      await end();
      await waitFor({ what: "another agent", deadlineMs: 60_000, everyMs: 200 }, async () =>
        [0, pid].includes(await agentPid()) ? undefined : true,
      );
      await takesTasks();
      expect(await containers()).toBe(before);
    },
    180_000,
  );

  it("hands over its tasks before a shutdown, even if it is the master", async () => {
    if (!/MASTER +n1 /.test(await covey("status")))
      await covey("master", "transfer", "n1", "--wait", "20");
    await waitFor({ what: "all instances to answer, one there", deadlineMs: 60_000 }, async () => {
      const found = await answering();
      return found.length === instances && found.includes(machine.address);
    });
    const seen: number[] = [];
    const off = new AbortController();
    const ended = machine.shutDown().finally(() => {
      off.abort();
    });
    while (!off.signal.aborted) seen.push((await answering()).length);
    await ended;
    expect(seen).not.toEqual([]);
    expect(Math.min(...seen)).toBeGreaterThanOrEqual(instances);
    expect(await answering()).toHaveLength(instances);
    expect(await answering()).not.toContain(machine.address);
  }, 240_000);

  it("takes tasks again after it has booted", async () => {
    await machine.boot();
    await takesTasks();
    expect(await containers()).toBe("");
    write({}, { bound });
    expectDone(await project.apply());
    expect(await containers("bound")).toMatch(/^[0-9a-f]{64}\n$/);
  }, 480_000);

  it("restarts its agent and its own task after a power cut", async () => {
    const before = await containers("bound");
    await machine.restart();
    await waitFor({ what: "the task to run again", deadlineMs: 180_000 }, async () =>
      ["", before].includes(await containers("bound")) ? undefined : true,
    );
    await waitFor(
      { what: "an empty plan", deadlineMs: 180_000 },
      async () => (await project.plan()).code === 0,
    );
    expect(await containers("bound")).toMatch(/^[0-9a-f]{64}\n$/);
  }, 480_000);

  it("is left as it was found", async () => {
    expectDone(await project.destroy());
    expect(
      await machine.in("ls -d /etc/systemd/system/covey-* /var/lib/covey 2>/dev/null || true"),
    ).toBe("");
    expect(await machine.in("docker ps -aq --filter label=covey.cluster=sshtest")).toBe("");
    expect(await machine.in("pgrep -af 'covey|consul' | grep -v pgrep || true")).toBe("");
    expect((await machine.in(`systemctl show -p LoadState --value ${unit}`)).trim()).toBe(
      "not-found",
    );
    expect(await machine.in("systemctl --failed --no-legend --plain")).toBe("");
  }, 300_000);
});
