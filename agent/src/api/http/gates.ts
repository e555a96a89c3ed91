/**
 * Handles every request on its way to a route and back: authentication, the JSON parser, and
 * refusals as text.
 */
import type { Server } from "node:https";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { chronosPath, limits, marathonPath, mesosPaths, mesosLists } from "../../contract/index";
import { api } from "../../contract/routes";
import type { Log } from "../../ports/log";
import { PacedQueue } from "../paced-queue";
import { isConsolePath } from "./console-routes";
import type { Guard } from "./guard";
import { isNestedDeeper } from "./nesting";
import { metricsPath } from "./poll-routes";
import { clip, internalProblem, refuse, toProblem, type ProblemError } from "./problems";

const problemType = "application/problem+json; charset=utf-8";

interface Route {
  readonly method: string;
  readonly url: string;
}

export interface GatesOptions {
  readonly guard: Guard;
  readonly log: Log;
  /** Paths that need no token. */
  readonly open: ReadonlySet<string>;
  /** All routes, so that a refusal can name the methods of a path. */
  readonly routes: readonly Route[];
}

export function addGates(
  app: FastifyInstance<Server>,
  { guard, log, open, routes }: GatesOptions,
): void {
  const patterns = routes.map(({ method, url }) => ({
    method,
    pattern: new RegExp(`^${url.replaceAll(/:[a-z]+/g, "[^/]+")}$`),
  }));
  app.removeContentTypeParser("text/plain");
  acceptEmptyJson(app);
  app.addHook("onRequest", async (request) => {
    const path = pathOf(request);
    const isTheirs = isMesos(path) || isList(path) || isRest(path);
    const schemes = isTheirs ? (["Bearer", "Basic"] as const) : undefined;
    if (!open.has(path) && !isConsolePath(path)) await guard.admit(request.raw, schemes);
  });
  const reads = new PacedQueue();
  app.addHook("preHandler", ({ method, socket }, _reply, done) => {
    if (method !== "GET") done();
    // A stream would never learn that its reader has left during the wait.
    else
      reads.run(() => {
        if (!socket.destroyed) done();
      });
  });
  app.addHook("onResponse", (request, reply, done) => {
    // The path, not the URL, because a query may hold anything. Schedulers call by the hundred, and
    // their calls change nothing that is stored. Nor do the call-backs that nodes ask for all day.
    const { method } = request;
    const path = pathOf(request);
    const by = guard.principalOf(request.raw);
    if (method !== "GET" && method !== "HEAD" && !isMesos(path) && path !== api.callBack.url)
      log.info("api change", {
        method,
        path: clip(path),
        status: reply.statusCode,
        from: request.ip,
        ...(by === undefined ? {} : { by }),
      });
    done();
  });
  app.setNotFoundHandler((request, reply) => sendProblem(reply, noRoute(request, patterns)));
  app.setErrorHandler((error, request, reply) =>
    sendProblem(reply, problemOf(error, request, log)),
  );
}

/** Many clients name the type of a body also where they send none. */
function acceptEmptyJson(app: FastifyInstance<Server>): void {
  const parse = app.getDefaultJsonParser("error", "error");
  app.removeContentTypeParser("application/json");
  app.addContentTypeParser("application/json", { parseAs: "string" }, (request, body, done) => {
    if (body === "") done(null, undefined);
    else if (isNestedDeeper(String(body), limits.bodyDepth)) done(tooDeep());
    else void parse(request, String(body), done);
  });
}

function tooDeep(): ProblemError {
  const rule = `at most ${limits.bodyDepth} levels of arrays and objects`;
  return refuse(400, "bad-request", `the body is nested too deeply: it may have ${rule}`, { rule });
}

function isList(path: string): boolean {
  return path === metricsPath || mesosLists.some((one) => one === path);
}

function isRest(path: string): boolean {
  return path.startsWith(chronosPath) || path.startsWith(marathonPath);
}

function isMesos(path: string): boolean {
  return mesosPaths.some((one) => one === path);
}

export function problemOf(error: unknown, request: FastifyRequest, log: Log): ProblemError {
  const known = toProblem(error, request.routeOptions.url);
  if (known) return known;
  log.error("api request failed", {
    method: request.method,
    path: clip(pathOf(request)),
    error: error instanceof Error ? (error.stack ?? error.message) : String(error),
  });
  return internalProblem(request.method, clip(pathOf(request)));
}

export function sendProblem(reply: FastifyReply, { problem, headers }: ProblemError): FastifyReply {
  return reply
    .code(problem.status)
    .headers(headers)
    .type(problemType)
    .serializer(JSON.stringify)
    .send(problem);
}

interface Pattern {
  readonly method: string;
  readonly pattern: RegExp;
}

function noRoute(request: FastifyRequest, patterns: readonly Pattern[]): ProblemError {
  const path = pathOf(request);
  const allowed = patterns.filter(({ pattern }) => pattern.test(path)).map(({ method }) => method);
  if (allowed.length === 0)
    return refuse(404, "not-found", `${request.method} ${clip(path)} is not a route of this API`, {
      rule: "must be a route of this API",
    });
  const allow = allowed.join(", ");
  return refuse(
    405,
    "method-not-allowed",
    `${clip(path)} does not support ${request.method}; it supports ${allow}`,
    { rule: `one of ${allow}`, headers: { allow } },
  );
}

function pathOf(request: FastifyRequest): string {
  return (request.raw.url ?? "").split("?", 1)[0] ?? "";
}
