import type { Command } from "commander";
import { ApiError, type ExecInput } from "../contract/index";
import { ExecConnection } from "../client/exec-connection";
import type { Reach } from "../client/web-socket";
import { addConnectionOptions, clientOf, reachOf, type ConnectionOptions } from "./connection";
import { openTunnel } from "./forward/open-tunnel";
import { SeveralTasks, withTask } from "./one-task";
import type { InteractiveTerminal, Screen } from "./screen";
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
  const open = (id: string) => ExecConnection.open(reach, id, input);
  const running = await withTask(task, client, {}, open)
    .catch(async (error: unknown) => {
      const primary = error instanceof SeveralTasks && (await primaryOf(reach, task));
      if (!primary) throw error;
      terminal.error(`covey: ${primary.name} is task ${primary.task} on ${primary.node}\n`);
      return open(primary.task);
    })
    .finally(() => client.close());
  try {
    if (own) follow(own, running);
    if (interactive) void feed(running, screen);
    return await show(running, screen);
  } finally {
    own?.setRaw(false);
    running.close();
  }
}

/** The instance that `covey forward` takes. undefined: the service has no healthy one that leads. */
async function primaryOf(
  reach: Reach,
  service: string,
): Promise<{ readonly name: string; readonly task: string; readonly node: string } | undefined> {
  const find = async (name: string) => (await openTunnel(reach, name, { dryRun: true })).view;
  try {
    const { primary: name } = await find(service);
    return name === undefined ? undefined : { ...(await find(name)), name };
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

function follow(own: InteractiveTerminal, running: ExecConnection): void {
  own.setRaw(true);
  own.onResize(() => running.tell({ size: own.size() }));
}

async function feed(running: ExecConnection, { input }: Screen): Promise<void> {
  for await (const data of input) await running.write(data);
  running.tell({ endOfInput: true });
}

async function show(running: ExecConnection, screen: Screen): Promise<number> {
  for await (const said of running.output()) {
    if ("exitCode" in said) return said.exitCode;
    await screen.show(said.stream, said.data);
  }
  throw new Error("the command ended without an exit code");
}
