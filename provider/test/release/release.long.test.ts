/**
 * A release's archives: reproducible, accepted by Terraform, and working without an installed
 * Node.js.
 */
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { build } from "../../../scripts/build";
import { timeHandshake } from "../../../scripts/bench/handshake";
import { attempt, run } from "../../../scripts/command";
import { binDir } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { allPlatforms, inNodesWords, ownPlatform } from "../../../scripts/release/platform";
import { release } from "../../../scripts/release/release";
import { fileDigest } from "../../src/connection";
import { createCertificate } from "../../src/plugin/handshake/certificate";
import { terraformAvailable } from "../../src/plugin/testing";
import { SshKeys, SshServer } from "../connection/ssh-server";

const version = "1.2.3";
const ours = ownPlatform();
const withTerraform = terraformAvailable() && ours !== undefined ? describe : describe.skip;
const requirement = `
terraform {
  required_providers {
    covey = { source = "registry.terraform.io/covey/covey" }
  }
}
`;
const configuration = `
resource "covey_cluster" "this" {
  name   = "released"
  voters = { a = "10.0.0.11" }
}
`;

/** A directory in which `terraform init` has verified and unpacked the archive, from a mirror. */
class Installed {
  readonly directory = mkdtempSync(join(tmpdir(), "covey-installed-"));
  readonly folder = join(
    this.directory,
    `.terraform/providers/registry.terraform.io/covey/covey/${version}/${ours ?? ""}`,
  );
  readonly program = join(this.folder, `terraform-provider-covey_v${version}`);
  /** The Node.js for nodes with this machine's platform. */
  readonly runtime = join(this.folder, "runtimes", ours === undefined ? "" : inNodesWords(ours));

  constructor(
    archive: string,
    private readonly environment: NodeJS.ProcessEnv = {},
  ) {
    const mirror = join(this.directory, "mirror/registry.terraform.io/covey/covey");
    mkdirSync(mirror, { recursive: true });
    copyFileSync(archive, join(mirror, `terraform-provider-covey_${version}_${ours ?? ""}.zip`));
    this.write(configuration);
    writeFileSync(
      join(this.directory, "cli.tfrc"),
      `provider_installation {\n  filesystem_mirror {\n    path = "${join(this.directory, "mirror")}"\n  }\n}\n`,
    );
  }

  write(resources: string): void {
    writeFileSync(join(this.directory, "main.tf"), `${requirement}${resources}`);
  }

