import { type Command, Option } from "commander";
import { addVariableOptions, endAfter } from "../terraform/command";
import type { World } from "../world";
import type { DeployOptions, Verb } from "./deploy";

/** `covey deploy`, `covey plan` and `covey destroy`, which run Terraform in the user's project. */
export function registerDeploy(add: (name: string, text: string) => Command, world: World): void {
  const register = (verb: Verb, text: string): Command =>
    addVariableOptions(add(`${verb} [stack...]`, text))
      .option("--verbose", "also show Terraform's own plan, with every value")
      .action((stacks: string[], options: DeployOptions) =>
        endAfter(world.terminal, async () =>
          (await import("./deploy.js")).runStacks(verb, stacks, options, world),
        ),
      );
  const yes = () => new Option("--yes, --auto-approve", "apply the plan without asking");
  register("deploy", "show what the program changes, ask, and apply it").addOption(yes());
  register("plan", "show what a deploy would change, and change nothing").option(
    "--check",
    "exit with 3 if a deploy would change something",
  );
  register("destroy", "remove all that the program has deployed").addOption(yes());
}
