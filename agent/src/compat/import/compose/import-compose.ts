import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Terminal } from "../../../cli/terminal";
import type { Imported } from "../program";
import { pathFrom } from "./context";
import { diskFiles } from "./load/disk-files";
import { loadProject } from "./load/load";
import type { WithValues } from "./remembering-program";
import { machineSurvey } from "./survey";
import { composeProgram } from "./translate";

export interface ComposeOptions {
  readonly envFile?: readonly string[];
  readonly profile?: readonly string[];
  readonly projectName?: string;
  readonly saveSecrets?: boolean;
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
  const imported = composeProgram(project, machineSurvey(terminal), cwd);
  const builds = [...project.services.values()].flatMap(({ build }) =>
    build ? pathFrom(cwd, build.context.text) : [],
  );
  return { ...imported, builds: [...new Set(builds)] };
}

/** Saves the values of the variables, or says how to. */
export function offerSecrets(imported: WithValues, isWanted: boolean, folder: string): Imported {
  const { values, summary } = imported;
  const telling = (line: string, rest = summary) => ({ ...imported, summary: [...rest, line] });
  const path = join(folder, secretsFile);
  if (values.size === 0) return imported;
  if (!isWanted)
    return telling(`--save-secrets writes these values to ${secretsFile}, which the deploy reads`);
  if (existsSync(path)) return telling(`${secretsFile} is unchanged: delete it to get a new one`);
  const text = JSON.stringify(Object.fromEntries(values), undefined, 2);
  writeFileSync(path, `${text}\n`, { flag: "wx", mode: 0o600 });
  const names = [...values.keys()];
  return telling(
    `wrote ${secretsFile} with ${names.join(", ")}: the deploy reads it; keep it out of git`,
    summary.filter((line) => !names.some((name) => line.startsWith(`set TF_VAR_${name} `))),
  );
}
