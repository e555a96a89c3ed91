import type { ExecConnection } from "../client/exec-connection";
import { keepAlive } from "../lib/websocket/keep-alive";
import type { InteractiveTerminal, Screen } from "./screen";

interface Streams {
  readonly interactive: boolean;
  /** undefined: the command has no terminal. */
  readonly own: InteractiveTerminal | undefined;
}

/** Joins this process' streams with those of a command that runs elsewhere. Returns its exit code. */
export async function relay(
  running: ExecConnection,
  screen: Screen,
  { interactive, own }: Streams,
): Promise<number> {
  // A machine that dies closes nothing, and a raw terminal does not even obey Ctrl-C.
  keepAlive(running.socket);
  try {
    own?.setRaw(true);
    own?.onResize(() => running.tell({ size: own.size() }));
    if (interactive) void feed(running, screen);
    return await show(running, screen);
  } finally {
    own?.setRaw(false);
    running.close();
  }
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
