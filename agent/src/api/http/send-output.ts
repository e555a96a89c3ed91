/**
 * Answers with the output of a task. The first source that exists has it: the container, the copy of
 * a job's output, or the lines of `kept-output.ts`. The reader is redirected to the first two.
 */
import { Readable } from "node:stream";
import type { FastifyReply, FastifyRequest } from "fastify";
import type * as z from "zod";
import type { logsSchema } from "../../contract/index";
import { jobsRole } from "../../model/job";
import { servicesRole } from "../../model/sharing/role";
import { attemptNameOf } from "../../model/task/output-copies";
import { isTerminal } from "../../model/task/task";
import type { Control } from "../../ports/control";
import type { History } from "../../ports/history";
import type { InstanceCopies } from "../../ports/instance-copies";
import type { LogSearch } from "../../ports/log-search";
import type { OutputArchive } from "../../ports/output-copies";
import type { OutputLine, OutputQuery, TaskOutput } from "../../ports/task-output";
import type { Guard } from "./guard";
import { longestKept, weekLines, withEarlier } from "./kept-output";
import { clip, ProblemError, refuse } from "./problems";
import { asked, otherPlace } from "./task-place";

/** The parts of the agent that routes to tasks need. */
export interface TaskWorld {
  readonly control: () => Control;
  readonly output: TaskOutput;
  readonly archive: OutputArchive;
  readonly instances: InstanceCopies;
  readonly history: History;
  readonly logSearch: LogSearch;
  readonly guard: Guard;
  /** The logs that are being read from this agent. */
  readonly streams: Set<object>;
}

export interface AskedOutput {
  readonly id: string;
  readonly query: z.output<typeof logsSchema>;
}

export type Lines = AsyncIterable<readonly OutputLine[]> | Iterable<readonly OutputLine[]>;

