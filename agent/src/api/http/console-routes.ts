/** The routes of the web console and of the streams that it reads. `api/console` answers them. */
import type { IncomingMessage } from "node:http";
import type { Server } from "node:https";
import type { Duplex } from "node:stream";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { consolePaths } from "../../contract/console";
import { api } from "../../contract/routes";
import type { BuiltInFramework } from "../../ports/framework";
import type { Log } from "../../ports/log";
import type { AgentAsker } from "./ask-agent";
import { endWithProblem } from "./broken-request";
import { internalProblem, toProblem } from "./problems";
import type { TaskWorld } from "./send-output";

const relayed = `${consolePaths.api}/v1/*`;

export const consoleRoutes = [
  { method: "GET", url: consolePaths.page, answer: "page" },
  { method: "GET", url: `${consolePaths.page}/*`, answer: "page" },
  { method: "POST", url: consolePaths.session, answer: "signIn" },
  { method: "GET", url: consolePaths.session, answer: "session" },
  { method: "DELETE", url: consolePaths.session, answer: "signOut" },
  { method: "GET", url: relayed, answer: "relay" },
  { method: "PUT", url: relayed, answer: "relay" },
  { method: "POST", url: relayed, answer: "relay" },
  { method: "DELETE", url: relayed, answer: "relay" },
  { ...api.consoleTicket, answer: "ticket" },
  { ...api.identity, answer: "identity" },
  { ...api.events, answer: "events" },
  { ...api.serviceLines, answer: "serviceLines" },
  { ...api.taskLines, answer: "taskLines" },
] as const;

type Handler = (request: FastifyRequest, reply: FastifyReply) => unknown;

export interface ConsoleDoor {
  readonly answers: Readonly<Record<(typeof consoleRoutes)[number]["answer"], Handler>>;
  /** Takes a WebSocket of the page. Throws ProblemError. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void>;
}

/** The parts of the API that the console's routes use. */
export interface ConsoleWorld extends TaskWorld {
  readonly frameworks: readonly BuiltInFramework[];
  readonly asker: AgentAsker;
  readonly log: Log;
  /** The API closes. */
  readonly signal: AbortSignal;
}

export type LoadConsole = (world: ConsoleWorld) => Promise<ConsoleDoor>;

/** These paths take no token: the page is public, and its requests carry a session instead. */
export function isConsolePath(path: string): boolean {
  return path === consolePaths.page || path.startsWith(`${consolePaths.page}/`);
}

/** Loads the console at its first request, so that an agent that nobody watches stays small. */
export class LazyConsole {
  #door: Promise<ConsoleDoor> | undefined;

  constructor(
    private readonly load: LoadConsole,
    private readonly world: ConsoleWorld,
  ) {}

  attach(app: FastifyInstance<Server>): void {
    for (const { method, url, answer } of consoleRoutes)
      app.route({
        method,
        url,
        // A HEAD request would hold a stream that nobody reads.
        exposeHeadRoute: answer === "page",
        handler: async (request, reply) => (await this.#open()).answers[answer](request, reply),
      });
  }

  async upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on("error", () => socket.destroy());
    try {
      await (await this.#open()).upgrade(request, socket, head);
    } catch (error) {
      const known = toProblem(error);
      if (!known)
        this.world.log.error("a WebSocket of the console failed", { error: String(error) });
      endWithProblem(socket, known ?? internalProblem("GET", consolePaths.api));
    }
  }

  #open(): Promise<ConsoleDoor> {
    return (this.#door ??= this.load(this.world));
  }
}
