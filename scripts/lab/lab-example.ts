import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../command";
import { repository } from "../paths";
import { projectEnvironment } from "../project-environment";
import { stateFile } from "./lab-state";

const program = join(repository, "examples/lab-cluster/main.ts");

interface Stack {
  readonly terraform: Record<string, unknown>;
}

/**
 * Synthesizes examples/lab-cluster for a lab into a folder where `terraform` finds it, with its own
 * state.
 */
export async function synthesizeExample(
  folder: string,
  labFolder: string,
  instances: number,
  variables: Readonly<Record<string, string>> = {},
): Promise<void> {
  await run("tsx", [program], {
    cwd: folder,
    env: {
      ...projectEnvironment(),
      CDKTF_OUTDIR: folder,
      LAB_STATE: stateFile(labFolder),
      WEB_INSTANCES: String(instances),
      ...variables,
    },
  });
  const text = readFileSync(join(folder, "stacks/lab-cluster/cdk.tf.json"), "utf8");
  const { terraform: given, ...rest } = JSON.parse(text) as Stack;
  const settings = Object.fromEntries(Object.entries(given).filter(([name]) => name !== "backend"));
  writeFileSync(
    join(folder, "main.tf.json"),
    JSON.stringify({ ...rest, terraform: settings }, undefined, 2),
  );
}

/** Runs Terraform in such a folder. */
export async function terraform(
  cwd: string,
  signal: AbortSignal,
  ...args: string[]
): Promise<void> {
  const options = { cwd, env: projectEnvironment(), deadlineMs: 300_000, signal };
  await run("terraform", [...args, "-no-color"], options);
}
