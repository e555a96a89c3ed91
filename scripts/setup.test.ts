import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { attempt } from "./command";
import type { CommandResult } from "./command";

/** The behaviour of each program, as a shell script. undefined: the machine does not have it. */
type Tools = Readonly<Record<string, string | undefined>>;

/** A simulated machine: a copy of the script, and a PATH with only the named tools. */
class Machine {
  readonly folder = mkdtempSync(join(tmpdir(), "covey-setup-"));
  readonly bin = join(this.folder, "bin");

  constructor(tools: Tools) {
    const bin = this.bin;
    mkdirSync(bin);
    mkdirSync(join(this.folder, "scripts"));
    for (const tool of ["sh", "dirname", "sed", "head", "timeout", "cat"])
      symlinkSync(`/usr/bin/${tool}`, join(bin, tool));
    symlinkSync(process.execPath, join(bin, "node"));
    const all: Tools = {
      uname: "echo Linux",
      npm: "exit 0",
      id: "echo 1000",
      terraform: "echo Terraform v1.11.4",
      ...tools,
    };
    for (const [name, body] of Object.entries(all))
      if (body !== undefined) this.put(join("bin", name), body);
    const script = join(this.folder, "scripts/setup");
    // The script adds the system's folders to PATH, which would find this machine's real programs.
    const systemFolders = ":/usr/local/sbin:/usr/sbin:/sbin";
    writeFileSync(
      script,
      readFileSync(join(__dirname, "setup"), "utf8").replace(systemFolders, ""),
    );
  }

  put(path: string, body: string): void {
    const file = join(this.folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `#!/usr/bin/sh\n${body}\n`);
    chmodSync(file, 0o755);
  }

  setup(env: Readonly<Record<string, string>> = {}, ...args: string[]): Promise<CommandResult> {
    return attempt("/usr/bin/sh", [join(this.folder, "scripts/setup"), ...args], {
      env: { HOME: this.folder, PATH: this.bin, ...env },
    });
  }

