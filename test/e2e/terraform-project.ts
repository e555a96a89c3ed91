import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, CommandFailed, type CommandResult } from "../../scripts/command";
import { terraformConfig } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { type ReleasedVersion, releasedVersion } from "../../scripts/released";

export interface Outcome {
  readonly code: number;
  /** Standard output and error, without colours and frames. */
  readonly text: string;
}

interface Instance {
  readonly status?: "tainted";
  readonly attributes: Record<string, unknown>;
}

/** A Terraform configuration in its own folder, used with the real `terraform` and our provider. */
export class TerraformProject {
  /** Variables in addition to those of all projects. */
  readonly environment: Record<string, string> = {};

  /** Below the limit of the test, so that a command that hangs fails with Terraform's output. */
  deadlineMs = 240_000;

  /** @param within a command that runs Terraform, for example in another network namespace */
  constructor(
    private readonly within: readonly string[] = [],
    readonly dir = mkdtempSync(join(tmpdir(), "covey-e2e-")),
  ) {}

  write(resources: Record<string, unknown>, more: Record<string, unknown> = {}): void {
    const main = {
      terraform: { required_providers: { covey: { source: "covey/covey" } } },
      resource: resources,
      ...more,
    };
    writeFileSync(join(this.dir, "main.tf.json"), JSON.stringify(main, undefined, 2));
  }

  init(): Promise<Outcome> {
    return this.terraform("init");
  }

  /** Installs the provider of this release, or else today's. */
  async use(release?: ReleasedVersion): Promise<void> {
    this.environment["TF_CLI_CONFIG_FILE"] =
      release === undefined ? terraformConfig : (await releasedVersion(release)).terraformConfig;
    const { code, text } = await this.terraform("init", "-upgrade");
    if (code !== 0) throw new Error(text);
  }

  apply(...args: string[]): Promise<Outcome> {
    return this.terraform("apply", "-auto-approve", ...args);
  }

  /** Exit code 0: no changes; 2: changes; 1: error. */
  plan(...args: string[]): Promise<Outcome> {
    return this.terraform("plan", "-detailed-exitcode", ...args);
  }

  destroy(...args: string[]): Promise<Outcome> {
    return this.terraform("destroy", "-auto-approve", ...args);
  }

  async terraform(...args: string[]): Promise<Outcome> {
    const result = await this.#run([...args, "-no-color"]);
    return { code: result.code, text: plain(result.stdout + result.stderr) };
  }

  /**
   * The values that a command prints with `-json`, one on each line.
   * @throws CommandFailed if it fails and no value has the reason
   */
  async json<T>(command: string, ...args: string[]): Promise<T[]> {
    const result = await this.#run([command, "-json", ...args]);
    if (result.code !== 0 && !result.stdout.includes('"severity":"error"'))
      throw new CommandFailed(`terraform ${command}`, result);
    return result.stdout
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line) as T);
  }

  #run(args: readonly string[]): Promise<CommandResult> {
    const [program = "", ...words] = [...this.within, "terraform", ...args];
    return attempt(program, words, {
      cwd: this.dir,
      env: this.#environment(),
      deadlineMs: this.deadlineMs,
    });
  }

  /** Starts Terraform and does not wait for its end. `interrupt` acts like Ctrl-C. */
  start(...args: string[]): {
    interrupt(signal?: NodeJS.Signals): void;
    readonly ended: Promise<Outcome>;
  } {
    // Its own process group, so that Ctrl-C reaches Terraform and the provider, as in a terminal.
    const child = spawn("terraform", [...args, "-no-color"], {
      cwd: this.dir,
      env: this.#environment(),
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
    let text = "";
    const take = (chunk: Buffer): void => void (text += chunk.toString());
    child.stdout.on("data", take);
    child.stderr.on("data", take);
    const ended = once(child, "close").then(([code]) => ({
      code: Number(code),
      text: plain(text),
    }));
    return { interrupt: (signal = "SIGINT") => process.kill(-(child.pid ?? 0), signal), ended };
  }

  /** Attributes of a resource in the state; undefined if the state does not have it. */
  attributes(type: string, name: string): Record<string, unknown> | undefined {
    return this.instance(type, name)?.attributes;
  }

  /**
   * As `attributes`, with the status, which is "tainted" if the next apply replaces the resource.
   */
  instance(type: string, name: string): Instance | undefined {
    const state = JSON.parse(readFileSync(join(this.dir, "terraform.tfstate"), "utf8")) as {
      resources: {
        type: string;
        name: string;
        instances: Instance[];
      }[];
    };
    const found = state.resources.find((one) => one.type === type && one.name === name);
    return found?.instances[0];
  }

  #environment(): NodeJS.ProcessEnv {
    const own = { TMPDIR: this.dir, COVEY_PROVIDER_CHECK: "1" };
    return { ...projectEnvironment(), ...own, ...this.environment };
  }

  remove(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** Expects exit code 0. Otherwise the failure shows Terraform's output. */
export function expectDone(outcome: Outcome): void {
  expect(outcome.code === 0 ? "done" : outcome.text).toBe("done");
}

/** Puts each diagnostic on one line without its frame, so that tests can match it. */
function plain(text: string): string {
  return text.replace(/^[│╷╵ ]+/gmu, "").replace(/\s+/g, " ");
}
