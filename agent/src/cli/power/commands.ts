import type { Command } from "commander";
import { errorMessage } from "../../contract/index";
import { addConnectionOptions } from "../connection";
import { durationOption, repeated } from "../flag-values";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { type SiteOptions, withSite } from "./real-site";
import { maxWaitMostMs, reboot } from "./reboot";
import { shutdown } from "./shutdown";
import type { Site } from "./site";

interface PowerOptions extends SiteOptions {
  readonly ignore?: readonly string[];
}

interface RebootOptions extends PowerOptions {
  readonly again?: true;
  readonly deadline: number;
}

export function registerPower(add: (name: string, text: string) => Command, world: World): void {
  withOptions(
    add("reboot [node...]", "reboot the machines in turn, each when the cluster is whole"),
  )
    .addOption(
      durationOption("--deadline", "how long runs of jobs may go on before they stop", {
        preset: "1m",
      }),
    )
    .option("--ignore <name>", "do not wait for this service, volume or node; repeatable", repeated)
    .option(
      "--update",
      "upgrade each machine's packages while it is drained, and test it after its boot",
    )
    .option("--again", "also reboot the machines that an unfinished run has rebooted")
    .action((nodes: string[], options: RebootOptions) => {
      const { ignore: ignored = [], again = false, update = false, deadline } = options;
      const wish = { nodes, ignored, again, update, deadlineMs: Math.round(deadline * 1000) };
      return run(options, world, (site) => reboot(site, wish));
    });
  withOptions(
    add("shutdown", "stop all tasks, users before their storage, and switch all machines off"),
  )
    .option("--ignore <node>", "leave out this node, which is down; repeatable", repeated)
    .action((options: PowerOptions) =>
      run(options, world, (site) => shutdown(site, options.ignore)),
    );
}

function withOptions(command: Command): Command {
  return addConnectionOptions(command)
    .option("--yes", "do not ask")
    .addOption(
      durationOption("--max-wait", "how long one step may take", {
        preset: "15m",
        most: `${maxWaitMostMs / 60_000}m`,
      }),
    );
}

async function run(
  options: SiteOptions,
  world: World,
  work: (site: Site) => Promise<void>,
): Promise<void> {
  const { terminal, fail } = world;
  try {
    await withSite(options, world, work);
  } catch (error) {
    if (error instanceof UsageError) fail(error, terminal);
    terminal.error(`covey: ${errorMessage(error)}\n`);
    terminal.exit(1);
  }
}
