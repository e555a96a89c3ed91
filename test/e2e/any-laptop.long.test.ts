/**
 * The packed package on two laptops: one reports macOS, and one has an Arm Node.js under qemu-user.
 * They share a cluster of two x86 servers behind NAT.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { pinnedNodes } from "../../provider/src/connection/supply/pinned-node";
import { Lab } from "../../scripts/lab/lab";
import { binDir, demoImage, providerSource, providerVersion } from "../../scripts/paths";
import { packForNpm } from "../../scripts/release/npm-package";
import { armNode, armRoot, ensureArmRoot } from "./any-laptop/arm-root";
import { NewUser, npmOfMachine, programOnPath } from "./new-user";

jest.setTimeout(1_200_000);

const stack = "cdktf.out/stacks/shop";
const bin = "node_modules/.bin/covey";
let mac: NewUser;
let arm: NewUser;
let lab: Lab;

function laptop(project: string, node: string, env: Record<string, string>): NewUser {
  const tools = { npm: programOnPath("npm"), terraform: join(binDir, "terraform") };
  const ssh = join(__dirname, "ssh-of-home.sh");
  return new NewUser({ project, programs: { ...tools, ssh, node }, env });
}

function giveKey({ home }: NewUser, name: string): void {
  const at = (file: string): string => join(home, ".ssh", file);
  fs.mkdirSync(at(""));
  fs.copyFileSync(lab.state.keyFile, at(name));
  fs.writeFileSync(
    at("config"),
    `IdentityFile ${at(name)}\nUserKnownHostsFile ${at("known_hosts")}\n`,
  );
}

function init(...options: string[]): Promise<string> {
  const hosts = lab.hosts.map(({ publicAddress }) => `root@${publicAddress}`);
  return mac.runs(bin, "init", "--no-install", ...options, ...hosts);
}

/** Without tsx and the engine's command, whose native parts would not run under the disguise. */
async function synth(user: NewUser, platform: string, from = "", to = ""): Promise<void> {
  const program = user
    .text("main.ts")
    .replace("nginx:stable", `${lab.state.registry}/${demoImage}`);
  expect(program).toContain(from);
  fs.writeFileSync(join(user.folder, "main.mjs"), program.replace(from, to));
  await user.runs("node", "main.mjs");
  // Terraform knows its real platform.
  const plugins = join(user.folder, stack, "terraform.d/plugins", providerSource, providerVersion);
  fs.cpSync(join(plugins, platform), join(plugins, "linux_amd64"), { recursive: true });
  await terraform(user, "init");
}

function terraform(user: NewUser, ...words: string[]): Promise<string> {
  return user.runs("env", "-C", stack, "terraform", ...words, "-no-color");
}

beforeAll(async () => {
  mac = laptop("shop", process.execPath, {
    ...(await npmOfMachine()),
    NODE_OPTIONS: `--require "${join(__dirname, "any-laptop/as-macos.cjs")}"`,
  });
  arm = laptop("My Shop", armNode, { ARM_ROOT: armRoot });
  for (const user of [mac, arm]) fs.unlinkSync(user.nodeCache);
  lab = new Lab(join(mac.home, "../lab"));
  await ensureArmRoot();
  await mac.runs("npm", "init", "-y");
  const packages = [await packForNpm(mac.home), "cdktf@0.21", "constructs@10.6"];
  await mac.runs("npm", "install", "--no-audit", "--no-fund", ...packages);
  await lab.up({ hosts: 2, diskMib: 4096, cloud: true });
  giveKey(mac, "id_ed25519");
  giveKey(arm, "work");
});

afterAll(async () => {
  await lab.down();
  for (const user of [mac, arm]) user.leave();
});

test("on a Mac, covey init without hosts says what to do instead", async () => {
  await expect(mac.runs(bin, "init")).rejects.toThrow("nodes need Linux and this is macOS");
});

test("covey init trusts no unknown host key by itself", async () => {
  await expect(init()).rejects.toThrow("its host key is unknown");
  expect(fs.existsSync(join(mac.home, ".ssh/known_hosts"))).toBe(false);
  expect(fs.existsSync(join(mac.folder, "main.ts"))).toBe(false);
});

test("covey init finds the private network", async () => {
  const addresses = lab.hosts.map(({ address }) => address).join(", ");
  const said = await init("--accept-new-host-keys");
  expect(said).toContain(`private network, so the nodes use ${addresses}`);
});

test("a node with the public address is refused, with the addresses that its machine has", async () => {
  const { address, publicAddress } = lab.host("h1");
  await synth(mac, "darwin_arm64", `"${address}"`, `"${publicAddress}"`);
  const said = await terraform(mac, "plan").catch(String);
  expect(said.replaceAll(/\s+/g, " ")).toMatch(new RegExp(`behind NAT\\. It has .*${address} \\(`));
});

test("the Mac downloads the pinned Node.js, and installs nodes that run the service", async () => {
  await synth(mac, "darwin_arm64");
  await terraform(mac, "apply", "-auto-approve");
  expect(await mac.runs(bin, "services")).toMatch(/web +\S+ +running +3 +3 +3/);
  const sum = await lab.host("h1").shell('sha256sum < "$(cat /var/lib/covey/shop/*/runtime)"');
  expect(sum).toContain(pinnedNodes.linux_amd64.hash);
  expect(await terraform(mac, "plan")).toContain("No changes");
});

test("the Arm laptop, with another home, folder and key file, plans no change and downloads nothing", async () => {
  expect(await arm.runs("node", "-p", "process.arch")).toBe("arm64\n");
  await mac.runs(
    "cp",
    "-a",
    "package.json",
    "node_modules",
    "main.ts",
    "terraform.shop.tfstate",
    arm.folder,
  );
  await mac.runs("cp", join(mac.home, ".ssh/known_hosts"), join(arm.home, ".ssh"));
  await synth(arm, "linux_arm64");
  const said = await terraform(arm, "plan");
  expect(said).toContain("No changes");
  // A plan also stays empty if it cannot reach the machines, but then it warns of that too.
  expect(said.match(/Warning: .*/g)).toEqual(["Warning: Keep a copy of the recovery file"]);
  expect(fs.existsSync(arm.nodeCache)).toBe(false);
});

test("the agent runs on the Node.js for Arm, and joins the cluster", async () => {
  const host = lab.host("h2");
  await host.exec(["ln", "-s", armRoot, "/tmp/arm"]);
  const [line = "", second] = /^ {2}2: (.*),\n\}\);/m.exec(mac.text("main.ts")) ?? [];
  const emulated = `});\ncluster.addNodes("node", { 2: ${second} }, { runtime: "${armNode}" });`;
  await synth(mac, "darwin_arm64", line, emulated);
  expect(await terraform(mac, "apply", "-auto-approve")).toContain("0 added, 1 changed");
  expect(await host.shell("ps -eww -o args")).toMatch(/qemu-aarch64-static .*covey\.js agent/);
  expect(await mac.runs(bin, "nodes")).toMatch(/node-2 .*alive/);
});
