/**
 * One deploy that creates machines and installs Covey on them. `terraform_data` stands in for a
 * cloud provider.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { Cluster, Constraint, Health, Host, literal, Size } from "@covey/constructs";
import { App, DataResource, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { sshdProbe, SshKeys, SshServer } from "../../provider/test/connection/ssh-server";
import { processesOf } from "../../scripts/demo/processes";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const net = "127.78.31";
const needs = (): string | undefined => sshdProbe() ?? dockerProbe();

describeWith("sshd and docker", needs, "machines that the same deploy creates", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-e2e-late-"));
  const project = new TerraformProject();
  let keys: SshKeys;
  let server: SshServer;
  let clusterId: string;
  /** The nodes whose machines have got another image. */
  let rebuilt: string[] = [];

  beforeAll(async () => {
    keys = new SshKeys();
    server = await SshServer.start(keys);
    write(1, 2, 3);
    await project.init();
  });

  afterAll(async () => {
    await project.destroy();
    project.remove();
    await server.stop();
    keys.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  test("become a cluster with a healthy service, and the second plan is empty", async () => {
    const planned = await project.plan();
    expect(planned.code === 2 ? "planned" : planned.text).toBe("planned");
    expectDone(await project.apply());
    expect(voters()).toEqual({ n1: `${net}.1`, n2: `${net}.2`, n3: `${net}.3` });
    expectDone(await project.plan());
  });

  test("a replaced machine with another address gets the node of the old one", async () => {
    write(1, 2, 4);
    expectDone(await project.apply());
    expect(voters()).toMatchObject({ n3: `${net}.4` });
    expectDone(await project.plan());
  });

  test("a plan that replaces two of them is refused, and one of them is not", async () => {
    rebuilt = ["n2", "n3"];
    write(1, 2, 4);
    const { code, text } = await project.apply();
    expect([code, text]).toEqual([1, expect.stringContaining("servers of too many voters")]);
    rebuilt = ["n3"];
    write(1, 2, 4);
    expectDone(await project.apply());
    expectDone(await project.plan());
  });

  test("are destroyed without a trace", async () => {
    expectDone(await project.destroy());
    expect(processesOf(folder)).toEqual([]);
    expect(existsSync(join(folder, "n1"))).toBe(false);
  });

  function voters(): unknown {
    return project.attributes("covey_cluster", clusterId)?.["voters"];
  }

  /** Writes three machines whose addresses end with these numbers. */
  function write(...ends: number[]): void {
    const stack = new TerraformStack(new App(), "late");
    const count = new TerraformVariable(stack, "count-of", { type: "number", default: 3 });
    // The servers are this machine, whose packet rules and packages no test may change.
    const untouched = { firewall: false, prepare: false };
    const cluster = new Cluster(stack, "shop", { voters: count.numberValue, ...untouched });
    clusterId = cluster.resource.friendlyUniqueId;
    for (const [index, end] of ends.entries()) {
      const name = `n${index + 1}`;
      const machine = makeMachine(stack, name, end);
      cluster.addNode(name, hostOf(machine, index), {
        dataDir: join(folder, name),
        resources: { cpus: 1, memory: Size.mebibytes(128) },
        attributes: { machine: machine.address },
      });
    }
    cluster.addService("web", {
      image: "covey-demo-web:1",
      command: [
        "sh",
        "-c",
        literal('echo "${NAME:-%{none}" > /www/a; exec httpd -f -p 80 -h /www'),
      ],
      env: { NAME: literal("$${a}") },
      instances: count.numberValue,
      cpus: 0.1,
      memory: Size.mebibytes(16),
      port: 80,
      health: Health.command(["sh", "-c", literal('[ "$(cat /www/a)" = "${NAME}" ]')]),
      constraints: [Constraint.like("machine", `${net}.*`), Constraint.unique("node")],
    });
    const synthesized = JSON.parse(Testing.synth(stack, true)) as Record<string, Resources>;
    const { resource = {}, ...more } = synthesized;
    project.write(resource, more);
  }

  /** The attributes that a cloud provider knows after it has created a machine. */
  function makeMachine(stack: TerraformStack, node: string, end: number): Machine {
    const login = { user: userInfo().username, port: server.port };
    const input = {
      ...login,
      address: `${net}.${end}`,
      hostKey: keys.publicKey(keys.host),
      target: `${login.user}@127.0.0.1:${login.port}`,
    };
    const triggersReplace = { image: rebuilt.includes(node) ? "new" : "old" };
    const machine = new DataResource(stack, `machine-${node}`, { input, triggersReplace });
    const text = (name: string): string => machine.getStringAttribute(`output.${name}`);
    return {
      address: text("address"),
      hostKey: text("hostKey"),
      target: text("target"),
      user: text("user"),
      port: machine.getNumberAttribute("output.port"),
    };
  }

  /**
   * Each machine in another way: this machine, an SSH target as one value, an SSH target in parts.
   */
  function hostOf({ address, hostKey, target, user, port }: Machine, index: number): Host {
    if (index === 0) return Host.local({ address });
    const options = { address, hostKey, privateKeyFile: keys.user };
    return Host.ssh(index === 1 ? target : `${user}@127.0.0.1:${port}`, options);
  }
});

type Resources = Record<string, unknown>;

interface Machine {
  readonly address: string;
  readonly hostKey: string;
  readonly target: string;
  readonly user: string;
  readonly port: number;
}