interface Exchange {
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** The most simultaneous streams of one agent. */
const streamsMax = 64;
const keepAliveMs = 30_000;

export async function sendOutput(
  world: TaskWorld,
  exchange: Exchange,
  output: AskedOutput,
): Promise<unknown> {
  const { request, reply } = exchange;
  const { id, query } = output;
  if (query.copy === world.control().agent.status().node) return sendCopy(world, exchange, output);
  const open = (signal: AbortSignal) => asked(() => openLog(world, output, signal));
  if ((await mayBeRead(world, request, id)) && (await stream(world, exchange, open))) return reply;
  let next: string | undefined;
  try {
    next = await nextPlace(world, output);
  } catch (refusal) {
    const lines = await keptLines(world, request, { id, query: outputQuery(query) }, refusal);
    await stream(world, exchange, () =>
      Promise.resolve(textOf(lines, query.timestamps === "true")),
    );
    return reply;
  }
  return next === undefined ? sendCopy(world, exchange, output) : reply.redirect(next, 307);
}

/** Sends this node's copy of a job's output. */
async function sendCopy(
  world: TaskWorld,
  exchange: Exchange,
  { id, query }: AskedOutput,
): Promise<unknown> {
  const access = world.guard.accessOf(exchange.request.raw);
  access.demand("read", jobsRole, `look into task '${id}'`, id);
  if (await stream(world, exchange, () => world.archive.read(id, outputQuery(query))))
    return exchange.reply;
  throw refuse(404, "not-found", `the copy of the output of task '${clip(id)}' has been removed`);
}

/**
 * As `otherPlace`, but the master sends no reader of an ended task to a silent node, which the mesh
 * declares dead only later. The reader of a running task waits for its node: a copy would end early.
 */
export async function outputPlace(
  { control, archive }: TaskWorld,
  path: string,
  { id, at }: { readonly id: string; readonly at: string | undefined },
): Promise<string> {
  const url = otherPlace(control(), path, { id, at });
  const { master } = control();
  const node = master?.placeOf(id);
  const isLive = master?.tasks().some((one) => one.id === id && !isTerminal(one.state));
  if (node === undefined || isLive === true || !(await archive.isSilent(node, id))) return url;
  throw refuse(
    503,
    "unreachable",
    `task '${clip(id)}' ran on ${node}, whose agent does not answer, and no copy of its output was found: try again when the node is back`,
    { headers: { "retry-after": "2" } },
  );
}

function isOutOfReach(refusal: unknown): boolean {
  return (
    refusal instanceof ProblemError && ["not-found", "unreachable"].includes(refusal.problem.code)
  );
}

/**
 * For a task whose container is out of reach. Throws `refusal` if that has another reason, or if
 * nothing is kept.
 */
export async function keptLines(
  world: TaskWorld,
  request: FastifyRequest,
  { id, query }: { readonly id: string; readonly query: OutputQuery },
  refusal: unknown,
): Promise<Lines> {
  const lines = isOutOfReach(refusal) && (await longestKept(world, id, query));
  if (!lines) throw refusal;
  const role = attemptNameOf(id) ? jobsRole : servicesRole;
  world.guard.accessOf(request.raw).demand("read", role, `look into task '${id}'`, id);
  return lines;
}

async function openLog(
  { output, logSearch, control }: TaskWorld,
  { id, query }: AskedOutput,
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array> | undefined> {
  const wanted = outputQuery(query);
  const hasTimes = query.timestamps === "true";
  const isPeriod = query.since !== undefined && query.tail === undefined;
  if (!hasTimes && !isPeriod) return output.logs(id, wanted, signal);
  const lines = await output.lines(id, wanted, signal);
  if (!lines || !isPeriod) return lines && textOf(lines, hasTimes);
  // The reader has the right to this container's role only.
  const roles = [(await output.roleOf(id)) ?? ""];
  const where = { task: id, roles, node: control().agent.status().node };
  const earlier = (until: string) => weekLines(logSearch, { ...where, until }, wanted);
  return textOf(withEarlier(lines, earlier), hasTimes);
}

async function* textOf(log: Lines, hasTimes: boolean): AsyncGenerator<Uint8Array> {
  let isBegun = false;
  for await (const lines of log) {
    const parts: Uint8Array[] = [];
    for (const { time, text, isEnd } of lines) {
      parts.push(
        Buffer.from(isBegun || !hasTimes ? "" : `${time} `),
        text,
        Buffer.from(isEnd ? "\n" : ""),
      );
      isBegun = !isEnd;
    }
    yield Buffer.concat(parts);
  }
}

/**
 * Whether the task has a container here. Throws ControlError `forbidden` if the sender may not look
 * into it.
 */
export async function mayBeRead(
  { control, guard, output }: TaskWorld,
  request: FastifyRequest,
  id: string,
): Promise<boolean> {
  const access = guard.accessOf(request.raw);
  if (access.whole) return true;
  // Only its container still knows the role of an ended task.
  const role = control().agent.roleOf(id) ?? (await asked(() => output.roleOf(id)));
  if (role !== undefined) access.demand("read", role, `look into task '${id}'`, id);
  return role !== undefined;
}

/** The URL at the agent that has the container or the best copy. undefined: this one has the copy. */
async function nextPlace(
  world: TaskWorld,
  { id, query: { at, copy: _copy, ...query } }: AskedOutput,
): Promise<string | undefined> {
  const { control, archive } = world;
  const path = `/v1/tasks/${encodeURIComponent(id)}/logs?${searchOf(query)}`;
  try {
    return await outputPlace(world, path, { id, at });
  } catch (error) {
    if (!isOutOfReach(error)) throw error;
    const holder = await archive.holderOf(id);
    const { agent } = control();
    if (holder === agent.status().node) return undefined;
    const api = holder === undefined ? undefined : agent.apiOf(holder);
    if (holder === undefined || api === undefined) throw error;
    return new URL(`${path}&copy=${holder}`, api).href;
  }
}

function searchOf(query: Readonly<Record<string, string | number | undefined>>): string {
  const given = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] satisfies [string, string]],
  );
  return new URLSearchParams(given).toString();
}

/** Returns false if there is nothing to send. */
async function stream(
  { streams }: TaskWorld,
  { request, reply }: Exchange,
  open: (signal: AbortSignal) => Promise<AsyncIterable<Uint8Array> | undefined>,
): Promise<boolean> {
  if (streams.size >= streamsMax)
    throw refuse(
      409,
      "conflict",
      `${streams.size} logs are being read from this agent: stop reading one first`,
    );
  const over = new AbortController();
  streams.add(over);
  reply.raw.once("close", () => {
    streams.delete(over);
    over.abort();
  });
  const found = await open(over.signal);
  if (!found) return false;
  // A task may be silent for long, so TCP's keep-alive detects vanished clients.
  request.raw.socket.setTimeout(0);
  request.raw.socket.setKeepAlive(true, keepAliveMs);
  void reply
    .type("text/plain; charset=utf-8")
    .header("cache-control", "no-store")
    .send(Readable.from(untilOver(found, over.signal), { objectMode: false }));
  // The headers would otherwise be sent with the first output, and clients give up an agent that
  // does not answer.
  reply.raw.flushHeaders();
  return true;
}

/** An error after the client has gone is a normal end. */
async function* untilOver(
  words: AsyncIterable<Uint8Array>,
  over: AbortSignal,
): AsyncGenerator<Uint8Array> {
  try {
    yield* words;
  } catch (error) {
    if (!over.aborted) throw error;
  }
}

function outputQuery(query: AskedOutput["query"]): OutputQuery {
  return {
    follow: query.follow === "true",
    tail: query.tail,
    sinceMs: query.since === undefined ? undefined : Date.parse(query.since),
    stream: query.stream,
  };
}
