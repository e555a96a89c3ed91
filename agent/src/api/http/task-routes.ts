/** Output and usage of tasks, answered by the agent that has the task; other agents redirect. */
import type { FastifyReply, FastifyRequest } from "fastify";
import { logsSchema, runOutputSchema, statsSchema } from "../../contract/index";
import type { TaskStatsView } from "../../contract/index";
import type { Route } from "../../contract/route";
import { api } from "../../contract/routes";
import { guardedMaster } from "../access/guarded-master";
import type { BuiltInFramework } from "../../ports/framework";
import { frameworkRequest } from "./built-in-routes";
import { parseQuery } from "./input";
import { mayBeRead, sendOutput, type TaskWorld } from "./send-output";
import { asked, otherPlace, taskId } from "./task-place";
import { findMaster } from "./to-master";

export interface TaskRoute extends Route {
  answer(world: TaskWorld, request: FastifyRequest, reply: FastifyReply): Promise<unknown>;
}

export const taskRoutes: readonly TaskRoute[] = [
  { ...api.logs, answer: sendLogs },
  { ...api.readStats, answer: sendStats },
];

/** Output that is asked for by another name than that of its task, which only the master knows. */
export function outputRoutes(frameworks: readonly BuiltInFramework[]): readonly TaskRoute[] {
  return frameworks.flatMap((framework) =>
    (framework.outputs ?? []).map((route): TaskRoute => ({
      method: "GET",
      url: route.url,
      answer: async (world, request, reply) => {
        const where = findMaster(world.control());
        if (where.kind === "elsewhere")
          return reply.redirect(`${where.api}${request.raw.url ?? ""}`, 307);
        const access = world.guard.accessOf(request.raw);
        const master = guardedMaster(where.master, access);
        const { attempt, part, ...query } = parseQuery(runOutputSchema, request);
        const commands = master.commandsOf(framework);
        const id = await route.taskOf(commands, frameworkRequest(request, access.principal), {
          attempt,
          part,
        });
        return sendOutput(world, { request, reply }, { id, query });
      },
    })),
  );
}

async function sendLogs(
  world: TaskWorld,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<unknown> {
  const query = parseQuery(logsSchema, request);
  return sendOutput(world, { request, reply }, { id: idOf(request), query });
}

async function sendStats(
  world: TaskWorld,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<unknown> {
  const id = idOf(request);
  const { at } = parseQuery(statsSchema, request);
  const { control, output } = world;
  const isHere = await mayBeRead(world, request, id);
  const usage = isHere ? await asked(() => output.usage(id)) : undefined;
  if (!usage) return reply.redirect(otherPlace(control(), request.raw.url ?? "", { id, at }), 307);
  const view: TaskStatsView = { task: id, node: control().agent.status().node, ...usage };
  return reply.send(view);
}

function idOf(request: FastifyRequest): string {
  const { id = "" } = request.params as { readonly id?: string };
  return taskId(id);
}
