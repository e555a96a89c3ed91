import type { Command } from "commander";
import { addVariableOptions, endAfter } from "../terraform/command";
import type { World } from "../world";
import type { RecoveryOptions } from "./recovery";

/** `covey recover-state` and `covey rebuild`, which run Terraform in the user's project. */
export function registerRecovery(add: (name: string, text: string) => Command, world: World): void {
  const run = (sources: readonly string[], options: RecoveryOptions): Promise<void> =>
    endAfter(world.terminal, async () => {
      await (await import("./recovery.js")).recover(sources, options, world);
      return 0;
    });
  withOptions(
    add(
      "recover-state [file...]",
      "bring back a lost Terraform state, from a recovery file or a backup",
    ),
  ).action((files: string[], options: RecoveryOptions) => run(files, options));
  withOptions(add("rebuild [backup]", "bring back a cluster on new servers, from a backup"))
    .option("--yes", "restore without asking")
    .option("--start-empty <volume...>", "volumes without a backup that may start empty")
    .action((file: string | undefined, options: RecoveryOptions) =>
      run(file === undefined ? [] : [file], { ...options, isRebuild: true }),
    );
}

function withOptions(command: Command): Command {
  return addVariableOptions(command)
    .option("--backup <id>", "take this backup from the program's repository, or 'latest'")
    .option("--stack <name>", "the stack, where the program has several");
}
