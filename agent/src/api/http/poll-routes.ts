import type { Server } from "node:https";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { everyRole } from "../../model/principal";
import type { Control } from "../../ports/control";
import type { Metrics } from "../../ports/metrics";
import type { Guard } from "./guard";
import { refuse } from "./problems";
import { findMaster } from "./to-master";

export interface PollOptions {
  readonly control: () => Control;
  readonly guard: Guard;
  /** undefined: no metrics are kept. */
  readonly metrics?: Metrics;
}

const noMetrics: Metrics = {
  answered: () => undefined,
  exposition: () => Promise.resolve({ contentType: "text/plain", text: "" }),
};

export const metricsPath = "/metrics";
const redirectPath = "/redirect";

/** Routes that tools poll on any agent, besides agent-routes, and whose answers are not JSON. */
export const pollRoutes = [metricsPath, redirectPath].map((url) => ({ method: "GET", url }));

export function addPollRoutes(
  app: FastifyInstance<Server>,
  { control, guard, metrics = noMetrics }: PollOptions,
): void {
  app.addHook("onResponse", (request, reply, done) => {
    metrics.answered({
      method: request.method,
      route: routeOf(request),
      status: reply.statusCode,
      seconds: reply.elapsedTime / 1000,
    });
    done();
  });
  app.get(metricsPath, async (request, reply) => {
    guard.accessOf(request.raw).demand("read", everyRole, "see the metrics of an agent");
    const { contentType, text } = await metrics.exposition();
    return reply.type(contentType).send(text);
  });
  app.get(redirectPath, (_request, reply) => toMaster(control(), reply));
}

/** The pattern of a known route; all other paths count as one. */
function routeOf(request: FastifyRequest): string {
  return request.is404 ? "none" : (request.routeOptions.url ?? "none");
}

/** The master itself also answers, with its own address. */
function toMaster(control: Control, reply: FastifyReply): FastifyReply {
  const where = findMaster(control);
  const api = where.kind === "elsewhere" ? where.api : control.agent.master()?.view.api;
  if (api === undefined)
    throw refuse(503, "recovering", "the master is changing: try again in a second", {
      headers: { "retry-after": "1" },
    });
  return reply.redirect(`${api}/`, 307);
}
