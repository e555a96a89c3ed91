/** Finds the user's project, and makes the configurations that Terraform runs. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { textOf } from "../../lib/files/index";
import { parseObject, upwards } from "../look";
import { projectFile } from "../project-clusters";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";

export interface Stack {
  /** Empty in a plain Terraform project. */
  readonly name: string;
  /** Where the program and a local state are. */
  readonly folder: string;
  /** Where Terraform runs. */
  readonly root: string;
  /** Terraform's options `-var-file` and `-var`. A later one wins. */
  readonly variables: readonly string[];
  /** The stacks whose outputs it reads. */
  readonly dependencies: readonly string[];
  readonly warnings: readonly string[];
}

export interface VariableOptions {
  readonly varFile?: readonly string[];
  readonly var?: readonly string[];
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
  readonly stacks: Readonly<Record<string, Synthesized>>;
}

interface Synthesized {
  readonly workingDirectory: string;
  readonly dependencies?: readonly string[];
  readonly annotations?: readonly Record<"constructPath" | "message", string>[];
}

const defaultOutput = "cdktf.out";
/** The files that cdktf passes on to Terraform, in this order. */
const variableFiles = [
  /^terraform\.tfvars$/,
  /^terraform\.tfvars\.json$/,
  /^[^.].*\.auto\.tfvars$/,
  /^[^.].*\.auto\.tfvars\.json$/,
];

/** Runs the project's program, if it has one. */
export function stacksOfProject(terminal: Terminal, options: VariableOptions): Stack[] {
  const folder = upwards(terminal.folder).find((one) =>
    readdirSync(one).some((name) => projectFile.test(name) && name !== "cdk.tf.json"),
  );
  if (folder === undefined)
    throw new UsageError(
      `${terminal.folder} is not in a project: run this where cdktf.json or the .tf files are, or make a project by 'covey init'`,
    );
  const given = givenVariables(terminal.folder, options);
  const names = readdirSync(folder).sort();
  if (!names.includes("cdktf.json"))
    return [{ name: "", folder, root: folder, variables: given, dependencies: [], warnings: [] }];
  const files = variableFiles.flatMap((pattern) => names.filter((name) => pattern.test(name)));
  const variables = [...files.map((name) => `-var-file=${join(folder, name)}`), ...given];
  const { output, stacks } = synthesize(folder, terminal.env);
  return Object.entries(stacks).map(([name, one]) => ({
    name,
    folder,
    root: resolve(folder, output, one.workingDirectory),
    variables,
    dependencies: one.dependencies ?? [],
    warnings: (one.annotations ?? []).map((note) => `${note.constructPath}: ${note.message}`),
  }));
}

function givenVariables(folder: string, options: VariableOptions): string[] {
  const files = (options.varFile ?? []).map((file) => resolve(folder, file));
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new UsageError(`--var-file: ${missing} does not exist`);
  const values = options.var ?? [];
  // The message leaves the text out, because it may be a secret.
  if (!values.every((one) => one.includes("=")))
    throw new UsageError("--var needs a name and a value, as in --var branch=main");
  return [...files.map((file) => `-var-file=${file}`), ...values.map((one) => `-var=${one}`)];
}

function synthesize(folder: string, env: Terminal["env"]): Manifest & { readonly output: string } {
  const file = join(folder, "cdktf.json");
  const settings: Settings = parseObject(textOf(file)) ?? {};
  const { app, output = defaultOutput } = settings;
  if (app === undefined)
    throw new UsageError(
      `${file} is not JSON, or has no "app" that says what to run, such as "node --import tsx main.ts"`,
    );
  const manifestFile = resolve(folder, output, "manifest.json");
  // Otherwise a program that forgets `app.synth()` would deploy its former version.
  rmSync(manifestFile, { force: true });
  const { status } = spawnSync(app, {
    cwd: folder,
    shell: true,
    env: programEnvironment(folder, settings, env),
    stdio: ["ignore", 2, 2],
  });
  if (status !== 0) {
    const lacksPackages = !upwards(folder).some((one) => existsSync(join(one, "node_modules")));
    throw new Error(
      `the program failed, so nothing was changed. ${lacksPackages ? "Run 'npm install' first" : `Its command is: ${app}`}`,
    );
  }
  const manifest = parseObject(textOf(manifestFile)) as Manifest | undefined;
  if (!manifest)
    throw new Error(
      `the program has not written ${manifestFile}. It must end with app.synth(), and "output" in cdktf.json must name the App's 'outdir'`,
    );
  return { ...manifest, output };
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
