/** Runs a project's program as `cdktf synth` does, without the time that cdktf needs to start. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { textOf } from "../../lib/files/index";
import { parseObject, upwards } from "../look";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";

export interface Synthesized {
  readonly name: string;
  /** Where Terraform runs. */
  readonly root: string;
  /** The stacks whose outputs it reads. */
  readonly dependencies: readonly string[];
  /** The program's annotations. */
  readonly remarks: readonly { readonly isWarning: boolean; readonly text: string }[];
  /** The file that the program has written, and its text. Another run of the program overwrites it. */
  readonly written?: { readonly file: string; readonly text: string | undefined };
}

/** The fields of cdktf.json that reach a program. */
interface Settings {
  readonly app?: string;
  readonly output?: string;
  readonly context?: object;
  readonly targetVersions?: object;
  readonly terraformModules?: readonly (string | { readonly source: string })[];
}

interface Manifest {
  readonly stacks: Readonly<Record<string, Listed>>;
}

interface Listed {
  readonly workingDirectory: string;
  readonly synthesizedStackPath: string;
  readonly dependencies?: readonly string[];
  readonly annotations?: readonly Record<"constructPath" | "level" | "message", string>[];
}

const defaultOutput = "cdktf.out";
const turnEveryMs = 100;

export async function synthesize(folder: string, terminal: Terminal): Promise<Synthesized[]> {
  const file = join(folder, "cdktf.json");
  const settings: Settings = parseObject(textOf(file)) ?? {};
  const { app } = settings;
  if (app === undefined)
    throw new UsageError(
      `${file} is not JSON, or has no "app" that says what to run, such as "node --import tsx main.ts"`,
    );
  const output = resolve(folder, settings.output ?? defaultOutput);
  const turn = await takeTurn(output, terminal);
  try {
    const manifestFile = join(output, "manifest.json");
    // Otherwise a program that forgets `app.synth()` would deploy its former version.
    rmSync(manifestFile, { force: true });
    runProgram(app, folder, programEnvironment(folder, settings, terminal.env));
    return stacksIn(manifestFile, output);
  } finally {
    rmSync(turn, { force: true });
  }
}

/** Two programs that ran at once would each read the other's stacks. Returns the file to remove. */
async function takeTurn(output: string, { error }: Terminal): Promise<string> {
  const file = join(output, "covey.pid");
  mkdirSync(output, { recursive: true });
  for (let tries = 0; ; tries++) {
    try {
      writeFileSync(file, `${process.pid}`, { flag: "wx" });
      return file;
    } catch (cause) {
      if ((cause as NodeJS.ErrnoException).code !== "EEXIST") throw cause;
    }
    await sleep(turnEveryMs);
    const pid = textOf(file);
    if (pid === undefined) continue;
    if (!isRunning(Number(pid))) rmSync(file, { force: true });
    else if (tries === 0) error(`covey: waiting while process ${pid} runs the program (${file})\n`);
  }
}

function isRunning(pid: number): boolean {
  try {
    // In a container, a killed command may have had this process's number.
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function runProgram(app: string, cwd: string, env: Terminal["env"]): void {
  if (spawnSync(app, { cwd, env, shell: true, stdio: ["ignore", 2, 2] }).status === 0) return;
  const hasPackages = upwards(cwd).some((one) => existsSync(join(one, "node_modules")));
  throw new Error(
    `the program failed, so nothing was changed. ${hasPackages ? `Its command is: ${app}` : "Run 'npm install' first"}`,
  );
}

function stacksIn(manifestFile: string, output: string): Synthesized[] {
  const manifest = parseObject(textOf(manifestFile)) as Manifest | undefined;
  if (!manifest)
    throw new Error(
      `the program has not written ${manifestFile}. It must end with app.synth(), and "output" in cdktf.json must name the App's 'outdir'`,
    );
  return Object.entries(manifest.stacks).map(([name, one]) => {
    const file = resolve(output, one.synthesizedStackPath);
    return {
      name,
      root: resolve(output, one.workingDirectory),
      dependencies: one.dependencies ?? [],
      remarks: (one.annotations ?? []).map(({ constructPath, level, message }) => ({
        isWarning: !level.endsWith("info"),
        text: `${constructPath}: ${message}`,
      })),
      written: { file, text: textOf(file) },
    };
  });
}

/** The environment that cdktf gives a program, so that both commands get the same configuration. */
function programEnvironment(folder: string, settings: Settings, env: Terminal["env"]) {
  const { output = defaultOutput, context, targetVersions, terraformModules = [] } = settings;
  const own = { ...context, ...(targetVersions && { targetVersions }) };
  const cdktfRelativeModules = terraformModules.filter((one) =>
    /^\.\.?\//.test(typeof one === "string" ? one : one.source),
  );
  const used = Object.keys(own).length > 0 ? own : parseObject(env["CDKTF_CONTEXT_JSON"]);
  return {
    // Compiling the libraries takes a fifth of a small program's time.
    NODE_COMPILE_CACHE: resolve(folder, output, "compiled"),
    ...Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith("TF_VAR_"))),
    PATH: [join(folder, "node_modules/.bin"), env["PATH"]].join(delimiter),
    CDKTF_OUTDIR: output,
    CDKTF_CONTEXT_JSON: JSON.stringify({ ...used, cdktfRelativeModules }),
    SYNTH_HCL_OUTPUT: "false",
  };
}
