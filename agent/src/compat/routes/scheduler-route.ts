/**
 * `POST /api/v1/scheduler` and `POST /api/v1`: the checks before Mesos' scheduler API and operator
 * API, in the same order as in Mesos (src/master/http.cpp).
 */
import type { Server } from "node:https";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { Access } from "../../api/access/access";
import { doerOf } from "../../ports/control/watch";
import { audited, type KeepReport } from "../../api/access/audited";
import { guardedMaster } from "../../api/access/guarded-master";
import { limits, type mesosPaths } from "../../contract/index";
import { everyRole } from "../../model/principal";
import type { Control } from "../../ports/control";
import type {
  AskedAgent,
  EventStream,
  SchedulerAnswer,
  SchedulerCaller,
  SchedulerDoor,
  SchedulerRequest,
} from "../../ports/control/scheduler-door";
import type { Guard } from "../../api/http/guard";
import { ProblemError } from "../../api/http/problems";
import { findMaster, type ToMaster } from "../../api/http/to-master";
import { VanishedClients } from "./vanished-clients";

interface SchedulerRouteOptions {
  readonly path: MesosPath;
  readonly control: () => Control;
  readonly guard: Guard;
  readonly keep: KeepReport;
  /** Called once, at the first request that this agent has to answer as master. */
  readonly load: () => Promise<SchedulerDoor>;
}

type MesosPath = (typeof mesosPaths)[number];
/** How each API is loaded; an API without an entry does not exist. */
export type MesosApis = Readonly<Partial<Record<MesosPath, SchedulerRouteOptions["load"]>>>;

type MediaType = SchedulerRequest["mediaType"];
const mediaTypes: readonly MediaType[] = ["application/json", "application/x-protobuf"];

export class SchedulerRoute {
  #door: Promise<SchedulerDoor> | undefined;
  readonly #clients = new VanishedClients();

  constructor(private readonly options: SchedulerRouteOptions) {}

  /** Registers a scope of its own, in which bodies are bytes and refusals are text. */
  attach(app: FastifyInstance<Server>): void {
    void app.register((scope, _options, done) => {
      scope.removeAllContentTypeParsers();
      scope.addContentTypeParser("*", { parseAs: "buffer" }, (_request, body, parsed) =>
        parsed(null, body),
      );
      scope.setErrorHandler((error, _request, reply) => {
        if (!(error instanceof Error) || !("code" in error)) throw error;
        if (error.code !== "FST_ERR_CTP_BODY_TOO_LARGE") throw error;
        return say(reply, 413, `A call has at most ${limits.mesosCallBytes} bytes`);
      });
      scope.all(this.options.path, {
        bodyLimit: limits.mesosCallBytes,
        onRequest: async (request, reply) => this.#refuseEarly(request, reply),
        handler: (request, reply) => this.#answer(request, reply),
      });
      done();
    });
  }

  /** Ends all streams. */
  async close(): Promise<void> {
    const door = await this.#door?.catch(() => undefined);
    door?.close();
  }

  /** Runs before the body is read. */
  #refuseEarly(request: FastifyRequest, reply: FastifyReply): FastifyReply | undefined {
    const control = this.options.control();
    const turned = isNamed(control, request) ? undefined : toLeader(control, request, reply);
    if (turned?.kind === "answered") return turned.reply;
    if (request.method !== "POST") {
      void reply.header("allow", "POST");
      return say(reply, 405, `Expecting one of { 'POST' }, but received '${request.method}'`);
    }
    const given = request.headers["content-type"];
    if (given === undefined) return say(reply, 400, "Expecting 'Content-Type' to be present");
    if (mediaTypeOf(given) === undefined)
      return say(reply, 415, `Expecting 'Content-Type' of ${mediaTypes.join(" or ")}`);
    return undefined;
  }

  async #answer(request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    this.#door ??= this.options.load();
    const door = await this.#door;
    // Read again, because the body may have taken a while to arrive.
    const control = this.options.control();
    const access = this.options.guard.accessOf(request.raw);
    const asked = schedulerRequest(request, access);
    const agent = askedAgent(control, access, this.options.keep);
    if (door.answerHere && isNamed(control, request))
      return send(reply, await door.answerHere(asked, agent));
    const turned = toLeader(control, request, reply);
    if (turned.kind === "answered") return turned.reply;
    const master = guardedMaster(turned.master, access, this.options.keep);
    const answer = await door.answer(asked, { master, ...agent }, callerOf(reply, this.#clients));
    if (answer) return send(reply, answer);
    if (!reply.sent) reply.hijack();
    return reply;
  }
}

