import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { attempt, run, type CommandResult } from "../../scripts/command";
import { processesOf, signalProcess } from "../../scripts/demo/processes";
import { cacheDir, dockerSocket } from "../../scripts/paths";
import { findProgram } from "../../scripts/programs";

const docker = ["-H", `unix://${dockerSocket}`];

export interface NewUserOptions {
  /** Name of the project's folder, which `covey init` also gives the cluster. */
  readonly project: string;
  /** Programs on PATH before those of the system, by name. */
  readonly programs: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** Default 15 minutes. */
  readonly commandWithinMs?: number;
}

interface Started {
  readonly child: ChildProcessWithoutNullStreams;
  readonly closed: Promise<unknown>;
  /** Its output on both streams so far. */
  readonly said: () => string;
}

/**
 * A user with an empty home and project folder, without this repository's programs and variables.
 */
export class NewUser {
  readonly folder: string;
  private readonly root = mkdtempSync(join(tmpdir(), "covey-user-"));
  readonly home = join(this.root, "home");
  /** A link to this machine's cache. */
  readonly nodeCache = join(this.home, ".cache/covey/node");
  private readonly env: NodeJS.ProcessEnv;

  constructor(private readonly options: NewUserOptions) {
    this.folder = join(this.root, options.project);
    const [bin, temporary] = ["bin", "tmp"].map((name) => join(this.root, name));
    for (const path of [this.folder, this.home, bin, temporary]) mkdirSync(path ?? "");
    for (const [name, program] of Object.entries(options.programs))
      symlinkSync(program, join(bin ?? "", name));
    // Saves each test the download of the nodes' Node.js.
    for (const path of [join(cacheDir, "node"), dirname(this.nodeCache)])
      mkdirSync(path, { recursive: true });
    symlinkSync(join(cacheDir, "node"), this.nodeCache);
    this.env = {
      HOME: this.home,
      TMPDIR: temporary,
      PATH: `${bin ?? ""}:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin`,
      // Otherwise cdktf and Terraform report each run to HashiCorp, and ask for their latest release.
      CHECKPOINT_DISABLE: "1",
      DISABLE_VERSION_CHECK: "1",
      ...options.env,
    };
  }

  /** Resolves to its output on both streams. @throws Error if the program fails */
  async runs(program: string, ...args: readonly string[]): Promise<string> {
    const result = await this.tries(program, ...args);
    const said = bothStreams(result);
    if (result.code !== 0)
      throw new Error(`${[program, ...args].join(" ")} ended with ${result.code}:\n${said}`);
    return said;
  }

  /** Starts a program, and does not wait for its end. */
  starts([program = "", ...args]: readonly string[]): Started {
    // A terminal sends its signals to a whole group of processes.
    const child = spawn(program, args, { cwd: this.folder, env: this.env, detached: true });
    let said = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (said += text));
    return { child, closed: once(child, "close"), said: () => said };
  }

  /**
   * Starts a program that never ends. When it has printed these texts, `use` runs, and then Ctrl-C.
   * @throws Error if it does not print them
   */
  async follows(
    command: readonly string[],
    texts: readonly string[],
    use?: (said: string) => Promise<void>,
  ): Promise<void> {
    const { child, closed, said } = this.starts(command);
    const shown = new Promise<void>((resolve) => {
      for (const stream of [child.stdout, child.stderr])
        stream.on("data", () => {
          if (texts.every((one) => said().includes(one))) resolve();
        });
    });
    try {
      await Promise.race([shown, closed, sleep(120_000, undefined, { ref: false })]);
      for (const text of texts) expect(said()).toContain(text);
      await use?.(said());
    } catch (cause) {
      throw new Error(`${command.join(" ")} said:\n${said().slice(-2500)}`, { cause });
    } finally {
      if (child.pid !== undefined) signalProcess(-child.pid, "SIGINT");
      await closed;
    }
  }

  tries(program: string, ...args: readonly string[]): Promise<CommandResult> {
    return this.attempt(program, args, {});
  }

  /** Runs lines of bash with further variables, up to the first that fails. */
  script(lines: string, env: NodeJS.ProcessEnv = {}): Promise<CommandResult> {
    return this.attempt("bash", ["-ec", lines], env);
  }

  private attempt(
    program: string,
    args: readonly string[],
    more: NodeJS.ProcessEnv,
  ): Promise<CommandResult> {
    const { commandWithinMs = 900_000 } = this.options;
    const options = {
      cwd: this.folder,
      env: { ...this.env, ...more },
      deadlineMs: commandWithinMs,
    };
    return attempt(program, args, options);
  }

  text(name: string): string {
    return readFileSync(join(this.folder, name), "utf8");
  }

  /** Containers, processes and files of the cluster on this machine, one line for each. */
  async remains(): Promise<readonly string[]> {
    const data = join("/var/lib/covey", this.options.project);
    const containers = await run("docker", [
      ...docker,
      ...["ps", "--all", "--format", "container {{.Names}}"],
      ...["--filter", `label=covey.cluster=${this.options.project}`],
    ]);
    return [
      ...containers.split("\n").filter((line) => line !== ""),
      ...processesOf(data).map(({ pid, command }) => `process ${pid}: ${command.slice(0, 100)}`),
      ...(existsSync(data) ? [`folder ${data}`] : []),
    ];
  }

  leave(): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}

export function programOnPath(name: string): string {
  const found = findProgram(name);
  if (found === undefined) throw new Error(`${name} is not on PATH`);
  return found;
}

/**
 * This machine's settings for npm's registry and cache. npm looks for the registry's settings
 * beside its Node.js, and some users here have another Node.js.
 */
export async function npmOfMachine(): Promise<Readonly<Record<string, string>>> {
  const valueOf = async (name: string): Promise<string> =>
    (await run("npm", ["config", "get", name])).trim();
  return {
    npm_config_globalconfig: await valueOf("globalconfig"),
    npm_config_cache: await valueOf("cache"),
  };
}

/** What a user sees of a command, without colours. */
export function bothStreams({ stdout, stderr }: CommandResult): string {
  return stripVTControlCharacters(stdout + stderr);
}
