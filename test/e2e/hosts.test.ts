/**
 * One deploy of a cluster with a node on each kind of host: this machine, a machine that the same
 * deploy creates, and a container. `terraform_data` stands in for a cloud provider.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { Cluster, Constraint, Health, Host, Size } from "@covey/constructs";
import { App, DataResource, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { sshdProbe, SshKeys, SshServer } from "../../provider/test/connection/ssh-server";
import { attempt, run } from "../../scripts/command";
import { processesOf } from "../../scripts/demo/processes";
import { ensureNodeImage } from "../../scripts/images/node-image";
import { demoImage } from "../../scripts/paths";
import { DockerCluster } from "./docker-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(300_000);

const needs = (): string | undefined => sshdProbe() ?? dockerProbe();
const small = { image: demoImage, cpus: 0.1, memory: Size.mebibytes(16) };
// Containers reach every address of the machine except 127.0.0.0/8.
const here = "10.78.33.1";
const created = "10.78.33.2";

describeWith("sshd and docker", needs, "a cluster with a node on each kind of host", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-e2e-hosts-"));
  const inContainers = new DockerCluster("hosts", "10.214.24", ["n3"]);
  const { project } = inContainers;
  const inContainer = inContainers.addressOf("n3");
  let keys: SshKeys;
  let server: SshServer;
  let clusterId: string;

  beforeAll(async () => {
    await ensureNodeImage(() => undefined);
    for (const own of [here, created])
      await run("ip", ["address", "add", `${own}/32`, "dev", "lo"]);
    keys = new SshKeys();
    server = await SshServer.start(keys);
    write();
    expectDone(await project.init());
  });

  afterAll(async () => {
    await project.destroy();
    project.remove();
    await server.stop();
    keys.remove();
    for (const own of [here, created])
      await attempt("ip", ["address", "del", `${own}/32`, "dev", "lo"]);
    rmSync(folder, { recursive: true, force: true });
  });

  test("is up after one apply: each node runs its instances, which find others by name", async () => {
    expectDone(await project.apply());
    expect(project.attributes("covey_cluster", clusterId)).toMatchObject({
      voters: { n1: here, n2: created, n3: inContainer },
    });
    expectDone(await project.plan());
    expect(await inContainers.tasks("n3")).toHaveLength(3);
    expect(new Set(await inContainers.answers("web", "n3")).size).toBe(3);
  });

  test("is destroyed without a trace", async () => {
    expectDone(await project.destroy());
    expect(await inContainers.remains()).toEqual([]);
    expect(processesOf(folder)).toEqual([]);
    expect(existsSync(join(folder, "n1"))).toBe(false);
    expect(existsSync(join(folder, "n2"))).toBe(false);
  });

  function write(): void {
    const stack = new TerraformStack(new App(), "hosts");
    // Terraform knows the number of voters only when it plans, and the machine's address only after
    // it has created the machine.
    const voters = new TerraformVariable(stack, "voters-of", { type: "number", default: 3 });
    // The server is this machine, whose packet rules and packages no test may change.
    const untouched = { firewall: false, prepare: false };
    const cluster = new Cluster(stack, "hosts", { voters: voters.numberValue, ...untouched });
    clusterId = cluster.resource.friendlyUniqueId;
    const resources = { cpus: 1, memory: Size.mebibytes(128) };
    const dataDir = (name: string): string => join(folder, name);
    cluster.addNode("n1", Host.local({ address: here }), { resources, dataDir: dataDir("n1") });
    cluster.addNode("n2", machineOf(stack), { resources, dataDir: dataDir("n2") });
    cluster.addNode("n3", Host.docker(undefined, { address: inContainer, images: [demoImage] }));
    cluster.addService("web", {
      ...small,
      command: ["sh", "-c", "hostname > /www/index.html; exec httpd -f -p 80 -h /www"],
      instances: 3,
      port: 80,
      health: Health.http(),
      constraints: [Constraint.unique("node")],
    });
    cluster.addService("asking", {
      ...small,
      command: ["sleep", "100000"],
      everywhere: true,
      container: { capAdd: ["NET_RAW"] },
      readiness: Health.command(["busybox", "ping", "-c", "1", "web"], { timeoutMs: 5000 }),
    });
    // Only an engine with SYS_PTRACE can run a command in the container of another user.
    cluster.addService("unprivileged", {
      ...small,
      command: ["sleep", "100000"],
      container: { user: "1000" },
      readiness: Health.command(["sh", "-c", ":"], { timeoutMs: 5000 }),
      constraints: [Constraint.like("node", "n3")],
    });
    const synthesized = JSON.parse(Testing.synth(stack, true)) as Record<string, Resources>;
    const { resource = {}, ...more } = synthesized;
    project.write(resource, more);
  }

  /** An SSH target with the attributes that a cloud provider knows after it has created a machine. */
  function machineOf(stack: TerraformStack): Host {
    const target = `${userInfo().username}@127.0.0.1:${server.port}`;
    const input = { address: created, hostKey: keys.publicKey(keys.host), target };
    const machine = new DataResource(stack, "machine", { input });
    const late = (name: keyof typeof input): string => machine.getStringAttribute(`output.${name}`);
    return Host.ssh(late("target"), {
      address: late("address"),
      hostKey: late("hostKey"),
      privateKeyFile: keys.user,
    });
  }
});

type Resources = Record<string, unknown>;
