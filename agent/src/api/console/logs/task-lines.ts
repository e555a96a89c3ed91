/** `GET /v1/tasks/ID/lines`: a task's log as events, from the agent that has its container, or from a copy. */
import type { FastifyReply, FastifyRequest } from "fastify";
import type { LogEvents, LogLine } from "../../../contract/console";
import type { OutputLine } from "../../../ports/task-output";
import { parseQuery, partOf } from "../../http/input";
import {
  keptLines,
  type Lines,
  mayBeRead,
  outputPlace,
  type TaskWorld,
} from "../../http/send-output";
import { asked, taskId } from "../../http/task-place";
import type { StreamLimit } from "../event-stream";
import { taskLinesSchema } from "../../../contract/requests";

export async function sendTaskLines(
  world: TaskWorld,
  limit: StreamLimit,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const id = taskId(partOf(request, "id"));
  const { tail, since, at } = parseQuery(taskLinesSchema, request);
  const sinceMs = since === undefined ? undefined : Date.parse(since);
  const over = new AbortController();
  reply.raw.once("close", () => over.abort());
  const query = { follow: true, stream: "both", tail, sinceMs } as const;
  const isHere = await mayBeRead(world, request, id);
  let log: Lines | undefined = isHere
    ? await asked(() => world.output.lines(id, query, over.signal))
    : undefined;
  try {
    if (!log) return await reply.redirect(await outputPlace(world, request.url, { id, at }), 307);
  } catch (error) {
    log = await keptLines(world, request, { id, query }, error);
  }

  const { node } = world.control().agent.status();
  const stream = limit.open<LogEvents>(request, reply);
  stream.endWithRights();
  if (stream.signal.aborted) over.abort();
  try {
    for await (const lines of log) {
      stream.send(
        "lines",
        lines.map((line) => logLine(id, node, line)),
      );
      await stream.drained();
    }
    stream.send("end", {});
  } catch {
    // The reader has left or the engine broke off. The missing `end` tells a reader to ask again.
  }
  stream.end();
  return reply;
}

function logLine(task: string, node: string, { stream, time, text }: OutputLine): LogLine {
  return { task, node, stream, atMs: Date.parse(time), text: Buffer.from(text).toString("utf8") };
}
