/**
 * `addServers` with Terraform's real provider for AWS, against moto with hosts of the lab as its
 * instances: from an empty account to a cluster, through harmless edits and a replacement, and back.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type AwsProps, Cloud, Cluster } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { attempt, type CommandResult } from "../../scripts/command";
import { coveyCli } from "../../scripts/covey";
import { AwsAccount } from "../../scripts/lab/aws/aws-account";
import { Lab } from "../../scripts/lab/lab";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor, waitToPass } from "../../scripts/wait";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(900_000);

const folder = mkdtempSync(join(tmpdir(), "covey-aws-"));
const lab = new Lab(join(folder, "lab"));
const account = new AwsAccount(lab);
const project = new TerraformProject(account.laptop.command());
const covey = coveyCli({ launch: (words) => onLaptop("covey", ...words) });
const otherKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
let empty: readonly string[];

function onLaptop(...command: string[]): Promise<CommandResult> {
  const [program, ...args] = account.laptop.command(...command);
  const env = { ...projectEnvironment(), ...account.environment };
  return attempt(program, args, { cwd: project.dir, env });
}

function ownKey(): string {
  return readFileSync(`${lab.state.keyFile}.pub`, "utf8");
}

function write(numbers: number[], changes: Partial<AwsProps> = {}): void {
  const stack = new TerraformStack(new App({ outdir: join(folder, "out") }), "shop");
  const cluster = new Cluster(stack, "shop", { voters: 3 });
  const cloud = Cloud.aws({
    region: account.region,
    type: "t3.medium",
    sshKeys: [ownKey()],
    login: { privateKeyFile: lab.state.keyFile },
    ...changes,
  });
  cluster.addServers("node", cloud, { numbers });
  const { registry } = lab.state;
  const web = cluster.addService("web", {
    image: `${registry}/${demoImage}`,
    command: ["sh", "-c", "echo hello >/www/index.html && exec httpd -f -h /www"],
    instances: 2,
    port: 80,
  });
  cluster.addLoadBalancer("front", {
    image: `${registry}/${haproxyImage}`,
    listeners: [{ port: 80, service: web }],
    address: "any",
    everywhere: true,
  });
  const { terraform, resource, ...rest } = JSON.parse(Testing.synth(stack)) as {
    terraform: { required_providers: unknown };
    resource: Record<string, unknown>;
  };
  const { required_providers } = terraform;
  project.write(resource, { ...rest, terraform: { required_providers } });
}

async function expectCluster(numbers: number[]): Promise<void> {
  await account.followed();
  const { instances } = await account.contents();
  expect(instances.map(({ name }) => name).sort()).toEqual(numbers.map((n) => `shop-node-${n}`));
  await waitToPass(
    "all nodes to vote and to serve",
    { deadlineMs: 90_000, everyMs: 500 },
    async () => {
      const { voters } = await covey.json("voters");
      expect(voters.map(({ name }) => name).sort()).toEqual(numbers.map((n) => `node-${n}`));
      for (const { publicAddress } of instances)
        expect((await onLaptop("curl", "-sm5", `http://${publicAddress}/`)).stdout).toBe("hello\n");
    },
  );
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  await lab.up({ hosts: 0, diskMib: 0 });
  await lab.push(haproxyImage);
  await account.open();
  Object.assign(project.environment, account.environment);
  project.deadlineMs = 600_000;
  empty = (await account.contents()).things;
});

afterAll(async () => {
  await account.close();
  await lab.down();
  project.remove();
  rmSync(folder, { recursive: true, force: true });
});

it("makes a cluster with a service in an empty account, in one deploy", async () => {
  write([1, 2, 3]);
  expectDone(await project.init());
  const deploy = await project.apply();
  await account.followed();
  expectDone(deploy);
  expect(deploy.text).not.toContain("PRIVATE KEY");
  await expectCluster([1, 2, 3]);
});

it("spreads the servers, and opens only SSH and the load balancer", async () => {
  const { instances } = await account.contents();
  expect(new Set(instances.map(({ zone }) => zone)).size).toBe(3);
  for (const { image, open, admitsItsGroup, publicAddress } of instances) {
    expect([image, admitsItsGroup]).toEqual(["ami-0debian13", true]);
    expect(open.map(({ port }) => port).sort()).toEqual([22, 80]);
    expect(deployedAddresses()).toContain(publicAddress);
  }
});

function deployedAddresses(): string[] {
  const { outputs } = JSON.parse(readFileSync(join(project.dir, "terraform.tfstate"), "utf8")) as {
    outputs: { shop_servers: { value: Record<string, string> } };
  };
  return Object.values(outputs.shop_servers.value);
}

it("plans nothing for another key, image, type and user data", async () => {
  const firstBoot = "echo 'new \"one\"' >/etc/first-boot";
  write([1, 2, 3], { sshKeys: [otherKey], image: "ubuntu-24.04", type: "t3.large", firstBoot });
  expectDone(await project.plan());
});

it("refuses another range", async () => {
  write([1, 2, 3], { range: "10.81.0.0/24" });
  const { code, text } = await project.plan();
  expect([code, text]).toEqual([1, expect.stringContaining("with the range 10.80.0.0/24")]);
});

it("keeps a server's address through a power-off, and closes the metadata service at each boot", async () => {
  const before = await account.instance("shop-node-2");
  await account.call("StopInstances", { "InstanceId.1": before.id });
  expect(before.host.isUp).toBe(false);
  await account.call("StartInstances", { "InstanceId.1": before.id });
  expect((await account.instance("shop-node-2")).publicAddress).toBe(before.publicAddress);
  for (const name of ["shop-node-1", "shop-node-2"]) {
    const rules = await (await account.instance(name)).host.shell("ip -4 rule show");
    expect(rules).toContain("to 169.254.169.254 prohibit");
  }
  await expectCluster([1, 2, 3]);
  await waitFor("all nodes to be healthy", { deadlineMs: 90_000, everyMs: 500 }, async () =>
    (await covey("status")).includes("3 of 3 alive"),
  );
});

describe("one edit that replaces a server", () => {
  const edit = (): void => {
    const firstBoot = "echo 'new \"one\"' >/etc/first-boot";
    // A rule of the firewall changes too, which must not disturb the order.
    const open = [{ port: 8443 }];
    write([2, 3, 4], { sshKeys: [ownKey(), otherKey], image: "ubuntu-24.04", firstBoot, open });
  };

  it("removes no node while the cloud has no successor", async () => {
    edit();
    await account.refuse(["RunInstances"]);
    const { code, text } = await project.apply();
    await account.refuse([]);
    expect([code, text]).toEqual([1, expect.stringContaining("the lab refuses RunInstances")]);
    expect(text).not.toMatch(/covey_node\S+ Destroying/);
    await expectCluster([1, 2, 3]);
  });

  it("makes the new server, lets the old node leave, and only then destroys its server", async () => {
    edit();
    const deploy = await project.apply();
    expectDone(deploy);
    const steps = [
      /aws_eip\.shop_4: Creation complete/,
      /covey_node\.shop_node-1\w+: Destroying/,
      /covey_node\.shop_node-1\w+: Destruction complete/,
      /aws_eip\.shop_1: Destroying/,
      /aws_instance\.shop_1: Destroying/,
    ].map((step) => deploy.text.search(step));
    expect(steps).not.toContain(-1);
    expect(steps).toEqual(steps.toSorted((a, b) => a - b));
    expect(deploy.text).not.toMatch(/given up|PRIVATE KEY/);
    await expectCluster([2, 3, 4]);
    const { image, host } = await account.instance("shop-node-4");
    expect(image).toBe("ami-0ubuntu2404");
    expect(await host.shell("cat /etc/first-boot")).toBe('new "one"\n');
    expectDone(await project.plan());
  });
});

it("leaves nothing in the account after a destroy", async () => {
  const destroy = await project.destroy();
  expectDone(destroy);
  expect(destroy.text).not.toMatch(/given up|PRIVATE KEY/);
  await account.followed();
  expect((await account.contents()).things).toEqual(empty);
});
