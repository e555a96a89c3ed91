/** A cluster on three hosts of a lab, deployed over SSH. Hosts are killed, shut down and booted. */
import { Resolver } from "node:dns/promises";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { processes } from "../../scripts/demo/processes";
import { cgroupsOf } from "../../scripts/lab/cgroups";
import { Lab } from "../../scripts/lab/lab";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor } from "../../scripts/wait";
import { synthesizeExample } from "../../scripts/lab/lab-example";
import { overSsh } from "./lab-shell";
import { expectDone, TerraformProject } from "./terraform-project";

const probe = (): string | undefined => missingForLab() ?? dockerProbe();
const instances = 4;
/**
 * Allows for Consul: if the dead host had its leader, another server waits for that host until TCP
 * gives up, which takes more than half a minute (docs/internals/store.md).
 */
const movedWithinMs = 100_000;

/** All network interfaces of this machine. Other labs may add and remove some. */
const interfaces = (): readonly string[] => readdirSync("/sys/class/net");

describeWith("root, dockerd, sshd and a registry", probe, "a lab of three hosts", () => {
  const base = mkdtempSync(join(tmpdir(), "covey-lab-"));
  const lab = new Lab(join(base, "lab"));
  const project = new TerraformProject();

  afterAll(async () => {
    await lab.down();
    project.remove();
    rmSync(base, { recursive: true, force: true });
  }, 60_000);

  it("is up with an SSH server and a Docker engine on each", async () => {
    await lab.up({ hosts: 3, diskMib: 4096 });
    const seen = await Promise.all(
      lab.hosts.map(({ name }) => overSsh(lab, name, "hostname; docker info -f '{{.Driver}}'")),
    );
    expect(seen).toEqual(["h1\noverlay2\n", "h2\noverlay2\n", "h3\noverlay2\n"]);
  }, 90_000);

  /** Addresses of the service's instances, by the DNS of this host. */
  async function placesOfWeb(name: string): Promise<readonly string[]> {
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers([`${lab.host(name).address}:53`]);
    const records = await resolver.resolveSrv("web.service.consul");
    const found = await Promise.all(records.map((record) => resolver.resolve4(record.name)));
    return found.flat();
  }

  it("gets a cluster over SSH, and its hosts pull the image from the lab's registry", async () => {
    await synthesizeExample(project.dir, lab.folder, instances);
    expectDone(await project.init());
    expectDone(await project.apply());
    const places = await waitFor({ what: "all instances in DNS", deadlineMs: 30_000 }, async () => {
      const found = await placesOfWeb("h1");
      return found.length === instances ? found : undefined;
    });
    expect(new Set(places).size).toBe(3);
    const images = (await lab.host("h2").engine("GET", "/images/json")) as {
      RepoTags: string[];
      RepoDigests: string[];
    }[];
    expect(images).toHaveLength(1);
    expect(images[0]?.RepoTags).toEqual(["registry.lab:5000/covey-demo-web:1"]);
    expect(images[0]?.RepoDigests).toHaveLength(1);
  }, 240_000);

  it("moves the tasks of a killed host, and removes the host from DNS", async () => {
    const [alive, dead] = [lab.host("h1"), lab.host("h3")];
    await dead.kill();
    const options = { deadlineMs: movedWithinMs, everyMs: 50 };
    await waitFor({ ...options, what: "the dead host to be gone from DNS" }, async () =>
      (await placesOfWeb(alive.name)).includes(dead.address) ? undefined : true,
    );
    await waitFor({ ...options, what: "all instances to run elsewhere" }, async () => {
      const places = await placesOfWeb(alive.name);
      if (places.length !== instances) throw new Error(`they run at ${places.join(", ")}`);
      return true;
    });
    expect(await placesOfWeb(alive.name)).not.toContain(dead.address);
    expect(dead.isUp).toBe(false);
  }, 240_000);

  /** Ids of the containers of tasks on a host. */
  async function tasksOf(name: string): Promise<readonly string[]> {
    const ids = await overSsh(lab, name, "docker ps -q --filter label=covey.task");
    return ids.split("\n").filter((id) => id !== "");
  }

  it("boots the host with its disk; agent, Consul and tasks come back without an apply", async () => {
    await lab.boot("h3");
    expect(await overSsh(lab, "h3", "ls /var/lib/covey/lab")).toBe("node-3\n");
    const options = { deadlineMs: movedWithinMs, everyMs: 500 };
    const led = new Set<string>();
    await waitFor(
      { ...options, everyMs: 50, what: "the booted host's Consul to know the service" },
      async () => {
        for (const place of await placesOfWeb("h1")) led.add(place);
        return (await placesOfWeb("h3")).length === instances;
      },
    );
    // The host's Consul still has its old tasks on disk, but they ended with the host.
    expect([...led]).not.toContain(lab.host("h3").address);
    // Its old tasks run elsewhere. It gets new ones when another host dies.
    await lab.host("h2").kill();
    await waitFor(
      { ...options, what: "tasks on the host that came back" },
      async () => (await tasksOf("h3")).length > 0,
    );
    await lab.boot("h2");
    await waitFor(
      { ...options, what: "an empty plan" },
      async () => (await project.plan()).code === 0,
    );
  }, 420_000);

  it("moves a host's tasks before an orderly shutdown", async () => {
    const leaving = lab.host("h3");
    const options = { deadlineMs: movedWithinMs, everyMs: 500 };
    await waitFor({ ...options, what: "a task there" }, async () =>
      (await placesOfWeb("h1")).includes(leaving.address),
    );
    await leaving.shutDown();
    // The mesh needs three seconds to notice a dead host, so the host must have left by itself.
    const places = await placesOfWeb("h1");
    expect([places.length, places.includes(leaving.address)]).toEqual([instances, false]);
    await lab.boot("h3");
    await waitFor(
      { ...options, what: "an empty plan" },
      async () => (await project.plan()).code === 0,
    );
  }, 420_000);

  it("removes a node's boot entry with the node", async () => {
    const entries = "ls /etc/init.d/covey-* /etc/rc?.d/*covey-* 2> /dev/null || true";
    expect(await overSsh(lab, "h3", entries)).toMatch(/^\/etc\/rc2\.d\/S\d\dcovey-lab-node-3$/m);
    expect(cgroupsOf(lab.plan.cgroup)).not.toEqual([]);
    expectDone(await project.destroy());
    expect(await overSsh(lab, "h3", entries)).toBe("");
    expect(await overSsh(lab, "h3", "ls /var/lib/covey")).toBe("");
  }, 180_000);

  it("leaves nothing behind when it is taken down", async () => {
    const { cgroup, interface: cable } = lab.plan;
    expect(interfaces()).toContain(cable);
    const ids = lab.hosts.flatMap((host) => host.processes.all());
    expect(ids.length).toBeGreaterThan(3 * 4);
    await lab.down();
    expect(lab.remains()).toEqual([]);
    expect(processes().filter(({ pid }) => ids.includes(pid))).toEqual([]);
    expect(cgroupsOf(cgroup)).toEqual([]);
    expect(interfaces()).not.toContain(cable);
  }, 60_000);
});
