import type { AnyReach } from "./web-socket";

/**
 * Runs a command in a task's container, without input. Throws as `ExecConnection`, also when the
 * signal aborts.
 */
export async function runCommand(
  reach: AnyReach,
  task: string,
  command: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly exitCode: number | undefined; readonly output: string }> {
  // Loaded at the first use, because most plans need no WebSocket.
  const { ExecConnection } = await import("./exec-connection.js");
  const connection = await ExecConnection.open(reach, task, { command: [...command] });
  signal.addEventListener("abort", () => connection.socket.terminate(), { once: true });
  const parts: Uint8Array[] = [];
  let exitCode: number | undefined;
  try {
    for await (const one of connection.output())
      if ("data" in one) parts.push(one.data);
      else ({ exitCode } = one);
  } finally {
    connection.close();
  }
  return { exitCode, output: Buffer.concat(parts).toString() };
}
