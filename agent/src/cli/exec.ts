import type { Command } from "commander";
import { ApiError, leadingNameOf, type ApiClient, type ExecInput } from "../contract/index";
import { ExecConnection } from "../client/exec-connection";
import type { Reach } from "../client/web-socket";
import { addConnectionOptions, clientOf, reachOf, type ConnectionOptions } from "./connection";
import { openTunnel } from "./forward/open-tunnel";
import { SeveralTasks, withTask } from "./one-task";
import { relay } from "./relay";
import type { Screen } from "./screen";
import type { Terminal } from "./terminal";
import { UsageError } from "./usage-error";
import type { World } from "./world";

interface ExecOptions extends ConnectionOptions {
  readonly interactive?: boolean;
  readonly tty?: boolean;
}

/**
 * Exits with the command's own exit code, or with 1 or 2, like the other commands, where `covey`
 * could not run it.
 */
export function registerExec(command: Command, world: World): void {
  const { terminal, screen, fail } = world;
  addConnectionOptions(command)
    .option("-i, --interactive", "pass this command's input on")
    .option("-t, --tty", "allocate a terminal; with -i, for an interactive shell")
    .passThroughOptions()
    .action(async (task: string, words: string[], options: ExecOptions) => {
      let code: number;
      try {
        code = await exec(task, withoutSeparator(words), options, { terminal, screen });
      } catch (error) {
        return fail(error, terminal);
      }
      return terminal.exit(code);
    });
}

/** People type `--` before the command, because kubectl demands it. */
function withoutSeparator(words: readonly string[]): readonly string[] {
  return words[0] === "--" && words.length > 1 ? words.slice(1) : words;
}

async function exec(
  task: string,
  command: readonly string[],
  { interactive = false, tty = false, ...connection }: ExecOptions,
  { terminal, screen }: { readonly terminal: Terminal; readonly screen: Screen },
): Promise<number> {
  const own = tty ? screen.terminal : undefined;
  if (tty && !own)
    throw new UsageError(
      "--tty needs a terminal on both sides: leave --tty out where input or output is a pipe or a file",
    );
  const reach = reachOf(connection, terminal);
  const input: ExecInput = {
    command: [...command],
    tty,
    stdin: interactive,
    ...(own && { size: own.size() }),
  };
  const client = clientOf(reach);
  const open = (id: string, node?: string) => ExecConnection.open(reach, id, input, node);
  const running = await withTask(task, client, {}, open)
    .catch(async (error: unknown) => {
      const chosen = error instanceof SeveralTasks && (await choose(reach, client, task, error));
      if (!chosen) throw error;
      terminal.error(`covey: ${chosen.name} is task ${chosen.task} on ${chosen.node}\n`);
      return open(chosen.task, chosen.node);
    })
    .finally(() => client.close());
  return relay(running, screen, { interactive, own });
}

interface Chosen {
  /** Says why this one. */
  readonly name: string;
  readonly task: string;
  readonly node: string;
}

/** undefined: none is healthy, or the service's primary is not. A replica never stands in for it. */
async function choose(
  reach: Reach,
  client: ApiClient,
  service: string,
  { tasks }: SeveralTasks,
): Promise<Chosen | undefined> {
  const { spec, version } = await client.service(service);
  const primary = spec.last ?? leadingNameOf(spec);
  if (primary !== undefined) return named(reach, `${service}--${primary}`);
  const isChecked = (spec.health ?? spec.readiness) !== undefined;
  const healthy = tasks.filter(
    (task) => task.state === "TASK_RUNNING" && (task.healthy ?? !isChecked),
  );
  // An update is about to stop the instances of other versions.
  const chosen = healthy.find((task) => task.version === version) ?? healthy[0];
  return chosen && { name: `a healthy instance of ${service}`, task: chosen.id, node: chosen.node };
}

/** The instance that has this name in DNS, as `covey forward` finds it. */
async function named(reach: Reach, name: string): Promise<Chosen | undefined> {
  try {
    return { ...(await openTunnel(reach, name, { dryRun: true })).view, name };
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}
