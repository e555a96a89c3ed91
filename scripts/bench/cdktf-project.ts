import { randomUUID } from "node:crypto";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type CommandOptions, run } from "../command";
import type { Lab } from "../lab/lab";
import { repository } from "../paths";
import { projectEnvironment } from "../project-environment";

/** Creates a project in which a deploy runs the program with this repository's packages. */
export function createProject(folder: string, program: string): void {
  mkdirSync(folder, { recursive: true });
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"));
  const settings = {
    language: "typescript",
    app: `node --import tsx ${program}`,
    projectId: randomUUID(),
    sendCrashReports: "false",
  };
  writeFileSync(join(folder, "cdktf.json"), JSON.stringify(settings));
  writeFileSync(join(folder, "package.json"), "{}");
}

/** The two commands that deploy a project. */
export type Front = "covey" | "cdktf";

/** Deploys a project whose program calls `clusterOfLab`. */
export async function deployOnLab(
  { state: { hosts, keyFile } }: Lab,
  options: Pick<CommandOptions, "cwd" | "env" | "signal">,
  front: Front = "covey",
): Promise<void> {
  const env = { ...projectEnvironment(), LAB: JSON.stringify({ hosts, keyFile }), ...options.env };
  await run(front, ["deploy", "--auto-approve"], { ...options, env, deadlineMs: 600_000 });
}