  async terraform(path: string | undefined, ...args: string[]): Promise<string> {
    const terraform = (await run("sh", ["-c", "command -v terraform"])).trim();
    return run(terraform, [...args, "-no-color", "-input=false"], {
      cwd: this.directory,
      env: {
        ...process.env,
        ...this.environment,
        PATH: path,
        TMPDIR: this.directory,
        CHECKPOINT_DISABLE: "1",
        TF_CLI_CONFIG_FILE: join(this.directory, "cli.tfrc"),
      },
      deadlineMs: 120_000,
    });
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

withTerraform("a release", () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-release-test-"));
  const [first, second] = [join(directory, "first"), join(directory, "second")];
  const { pem } = createCertificate(new Date());
  let complete: Installed;
  let launched: Installed;

  beforeAll(async () => {
    await build();
    const platforms = allPlatforms.filter((one) => one === ours || one.startsWith("darwin"));
    for (const into of [first, second])
      await release({
        version,
        platforms,
        directory: into,
        fingerprint: undefined,
        say: () => undefined,
      });
    complete = new Installed(join(first, `terraform-provider-covey_${version}_${ours ?? ""}.zip`));
    launched = new Installed(join(first, `terraform-provider-covey_${version}_darwin_arm64.zip`));
    await complete.terraform(process.env["PATH"], "init");
    await launched.terraform(process.env["PATH"], "init");
  }, 600_000);

  afterAll(() => {
    complete.remove();
    launched.remove();
    rmSync(directory, { recursive: true, force: true });
  });

  it("has the checksum of every file, the manifest's included", async () => {
    const sums = `terraform-provider-covey_${version}_SHA256SUMS`;
    const checked = await run("sha256sum", ["--check", "--strict", sums], { cwd: first });
    expect(checked).toContain(`terraform-provider-covey_${version}_manifest.json: OK`);
    expect(checked.trim().split("\n")).toHaveLength(4);
    const manifest = `terraform-provider-covey_${version}_manifest.json`;
    expect(JSON.parse(readFileSync(join(first, manifest), "utf8"))).toEqual({
      version: 1,
      metadata: { protocol_versions: ["6.0"] },
    });
  });

  it("comes with the license of the Node.js it holds", () => {
    for (const { folder } of [complete, launched])
      expect(readFileSync(join(folder, "LICENSE.node"), "utf8")).toMatch(
        /^Node\.js is licensed for use/u,
      );
  });

  it("is the same to the last byte when it is made again", () => {
    const sums = `terraform-provider-covey_${version}_SHA256SUMS`;
    expect(readFileSync(join(second, sums), "utf8")).toBe(readFileSync(join(first, sums), "utf8"));
  });

  it("plans where there is no Node.js at all", async () => {
    expect(await complete.terraform("/nowhere", "plan")).toContain(
      "covey_cluster.this will be created",
    );
  }, 120_000);

  it("shakes hands, with the Node.js it brings and with the machine's", async () => {
    expect(await timeHandshake(complete.program, pem)).toBeGreaterThan(0);
    expect(await timeHandshake(launched.program, pem)).toBeGreaterThan(0);
  }, 60_000);

  it("plans with the Node.js of the machine where it brings none for it", async () => {
    const planned = await launched.terraform(process.env["PATH"], "plan");
    expect(planned).toContain("covey_cluster.this will be created");
  }, 120_000);

  it("brings the Node.js of the agent that it carries", async () => {
    const flags = ["--no-compilation-cache"];
    const env = { PATH: "/nowhere", NODE_OPTIONS: "--max-semi-space-size=16" };
    const agent = join(complete.folder, "covey.js");
    const told = await run(complete.runtime, [...flags, agent, "--version"], { env });
    expect(told).toMatch(/^\d+\.\d+\.\d+\n$/u);
    const refused = await attempt(complete.runtime, [...flags, agent, "agent"], { env });
    expect(refused.stderr).toContain("required option '--config <file>' not specified");
  }, 60_000);

  it("installs its Node.js on a machine that has no other", async () => {
    const data = join(complete.directory, "n1");
    const path = projectEnvironment()["PATH"];
    complete.write(`
resource "covey_cluster" "this" {
  name   = "released"
  voters = { n1 = "127.0.80.1" }
}
resource "covey_node" "n1" {
  name     = "n1"
  cluster  = covey_cluster.this.join_key
  data_dir = "${data}"
  local    = {}
}
`);
    try {
      expect(await complete.terraform(path, "apply", "-auto-approve")).toContain("2 added");
      const agent = Number.parseInt(readFileSync(join(data, "agent.pid"), "utf8"), 10);
      const runtime = readlinkSync(`/proc/${agent}/exe`);
      expect(await fileDigest(runtime)).toBe(await fileDigest(complete.runtime));
    } finally {
      expect(await complete.terraform(path, "destroy", "-auto-approve")).toContain("2 destroyed");
    }
  }, 240_000);

  it("brings a Linux machine the Node.js for it from a Mac, and finds it unchanged then", async () => {
    const preloaded = join(directory, "mac.js");
    const mac = { platform: "darwin", arch: "arm64" };
    writeFileSync(
      preloaded,
      Object.entries(mac)
        .map(
          ([name, value]) => `Object.defineProperty(process, "${name}", { value: "${value}" });\n`,
        )
        .join(""),
    );
    const onMac = new Installed(
      join(first, `terraform-provider-covey_${version}_darwin_arm64.zip`),
      { NODE_OPTIONS: `--require ${preloaded}` },
    );
    const keys = new SshKeys();
    const server = await SshServer.start(keys);
    const data = join(onMac.directory, "n1");
    const path = process.env["PATH"];
    onMac.write(`
resource "covey_cluster" "this" {
  name   = "released-mac"
  voters = { n1 = "127.0.80.2" }
}
resource "covey_node" "n1" {
  name          = "n1"
  cluster       = covey_cluster.this.join_key
  data_dir      = "${data}"
  consul_binary = "${join(binDir, "consul")}"
  without       = ["firewall"]
  prepare       = false
  ssh = {
    host             = "127.0.0.1"
    port             = ${server.port}
    user             = "${userInfo().username}"
    private_key_file = "${keys.user}"
    host_key         = "${keys.publicKey(keys.host).trim()}"
  }
}
`);
    try {
      await onMac.terraform(path, "init");
      expect(await onMac.terraform(path, "apply", "-auto-approve")).toContain("2 added");
      const agent = Number.parseInt(readFileSync(join(data, "agent.pid"), "utf8"), 10);
      const runtime = readlinkSync(`/proc/${agent}/exe`);
      expect(await fileDigest(runtime)).toBe(await fileDigest(complete.runtime));
      expect(await onMac.terraform(path, "plan")).toContain("No changes.");
    } finally {
      expect(await onMac.terraform(path, "destroy", "-auto-approve")).toContain("2 destroyed");
      await server.stop();
      keys.remove();
      onMac.remove();
    }
  }, 240_000);

  it("says what it needs where Node.js is missing or too old", async () => {
    const missing = await attempt(launched.program, [], { env: { PATH: "/nowhere" } });
    expect(missing.code).toBe(1);
    expect(missing.stderr).toBe(
      "terraform-provider-covey needs Node.js 26 or newer and finds no 'node': install it, or set COVEY_NODE to the path of one.\n",
    );
    const old = join(launched.directory, "old.js");
    writeFileSync(
      old,
      `Object.defineProperty(process, "versions", { value: { node: "18.20.4" } });\n`,
    );
    const tooOld = await attempt(launched.program, [], {
      env: { PATH: process.env["PATH"], NODE_OPTIONS: `--require ${old}` },
    });
    expect(tooOld.code).toBe(1);
    expect(tooOld.stderr).toMatch(
      /^terraform-provider-covey needs Node\.js 26 or newer, and .*: install/u,
    );
  });
});
