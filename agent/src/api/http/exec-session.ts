import type { WebSocket } from "ws";
import type * as z from "zod";
import { execControlSchema, execSchema, execStreams, type ExecEnd } from "../../contract/index";
import type { Log } from "../../ports/log";
import type { ExecRequest, ExecSession } from "../../ports/task-exec";
import { keepAlive } from "../../lib/websocket/keep-alive";
import { send } from "../../lib/websocket/send";
import { ExecInbox, type ExecMessage } from "./exec-inbox";
import { internalProblem, invalidInput, refuse, toProblem } from "./problems";
import { asked } from "./task-place";

/** Starts the command. When the signal aborts, its client has left. */
export type Begin = (inbox: ExecInbox, signal: AbortSignal) => Promise<ExecSession>;

interface World {
  readonly id: string;
  readonly begin: Begin;
  readonly log: Log;
}

/** An admitted user of a task. */
export interface Caller {
  /** The task's id and role. */
  readonly id: string;
  readonly role: string;
  /** undefined: the cluster's token. */
  readonly by: string | undefined;
  readonly from: string;
}

/** RFC 6455, 7.4.1. */
const closing = { well: 1000, refused: 1008 } as const;

/** Runs one command for one client, from the client's first message to its last. Never rejects. */
export async function serveExec(socket: WebSocket, world: World): Promise<void> {
  const over = new AbortController();
  const inbox = new ExecInbox(socket);
  keepAlive(socket);
  socket.once("close", () => over.abort());
  try {
    const exitCode = await runCommand(socket, inbox, world, over.signal);
    end(socket, { exitCode }, closing.well);
  } catch (error) {
    if (!over.signal.aborted) end(socket, endOf(error, world), closing.refused);
  }
}

/** For a client whose first message names the command. */
export function byFirstMessage(
  start: (request: ExecRequest, signal: AbortSignal) => Promise<ExecSession>,
): Begin {
  return async (inbox, signal) => {
    const input = parseMessage(execSchema, (await inbox.first()).data, "the first message");
    const { size, ...request } = input;
    const session = await start(request, signal);
    // The first size must not replace one that has arrived while the command started.
    if (size) await resize(session, size);
    return session;
  };
}

async function runCommand(
  socket: WebSocket,
  inbox: ExecInbox,
  { begin }: World,
  signal: AbortSignal,
): Promise<number> {
  const session = await asked(() => begin(inbox, signal));
  const broken = inbox.each((message) => take(session, message));
  await asked(() => Promise.race([broken, pump(session, socket)]));
  return asked(() => session.exitCode());
}

async function pump({ output }: ExecSession, socket: WebSocket): Promise<void> {
  for await (const { stream, data } of output)
    await send(socket, Buffer.concat([Buffer.from([execStreams[stream]]), data]));
}

async function take(session: ExecSession, { data, isBinary }: ExecMessage): Promise<void> {
  if (isBinary) {
    await session.write(data);
    return;
  }
  const control = parseMessage(execControlSchema, data, "a message");
  if ("endOfInput" in control) session.endInput();
  else await resize(session, control.size);
}

/** The command may have just ended. Its terminal is gone then, and nothing is lost. */
async function resize(
  session: ExecSession,
  { columns, rows }: { readonly columns: number; readonly rows: number },
): Promise<void> {
  await session.resize(columns, rows).catch(() => undefined);
}

export function parseMessage<S extends z.ZodType>(
  schema: S,
  data: Buffer,
  what: string,
): z.output<S> {
  const result = schema.safeParse(parseJson(data, what));
  if (result.success) return result.data;
  throw invalidInput(result.error, undefined, what);
}

function parseJson(data: Buffer, what: string): unknown {
  try {
    return JSON.parse(data.toString("utf8"));
  } catch {
    throw refuse(400, "bad-request", `${what} is not JSON`, { rule: "must be JSON" });
  }
}

function end(socket: WebSocket, last: ExecEnd, code: number): void {
  if (socket.readyState !== socket.OPEN) return;
  socket.send(JSON.stringify(last));
  socket.close(code);
}

function endOf(error: unknown, { id, log }: World): ExecEnd {
  const known = toProblem(error);
  if (known) return { problem: known.problem };
  log.error("a command in a task failed", { task: id, error: String(error) });
  return { problem: internalProblem("GET", `/v1/tasks/${id}/exec`).problem };
}
