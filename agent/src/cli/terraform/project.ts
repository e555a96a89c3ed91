/** Finds the user's project, with its stacks and their variables. */
import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseObject, upwards } from "../look";
import { projectFile } from "../project-clusters";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import { type Synthesized, synthesize } from "./synthesize";

/** A project of .tf files is one stack, with an empty name. */
export interface Stack extends Synthesized {
  /** Where the program and a local state are. */
  readonly folder: string;
  /** Terraform's options `-var-file` and `-var`. A later one wins. */
  readonly variables: readonly string[];
}

export interface VariableOptions {
  readonly varFile?: readonly string[];
  readonly var?: readonly string[];
}

/** The files that cdktf passes on to Terraform, in this order. */
const variableFiles = [
  /^terraform\.tfvars$/,
  /^terraform\.tfvars\.json$/,
  /^[^.].*\.auto\.tfvars$/,
  /^[^.].*\.auto\.tfvars\.json$/,
];

const signsOfUse = ["cdktf.json", ".terraform", "terraform.tfstate"];

/** Runs the project's program, if it has one. */
export async function stacksOfProject(
  terminal: Terminal,
  options: VariableOptions,
): Promise<Stack[]> {
  const folder = projectAround(terminal.folder);
  const given = givenVariables(terminal.folder, options);
  const names = readdirSync(folder).sort();
  if (!names.includes("cdktf.json"))
    return [{ name: "", folder, root: folder, variables: given, dependencies: [], remarks: [] }];
  const files = variableFiles.flatMap((pattern) => names.filter((name) => pattern.test(name)));
  const all = [...files.map((name) => `-var-file=${join(folder, name)}`), ...given];
  const stacks = await synthesize(folder, terminal);
  // Terraform refuses a `-var` that a stack does not declare. That helps only if no stack does.
  const isOfOthers = (word: string, stack: Synthesized): boolean =>
    !declares(stack, word) && stacks.some((other) => declares(other, word));
  return stacks.map((one) => ({
    ...one,
    folder,
    variables: all.filter((word) => !isOfOthers(word, one)),
  }));
}

function projectAround(start: string): string {
  const has = (folder: string, pattern: RegExp): boolean =>
    readdirSync(folder).some((name) => pattern.test(name) && name !== "cdk.tf.json");
  const folder = upwards(start).find((one) => has(one, projectFile));
  if (folder === undefined)
    throw new UsageError(
      `${start} is not in a project: run this where cdktf.json or the .tf files are, or make a project by 'covey init'`,
    );
  // A module's folder has .tf files too, but Terraform has never run in it.
  const outer = upwards(folder).find((one) =>
    signsOfUse.some((name) => existsSync(join(one, name))),
  );
  if (outer === undefined || outer === folder) return folder;
  throw new UsageError(
    `${folder} may be a module of the project in ${outer}: run this there. If it is a project of its own, first run 'terraform init' in it`,
  );
}

function declares({ written }: Synthesized, word: string): boolean {
  const [, name] = /^-var=([^=]*)/.exec(word) ?? [];
  if (name === undefined) return false;
  const { variable = {} } = (parseObject(written?.text) ?? {}) as { readonly variable?: object };
  return Object.hasOwn(variable, name);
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
