import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { checkVariable } from "../../provider/src/plugin/handshake/environment";
import { TerraformWorkspace } from "../../provider/src/plugin/testing";
import type { TerraformOptions } from "../../provider/src/plugin/testing";
import { run } from "../command";
import { projectEnvironment } from "../project-environment";

/** A kind of resource of which a plan can have any number. */
export interface PlannedKind {
  /** The name in the table of results. */
  readonly name: string;
  /** The type in the configuration. */
  readonly type: string;
  /** Undefined: built into Terraform. */
  readonly provider: Pick<TerraformOptions, "bundle" | "files" | "address"> | undefined;
  /** HCL that precedes all resources. */
  readonly preamble?: string;
  /** HCL in the block of the resource with this number. */
  body(index: number): string;
}

/** The cost of one `terraform plan`. */
export interface PlanCost {
  readonly wallMs: number;
  /** CPU time of Terraform itself, user and system. */
  readonly terraformCpuMs: number;
  /** CPU time of all the provider's processes together. */
  readonly providerCpuMs: number;
  /** Memory of the largest of the provider's processes, in 10^6 bytes. */
  readonly providerRssMb: number;
  readonly providerProcesses: number;
}

interface ProcessUsage {
  readonly cpuMs: number;
  readonly rssMb: number;
}

const planDeadlineMs = 300_000;

/**
 * Loaded into every Node.js program that Terraform starts; writes the program's usage to a file
 * when it ends. `maxRSS` would not do, because Linux includes the memory that Terraform had when it
 * started the program.
 */
const recorder = `
process.once("exit", () => {
  const { readFileSync, writeFileSync } = require("node:fs");
  const { userCPUTime, systemCPUTime } = process.resourceUsage();
  const peakKib = Number(/^VmHWM:\\s+(\\d+) kB$/m.exec(readFileSync("/proc/self/status", "utf8"))[1]);
  const usage = { cpuMs: (userCPUTime + systemCPUTime) / 1000, rssMb: (peakKib * 1024) / 1e6 };
  writeFileSync(require("node:path").join(__dirname, process.pid + ".usage"), JSON.stringify(usage));
});
`;

/** Plans the creation of resources of one kind repeatedly, in its own directory. */
export class PlanRun {
  readonly #workspace: TerraformWorkspace;
  readonly #records = mkdtempSync(join(tmpdir(), "covey-bench-usage-"));

  constructor(private readonly kind: PlannedKind) {
    const preload = join(this.#records, "record.js");
    writeFileSync(preload, recorder);
    const served = {
      bundle: process.execPath,
      address: "example.invalid/acme/none",
      ...kind.provider,
    };
    this.#workspace = new TerraformWorkspace({
      ...served,
      environment: {
        // With this variable each Node.js reads all public CAs before it starts, which can take
        // longer than everything else.
        NODE_EXTRA_CA_CERTS: "",
        PATH: projectEnvironment()["PATH"] ?? "",
        // As users run it: only tests check each answer against Terraform's contract.
        [checkVariable(basename(served.address))]: "",
        NODE_OPTIONS: `--require ${preload}`,
        TF_LOG_CORE: "",
        TF_LOG_PROVIDER: "",
        TF_LOG_PATH: "",
      },
    });
  }

  async prepare(count: number): Promise<void> {
    const { type, provider } = this.kind;
    const source = provider?.address ?? "terraform.io/builtin/terraform";
    const local = source.split("/").at(-1) ?? "";
    const blocks = Array.from(
      { length: count },
      (_, index) => `resource "${type}" "r${index}" {\n${this.kind.body(index)}\n}\n`,
    );
    const needs = `terraform {\n  required_providers {\n    ${local} = { source = "${source}" }\n  }\n}\n`;
    this.#workspace.configure(needs + (this.kind.preamble ?? "") + blocks.join(""));
    await this.#workspace.init();
  }

  /**
   * @throws CommandFailed when the plan fails; Error when a provider ended without a measurement
   */
  async plan(): Promise<PlanCost> {
    // The shell's times of its children include their children, because Terraform waits for its
    // plugins.
    const script = `"$@" >&2 || exit $?; times`;
    const args = ["terraform", "plan", "-input=false", "-no-color", "-lock=false"];
    const startedMs = performance.now();
    const stdout = await run("sh", ["-c", script, "sh", ...args], {
      cwd: this.#workspace.directory,
      env: this.#workspace.environment,
      deadlineMs: planDeadlineMs,
    });
    const wallMs = performance.now() - startedMs;
    const usages = this.#takeRecords();
    if (usages.length === 0 && this.kind.provider !== undefined)
      throw new Error(`no process of the provider of ${this.kind.name} told what it used`);
    const providerCpuMs = usages.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
    return {
      wallMs,
      terraformCpuMs: childrenCpuMs(stdout) - providerCpuMs,
      providerCpuMs,
      providerRssMb: Math.max(0, ...usages.map(({ rssMb }) => rssMb)),
      providerProcesses: usages.length,
    };
  }

  remove(): void {
    this.#workspace.remove();
    rmSync(this.#records, { recursive: true, force: true });
  }

  #takeRecords(): ProcessUsage[] {
    const files = readdirSync(this.#records).filter((name) => name.endsWith(".usage"));
    return files.map((name) => {
      const file = join(this.#records, name);
      const usage = JSON.parse(readFileSync(file, "utf8")) as ProcessUsage;
      rmSync(file);
      return usage;
    });
  }
}

/**
 * Reads the output of `times` (POSIX): the shell's user and system time, then its children's, as
 * `0m1.250000s`.
 */
export function childrenCpuMs(times: string): number {
  const found = [...times.matchAll(/(\d+)m(\d+[.,]\d+)s/gu)].map(
    ([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds?.replace(",", ".")),
  );
  const [, , user, system] = found;
  if (user === undefined || system === undefined)
    throw new Error(`the shell's times are not understood: ${JSON.stringify(times)}`);
  return (user + system) * 1000;
}