  get changed(): boolean {
    return existsSync(join(this.folder, ".covey")) || existsSync(join(this.folder, "node_modules"));
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

describe("setup where it may not install", () => {
  let machine: Machine | undefined;
  afterEach(() => machine?.remove());

  it("names what is missing and how to get it, and changes nothing", async () => {
    machine = new Machine({ "apt-get": "exit 1" });
    const { code, stderr } = await machine.setup();
    expect(code).toBe(1);
    expect(stderr).toContain("may not install here (not root); nothing was changed. Missing:");
    for (const name of ["docker.io", "bind9-dnsutils", "curl", "busybox-static"])
      expect(stderr).toContain(name);
    // A missing Consul is no obstacle, because it is downloaded into the user's cache without an
    // installation.
    expect(stderr).not.toContain("consul");
    expect(machine.changed).toBe(false);
  });

  it("says so where there is no apt-get", async () => {
    machine = new Machine({ id: "echo 0" });
    const { code, stderr } = await machine.setup();
    expect(code).toBe(1);
    expect(stderr).toContain("cannot install here (no apt-get); nothing was changed");
  });

  it.each([
    ["npm is missing", { npm: undefined }, "npm on PATH"],
    ["the machine is no Linux", { uname: "echo Darwin" }, "this is Darwin"],
  ])("refuses, root or not, where %s", async (_name, tools, message) => {
    machine = new Machine({ id: "echo 0", "apt-get": "exit 1", ...tools });
    const { code, stderr } = await machine.setup();
    expect(code).toBe(1);
    expect(stderr).toContain(message);
    expect(machine.changed).toBe(false);
  });

  it("takes OpenTofu where Terraform is too old", async () => {
    machine = new Machine({ terraform: "echo Terraform v1.5.7", tofu: "echo OpenTofu v1.8.0" });
    expect((await machine.setup()).stderr).not.toContain("Terraform 1.8 or newer");
  });
});

/**
 * A machine that lacks only Terraform. The later steps only print which program they should use.
 */
function readyMachine(tools: Tools): Machine {
  const there = [
    "docker",
    "dig",
    "curl",
    "openssl",
    "rsync",
    "mkfs.btrfs",
    "sqlite3",
    "ip",
    "nft",
    "gpg",
    "sshd",
    "protoc",
    "busybox",
    "consul",
  ];
  const machine = new Machine({
    ...Object.fromEntries(there.map((name) => [name, "exit 0"])),
    ldd: "exit 1",
    terraform: undefined,
    ...tools,
  });
  for (const tool of ["mkdir", "ln", "rm", "cksum", "find"])
    symlinkSync(`/usr/bin/${tool}`, join(machine.bin, tool));
  writeFileSync(join(machine.folder, "package-lock.json"), "{}");
  machine.put("node_modules/.bin/tsx", 'echo "uses <$TERRAFORM_BINARY_NAME>"');
  return machine;
}

describe("setup --optional", () => {
  let machine: Machine;
  afterEach(() => {
    machine.remove();
  });
  const missingFile = (): string => join(machine.folder, ".covey/missing");

  describe.each<[string, Tools, string]>([
    ["without root", { dig: undefined, "apt-get": "exit 0" }, "apt-get install bind9-dnsutils"],
    ["without access to Docker", { docker: "exit 1", dockerd: "exit 0" }, "join the group"],
    ["on macOS", { uname: "echo Darwin" }, "this is Darwin"],
    ["where apt-get fails", { id: "echo 0", "apt-get": "exit 1" }, "zsh, which apt-get could not"],
  ])("%s", (_name, tools, message) => {
    beforeEach(() => void (machine = readyMachine(tools)));

    it("installs the npm packages, and lists what is missing", async () => {
      const { code, stdout } = await machine.setup({}, "--optional");
      expect(code).toBe(0);
      expect(stdout).toContain("installing npm packages");
      expect(stdout).not.toContain("uses <");
      expect(readFileSync(missingFile(), "utf8")).toContain(message);
    });

    it("fails in CI", async () => {
      expect((await machine.setup({ CI: "true" }, "--optional")).code).toBe(1);
    });
  });

  it("forgets a missing tool once it is there", async () => {
    machine = readyMachine({ dig: undefined });
    await machine.setup({}, "--optional");
    machine.put("bin/dig", "exit 0");
    expect((await machine.setup({}, "--optional")).stdout).toContain("uses <");
    expect(existsSync(missingFile())).toBe(false);
  });

  it("still needs npm", async () => {
    machine = readyMachine({ npm: undefined });
    expect((await machine.setup({}, "--optional")).code).toBe(1);
  });
});

describe("the Terraform that setup takes", () => {
  let machine: Machine | undefined;
  afterEach(() => machine?.remove());

  const terraform = "echo Terraform v1.11.4";
  const tofu = "echo OpenTofu v1.8.0";
  const old = "echo Terraform v1.7.5";
  const micromamba = 'echo fetched >"$HOME/fetched"';

  it.each<[string, Tools, string]>([
    ["Terraform", { terraform, tofu }, "terraform"],
    ["OpenTofu alone", { tofu }, "tofu"],
    ["OpenTofu where Terraform is too old", { terraform: old, tofu }, "tofu"],
    ["a version of two digits", { terraform: "echo Terraform v2.0.0-rc1" }, "terraform"],
  ])("is the one on PATH: %s", async (_name, tools, program) => {
    machine = readyMachine(tools);
    const { stdout } = await machine.setup();
    expect(stdout).toContain(`uses <${join(machine.bin, program)}>`);
  });

  it("is the one that TERRAFORM_BINARY_NAME names, by name or by path", async () => {
    machine = readyMachine({ terraform, "terraform-1.9": "echo Terraform v1.9.8" });
    const own = join(machine.bin, "terraform-1.9");
    for (const given of ["terraform-1.9", own, "bin/terraform-1.9"])
      expect((await machine.setup({ TERRAFORM_BINARY_NAME: given })).stdout).toContain(
        `uses <${own}>`,
      );
  });

  it("is never what an earlier setup has made, here or in another clone", async () => {
    machine = readyMachine({ terraform });
    const made = ["a/.covey/bin", "b c/.covey/bin"];
    for (const folder of made) machine.put(join(folder, "terraform"), terraform);
    const PATH = [...made.map((folder) => join(machine?.folder ?? "", folder)), machine.bin];
    const { stdout } = await machine.setup({ PATH: PATH.join(":") });
    expect(stdout).toContain(`uses <${join(machine.bin, "terraform")}>`);
  });

  it.each<[string, Tools]>([
    ["there is none", {}],
    ["there are old ones only", { terraform: old, tofu: "echo OpenTofu v1.6.2" }],
    ["what there is does not run", { terraform: "exit 126" }],
  ])("is fetched by the later steps where %s", async (_name, tools) => {
    machine = readyMachine(tools);
    expect((await machine.setup()).stdout).toContain("uses <>");
  });

  it("is not fetched where anything else is missing", async () => {
    machine = readyMachine({ micromamba, dig: undefined });
    const { code, stderr } = await machine.setup();
    expect(code).toBe(1);
    expect(stderr).toContain("bind9-dnsutils");
    expect(stderr).not.toContain("Terraform");
    expect(existsSync(join(machine.folder, "fetched"))).toBe(false);
  });

  it.each<[string, Tools, Record<string, string>, string[]]>([
    [
      "TERRAFORM_BINARY_NAME names none, whatever else there is",
      { terraform, micromamba },
      { TERRAFORM_BINARY_NAME: "terrafrom" },
      ["TERRAFORM_BINARY_NAME, which is 'terrafrom' (found: no such program)"],
    ],
    [
      "TERRAFORM_BINARY_NAME names one that is too old",
      { terraform, old },
      { TERRAFORM_BINARY_NAME: "old" },
      ["which is 'old'", "Terraform v1.7.5"],
    ],
  ])("is asked for where %s, and nothing is changed", async (_name, tools, env, messages) => {
    machine = readyMachine(tools);
    const { code, stderr } = await machine.setup(env);
    expect(code).toBe(1);
    for (const message of messages) expect(stderr).toContain(message);
    expect(existsSync(join(machine.folder, ".covey"))).toBe(false);
  });
});
