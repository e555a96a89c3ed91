import type { Server } from "node:https";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { KeepReport } from "../access/audited";
import { guardedMaster } from "../access/guarded-master";
import type { Control } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { Tls } from "../../ports/tls";
import { forward } from "./forward";
import { problemOf } from "./gates";
import type { Guard } from "./guard";
import type { MasterRoute } from "./master-routes";
import { tooSlow } from "./problems";
import { findMaster } from "./to-master";

interface World {
  readonly control: () => Control;
  readonly guard: Guard;
  readonly keep: KeepReport;
  readonly log: Log;
  /** How long an answer may take. */
  readonly handlerMs: number;
  readonly tls: Tls;
}

/** Registers a route that the master answers. Other agents redirect to it or ask it themselves. */
export function addMasterRoute(
  app: FastifyInstance<Server>,
  route: MasterRoute,
  world: World,
): void {
  const { bytes: bodyLimit } = route;
  if (bodyLimit === undefined) {
    addRoute(app, route, world);
    return;
  }
  // In a scope of its own, so that all other routes keep refusing such bodies.
  void app.register((scope: FastifyInstance<Server>, _options: unknown, done: () => void) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", { parseAs: "buffer", bodyLimit }, (_request, body, parsed) =>
      parsed(null, body),
    );
    addRoute(scope, route, world);
    done();
  });
}

function addRoute(
  app: FastifyInstance<Server>,
  route: MasterRoute,
  { control, guard, keep, log, handlerMs, tls }: World,
): void {
  const { method, url, refusal } = route;
  const forwards = ({ headers }: FastifyRequest): boolean =>
    route.isForwarded === true && headers.authorization !== undefined;
  app.route({
    method,
    url,
    // Before the body is read: only the master judges it.
    onRequest: async (request, reply) => {
      const where = findMaster(control());
      if (where.kind === "elsewhere" && !forwards(request))
        return reply.redirect(`${where.api}${request.raw.url ?? ""}`, 307);
      return undefined;
    },
    handler: async (request, reply) => {
      const where = findMaster(control());
      if (where.kind === "elsewhere")
        return forwards(request)
          ? forward(request, reply, { api: where.api, ca: tls.ca, timeoutMs: handlerMs })
          : reply.redirect(`${where.api}${request.raw.url ?? ""}`, 307);
      const access = guard.accessOf(request.raw);
      const master = guardedMaster(where.master, access, keep);
      const answer = route.answer(master, request, control().agent, access.principal);
      const body = await within(handlerMs, answer);
      return body === undefined ? reply.code(204).send() : reply.send(body);
    },
    ...(refusal && {
      errorHandler: (error: unknown, request: FastifyRequest, reply: FastifyReply) => {
        const { problem, headers } = problemOf(error, request, log);
        const { status, body } = refusal(problem);
        void reply.code(status).headers(headers).send(body);
      },
    }),
  });
}

/**
 * Our own limit, because fastify's `handlerTimeout` ends as soon as a request's body has been read
 * (5.12).
 */
async function within(limitMs: number, work: unknown): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(tooSlow(limitMs)), limitMs);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
