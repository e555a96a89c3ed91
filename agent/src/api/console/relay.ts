/**
 * The API for a browser, which can follow no redirect to another agent. This agent asks for it, with
 * the token of its session and never with rights of its own.
 */
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createGzip } from "node:zlib";
import type { FastifyReply, FastifyRequest } from "fastify";
import { WebSocketServer } from "ws";
import { consolePaths } from "../../contract/console";
import { execMessageBytesMax, type ExecEnd } from "../../contract/index";
import { every, type Clock } from "../../ports/clock";
import { refusalIn } from "../http/ask-agent";
import type { ConsoleWorld } from "../http/console-routes";
import { clip, ProblemError, refuse } from "../http/problems";
import { accepts } from "./encodings";
import { holdOpen } from "./event-stream";
import { ownApi } from "./own-api";
import { sessionHeader, type SessionDoor, type SignedIn } from "./session/session-door";
import { controllerWithin, whenAborted } from "./signals";

/** The most requests that are under way for all sessions, and for one. */
export const relayLimits = { all: 512, ofOneSession: 64 } as const;
/** A stream outlives its session by this time at most. */
const checkEveryMs = 1000;

/** An answer holds users' text. A browser that opens it directly must not run or keep it. */
const answerHeaders = {
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'; sandbox",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
};

interface Passage {
  readonly url: URL;
  readonly headers: OutgoingHttpHeaders;
  /** The browser has gone, the session is over, or the agent stops. */
  readonly signal: AbortSignal;
}

export class Relay {
  /** The cookie of each request that is under way. */
  private readonly underWay = new Map<AbortController, string>();
  private readonly refusals = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: execMessageBytesMax,
  });

  constructor(
    private readonly world: ConsoleWorld & { readonly clock: Clock },
    private readonly sessions: SessionDoor,
  ) {}

  async request(request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    const session = this.sessions.demand(request.raw);
    const { url, headers, signal } = this.begin(session, request.raw, reply.raw);
    holdOpen(request.raw);
    const { method, body } = request;
    const { message } = await this.world.asker.ask(url, { method, headers, body, signal });
    // The snapshot of a large cluster shrinks to a twentieth.
    const compresses = url.pathname === "/v1/events" && accepts(request, "gzip");
    reply.hijack();
    reply.raw.writeHead(message.statusCode ?? 502, {
      ...answerHeaders,
      ...pick(message, ["content-type", "retry-after", "allow"]),
      ...(compresses && { "content-encoding": "gzip" }),
    });
    reply.raw.flushHeaders();
    const gzip = compresses ? [createGzip({ level: 3, flush: constants.Z_SYNC_FLUSH })] : [];
    // If either side breaks off, the other is cut, which tells it so.
    await pipeline([message, ...gzip, reply.raw], { signal }).catch(() => undefined);
    return reply;
  }

  /** Joins the two connections byte by byte, so that pings and back pressure go from end to end. */
  async webSocket(request: IncomingMessage, browser: Duplex, head: Buffer): Promise<void> {
    const session = this.sessions.demand(request);
    try {
      const { url, headers, signal } = this.begin(session, request, browser);
      const handshake = pick(request, ["upgrade", "sec-websocket-key", "sec-websocket-version"]);
      const { message, upgraded } = await this.world.asker.ask(url, {
        headers: { ...headers, ...handshake, connection: "upgrade" },
        signal,
      });
      if (!upgraded) throw await refusalIn(message);
      const accept = message.headers["sec-websocket-accept"] ?? "";
      browser.write(
        `HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-accept: ${accept}\r\n\r\n`,
      );
      browser.write(upgraded.head);
      upgraded.socket.write(head);
      holdOpen(request);
      join(browser, upgraded.socket, signal);
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      // A page cannot read the answer to a handshake that failed, so the refusal is a message.
      this.refusals.handleUpgrade(request, browser, head, (socket) => {
        socket.on("error", () => socket.terminate());
        socket.send(JSON.stringify({ problem: error.problem } satisfies ExecEnd));
        socket.close();
      });
    }
  }

  /** Counts the request until `browser` closes. Throws ProblemError. */
  private begin(
    { cookie, token }: SignedIn,
    request: IncomingMessage,
    browser: NodeJS.EventEmitter,
  ): Passage {
    const url = this.targetOf(request);
    this.refuseTooMany(cookie);
    const over = controllerWithin(this.world.signal);
    const end = (): void => over.abort();
    const check = every(this.world.clock, checkEveryMs, () => {
      if (!this.sessions.find(cookie)) end();
    });
    this.underWay.set(over, cookie);
    whenAborted(over.signal, () => {
      check.cancel();
      this.underWay.delete(over);
    });
    browser.once("close", end);
    if (request.socket.destroyed) end();
    const headers = { authorization: `Bearer ${token}`, [sessionHeader]: "1" };
    return { url, headers, signal: over.signal };
  }

  /** The same request at this agent's own API, which answers or knows who does. */
  private targetOf({ url = "" }: IncomingMessage): URL {
    const { pathname, search } = new URL(url, "https://agent");
    if (!pathname.startsWith(`${consolePaths.api}/v1/`))
      throw refuse(404, "not-found", `${clip(pathname)} is not a route of this API`);
    return ownApi(this.world.control(), pathname.slice(consolePaths.api.length) + search);
  }

  private refuseTooMany(cookie: string): void {
    const own = [...this.underWay.values()].filter((one) => one === cookie).length;
    if (own < relayLimits.ofOneSession && this.underWay.size < relayLimits.all) return;
    throw refuse(
      409,
      "conflict",
      `this agent relays ${this.underWay.size} requests of consoles, ${own} of them yours: close a tab or a terminal first`,
    );
  }
}

function pick({ headers }: IncomingMessage, names: readonly string[]): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => names.includes(name)));
}

/** `signal` aborts when the browser's connection closes. */
function join(browser: Duplex, agent: Duplex, signal: AbortSignal): void {
  browser.pipe(agent).pipe(browser);
  agent.on("error", () => browser.destroy());
  whenAborted(signal, () => {
    browser.destroy();
    agent.destroy();
  });
}
