import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { networkInProgram } from "../../../cli/init/plan-program";
import type { Terminal } from "../../../cli/terminal";
import { replaceFileSync } from "../../../lib/files/index";
import type { Imported } from "../program";
import { pathFrom } from "./context";
import { diskFiles } from "./load/disk-files";
import { loadProject } from "./load/load";
import type { WithValues } from "./remembering-program";
import { LocalDocker } from "./local-docker";
import { diskSurvey } from "./survey";
import { composeProgram } from "./translate";

export interface ComposeOptions {
  readonly envFile?: readonly string[];
  readonly profile?: readonly string[];
  readonly projectName?: string;
  readonly saveSecrets?: boolean;
  /** Whether the cluster has a network. undefined: the program in the working folder shows it. */
  readonly network?: boolean;
}

export interface ImportedCompose extends WithValues {
  /** The folders of its builds, from the folder in which the program runs. */
  readonly builds: readonly string[];
}

/** `cdktf deploy` and `cdktn deploy` read a file of this name by themselves. */
const secretsFile = "secrets.auto.tfvars.json";

/** Reads a compose project from the disk. Throws UsageError. */
export function importCompose(
  files: readonly string[],
  options: ComposeOptions,
  terminal: Terminal,
): ImportedCompose {
  const { folder: cwd, env } = terminal;
  const { envFile: envFiles, profile: profiles, projectName } = options;
  const project = loadProject({ cwd, files, envFiles, profiles, projectName, env }, diskFiles);
  const docker = new LocalDocker(terminal, project.name);
  const hasNetwork = options.network ?? programHasNetwork(terminal);
  const survey = diskSurvey();
  const imported = composeProgram({ project, survey, docker, folder: cwd, hasNetwork });
  const builds = [...project.services.values()].flatMap(({ build }) =>
    build ? pathFrom(cwd, build.context.text) : [],
  );
  return { ...imported, builds: [...new Set(builds)] };
}

/** The import needs no program, so one that cannot be found or read counts as one without a network. */
function programHasNetwork({ folder, readFile }: Terminal): boolean {
  const read = (name: string): string | undefined =>
    existsSync(join(folder, name)) ? readFile(join(folder, name)) : undefined;
  try {
    return networkInProgram({ folder, read }) ?? false;
  } catch {
    return false;
  }
}

/** Saves the values of the variables, or says how to. */
export function offerSecrets(imported: WithValues, isWanted: boolean, folder: string): Imported {
  const { values, summary } = imported;
  const telling = (line: string, rest = summary) => ({ ...imported, summary: [...rest, line] });
  const path = join(folder, secretsFile);
  if (values.size === 0) return imported;
  if (!isWanted)
    return telling(`--save-secrets writes these values to ${secretsFile}, which the deploy reads`);
  const kept = existsSync(path) ? valuesIn(path) : {};
  const names = new Set([...values.keys()].filter((name) => kept && !Object.hasOwn(kept, name)));
  if (names.size === 0) return telling(`${secretsFile} is unchanged: delete it to get a new one`);
  // The file may hold the only copy of another project's passwords, so it is replaced in one step.
  const text = JSON.stringify({ ...Object.fromEntries(values), ...kept }, undefined, 2);
  replaceFileSync(path, `${text}\n`);
  return telling(
    `wrote ${secretsFile} with ${[...names].join(", ")}: the deploy reads it; keep it out of git`,
    summary.filter((line) => !names.has(/^set TF_VAR_(\w+) /.exec(line)?.[1] ?? "")),
  );
}

/** undefined: the file is no JSON. */
function valuesIn(path: string): object | undefined {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as object;
  } catch {
    return undefined;
  }
}
