/** Finds the user's project, and makes the configuration that Terraform runs. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { parseObject, upwards } from "../look";
import { projectFile } from "../project-clusters";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";

export interface Project {
  /** Where the program and a local state are. */
  readonly folder: string;
  /** Where Terraform runs. */
  readonly root: string;
  readonly varFiles: readonly string[];
}

export interface ProjectOptions {
  readonly stack?: string;
  readonly varFile?: string;
}

/** The files that cdktf passes on to Terraform, in this order. */
const variableFiles = [/^terraform\.tfvars(\.json)?$/, /\.auto\.tfvars(\.json)?$/];

export function openProject(terminal: Terminal, { stack, varFile }: ProjectOptions): Project {
  const folder = upwards(terminal.folder).find((one) =>
    readdirSync(one).some((name) => projectFile.test(name) && name !== "cdk.tf.json"),
  );
  if (folder === undefined)
    throw new UsageError(
      `${terminal.folder} is not in a project: run this where cdktf.json or the .tf files are`,
    );
  const given = varFile === undefined ? [] : [resolve(terminal.folder, varFile)];
  const names = readdirSync(folder).sort();
  if (!names.includes("cdktf.json")) return { folder, root: folder, varFiles: given };
  synthesize(folder, terminal);
  const found = variableFiles.flatMap((pattern) => names.filter((name) => pattern.test(name)));
  const varFiles = [...found.map((name) => join(folder, name)), ...given];
  return { folder, root: rootOf(folder, stack), varFiles };
}

/** The path of the first of these programs in the first folder that has one. */
export function findProgram(names: readonly string[], path: string): string | undefined {
  const paths = path.split(delimiter).flatMap((one) => names.map((name) => resolve(one, name)));
  return paths.find((one) => existsSync(one));
}

function synthesize(cwd: string, { env, error }: Terminal): void {
  const PATH = [env["PATH"], join(cwd, "node_modules/.bin")].join(delimiter);
  const engine = findProgram(["cdktn", "cdktf"], PATH);
  if (engine === undefined)
    throw new UsageError(`neither cdktf nor cdktn is installed in ${cwd}: run 'npm install' first`);
  error("covey: running the program\n");
  const ended = spawnSync(engine, ["synth"], { cwd, env: { ...env, PATH }, encoding: "utf8" });
  if (ended.status !== 0)
    throw new Error(`the program failed:\n${ended.error?.message ?? ended.stdout + ended.stderr}`);
}

function rootOf(folder: string, stack: string | undefined): string {
  const read = (file: string): object => parseObject(readFileSync(file, "utf8")) ?? {};
  const { output = "cdktf.out" } = read(join(folder, "cdktf.json")) as { output?: string };
  const { stacks = {} } = read(resolve(folder, output, "manifest.json")) as {
    stacks?: Record<string, { workingDirectory: string }>;
  };
  const [one, other] = Object.entries(stacks).filter(([name]) => name === (stack ?? name));
  if (!one || other)
    throw new UsageError(
      `name one of the program's stacks by --stack: ${Object.keys(stacks).join(", ")}`,
    );
  return resolve(folder, output, one[1].workingDirectory);
}