/** Whether the master has redirected the request here, for data that only this agent has. */
function isNamed({ agent }: Control, request: FastifyRequest): boolean {
  const search = searchOf(request);
  return search !== "" && new URLSearchParams(search).get("at") === agent.status().node;
}

/** The calls of schedulers have no query, so their URLs are not parsed. */
function searchOf({ raw: { url = "" } }: FastifyRequest): string {
  return url.includes("?") ? new URL(url, "https://agent").search : "";
}

function askedAgent({ agent }: Control, access: Access, keep: KeepReport): AskedAgent {
  return {
    agent,
    audited: (deed, action) => audited({ keep, doer: doerOf(access.principal) }, deed, action),
    demandOperator: (what) => access.demand("operate", everyRole, what),
    demandTask: (id) =>
      access.demand("read", agent.roleOf(id) ?? everyRole, `look into task '${id}'`, id),
  };
}

function send(reply: FastifyReply, { status, headers, body }: SchedulerAnswer): FastifyReply {
  return reply.code(status).headers(headers).send(body);
}

type Turned =
  Extract<ToMaster, { kind: "here" }> | { readonly kind: "answered"; readonly reply: FastifyReply };

/** Redirects to a URL without a scheme, as Mesos does. */
function toLeader(control: Control, request: FastifyRequest, reply: FastifyReply): Turned {
  try {
    const where = findMaster(control);
    if (where.kind === "here") return where;
    const location = `${where.api.replace(/^https:/, "")}${request.raw.url ?? ""}`;
    return { kind: "answered", reply: reply.redirect(location, 307) };
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const { problem, headers } = error;
    const title =
      problem.code === "no-master" ? "No leader elected" : "Master has not finished recovery";
    void reply.headers(headers);
    return { kind: "answered", reply: say(reply, 503, `${title}: ${problem.detail}`) };
  }
}

function say(reply: FastifyReply, status: number, text: string): FastifyReply {
  return reply.code(status).type("text/plain; charset=utf-8").send(text);
}

function mediaTypeOf(contentType: string): MediaType | undefined {
  const name = contentType.split(";", 1)[0]?.trim().toLowerCase();
  return mediaTypes.find((type) => type === name);
}

function schedulerRequest(
  request: FastifyRequest,
  { principal, commandImage }: Access,
): SchedulerRequest {
  const { headers, body } = request;
  const streamId = headers["mesos-stream-id"];
  return {
    mediaType: mediaTypeOf(headers["content-type"] ?? "") ?? "application/json",
    body: Buffer.isBuffer(body) ? body : Buffer.alloc(0),
    search: searchOf(request),
    accept: headers.accept,
    streamId: Array.isArray(streamId) ? streamId.join() : streamId,
    principal,
    commandImage,
    from: request.ip,
  };
}

function callerOf(reply: FastifyReply, clients: VanishedClients): SchedulerCaller {
  return {
    gone: () => reply.raw.destroyed || reply.raw.socket?.destroyed !== false,
    open: (headers, closed) => {
      clients.watch(reply.raw);
      return openStream(reply, headers, closed);
    },
  };
}

function openStream(
  reply: FastifyReply,
  headers: Readonly<Record<string, string>>,
  closed: () => void,
): EventStream {
  reply.hijack();
  const { raw } = reply;
  raw.once("close", closed);
  // A broken connection also closes the response.
  raw.on("error", () => undefined);
  raw.writeHead(200, { ...headers, "cache-control": "no-store" });
  raw.flushHeaders();
  return {
    write: (record) => {
      if (!raw.writableEnded && !raw.destroyed) raw.write(record);
    },
    queuedBytes: () => raw.writableLength,
    end: () => {
      if (!raw.writableEnded) raw.end();
    },
    cut: () => raw.destroy(),
  };
}
