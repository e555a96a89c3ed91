/**
 * The REST APIs of Marathon and Chronos at every agent. An agent asks the master itself and waits out
 * a change of master, because clients drop their password at a redirect and take a 5xx for a dead
 * server.
 */
import type { Server } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { mesosDoorHeader, type Problem } from "../../contract/index";
import type { Control } from "../../ports/control";
import type { MarathonAnswer, MarathonRequest } from "../../ports/control/marathon-door";
import { guardedMaster } from "../../api/access/guarded-master";
import { askMaster, forwarded, untouched } from "../../api/http/ask-master";
import { isLongList, sendJson } from "../../api/http/send-json";
import { problemOf } from "../../api/http/gates";
import type { RouteContext } from "../../api/http/extension";
import { sendEvents } from "./marathon-stream";
import { refuse } from "../../api/http/problems";
import { findMaster } from "../../api/http/to-master";

export interface RestApi {
  /** All paths below this one belong to it. */
  readonly path: string;
  /** Called at the master. Throws ControlError. */
  answer(
    request: FastifyRequest,
    asked: Omit<MarathonRequest, "accept" | "doorAddress">,
  ): Promise<MarathonAnswer>;
  /** How a refusal looks to its clients. */
  refusal(problem: Problem): { readonly status: number; readonly body: object };
}

/** An election and the return of the agents' tasks take less. */
const patienceMs = 20_000;
const pauseMs = 200;

export class RelayedRoute {
  constructor(
    private readonly api: RestApi,
    private readonly options: RouteContext,
  ) {}

  attach(app: FastifyInstance<Server>): void {
    app.route({
      method: ["GET", "PUT", "POST", "PATCH", "DELETE"],
      url: `${this.api.path}*`,
      handler: (request, reply) => this.#handle(request, reply),
      errorHandler: (error, request, reply) => void send(reply, this.#refusalOf(error, request)),
    });
  }

  async #handle(request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    const gone = new AbortController();
    reply.raw.once("close", () => gone.abort());
    const signal = AbortSignal.any([gone.signal, this.options.signal]);
    const { raw, headers } = request;
    const url = raw.url ?? "";
    const isForwarded = headers[forwarded] !== undefined;
    // Another agent and the door wait by themselves, and may find the next master sooner.
    const waits = !isForwarded && headers[mesosDoorHeader] === undefined;
    const endMs = performance.now() + (waits ? patienceMs : 0);
    let answer = await this.#ask(request, url, signal);
    while (answer.headers?.[untouched] && performance.now() < endMs && !signal.aborted) {
      await sleep(pauseMs);
      answer = await this.#ask(request, url, signal);
    }
    if (!answer.stream) return send(reply, answer);
    const resumed = `${url}${url.includes("?") ? "&" : "?"}resumed=true`;
    await sendEvents(reply.hijack().raw, answer.stream, {
      signal,
      isAdmitted: () => this.options.guard.stillAdmits(raw),
      askAgain: isForwarded ? undefined : () => this.#ask(request, resumed, signal),
    });
    return reply;
  }

  async #ask(request: FastifyRequest, url: string, signal: AbortSignal): Promise<MarathonAnswer> {
    const { control, tls } = this.options;
    try {
      const where = findMaster(control());
      if (where.kind === "here") return await this.#answer(request, url, where.master);
      if (request.headers[forwarded] !== undefined)
        throw refuse(503, "no-master", "the master has just changed: try again in a second");
      // Only the client can present its certificate to the master.
      if (request.headers.authorization === undefined)
        return { status: 307, headers: { location: where.api + url } };
      return await askMaster(request, new URL(where.api + url), { control, ca: tls.ca, signal });
    } catch (error) {
      return this.#refusalOf(error, request);
    }
  }

  #answer(
    request: FastifyRequest,
    url: string,
    master: NonNullable<Control["master"]>,
  ): Promise<MarathonAnswer> {
    const { method, params, raw, body } = request;
    const { control, guard, keep } = this.options;
    const access = guard.accessOf(raw);
    const { "*": rest = "" } = params as { readonly "*"?: string };
    return this.api.answer(request, {
      method: method === "HEAD" ? "GET" : method,
      path: rest.split("/").filter((part) => part !== ""),
      query: new URL(url, "https://agent").searchParams,
      body,
      caller: access.principal,
      commandImage: access.commandImage,
      master: guardedMaster(master, access, keep),
      agent: control().agent,
    });
  }

  #refusalOf(error: unknown, request: FastifyRequest): MarathonAnswer {
    const { problem, headers } = problemOf(error, request, this.options.log);
    const { status, body } = this.api.refusal(problem);
    if (status !== 503) return { status, headers, body };
    if (request.method === "GET" || problem.code === "no-master" || problem.code === "recovering")
      return { status, headers: { ...headers, [untouched]: "1" }, body };
    // The change may have been made, and the door sends a request again after a 503.
    return { status: 502, body };
  }
}

function send(reply: FastifyReply, { status, headers = {}, body }: MarathonAnswer): FastifyReply {
  void reply.code(status ?? (body === undefined ? 204 : 200)).headers(headers);
  if (body === undefined) return reply.send();
  if (isLongList(body)) return sendJson(reply, body);
  const isText = typeof body === "string";
  const type = headers["content-type"] ?? (isText ? "text/plain" : "application/json");
  return reply.type(type).send(isText || Buffer.isBuffer(body) ? body : JSON.stringify(body));
}
