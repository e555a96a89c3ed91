/** `GET /v1/tasks/ID/exec`: a WebSocket to a command in a task's container. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer } from "ws";
import { execRight } from "../../contract/console";
import { execMessageBytesMax } from "../../contract/index";
import { everyRole } from "../../model/principal";
import type { Control } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { TaskExec } from "../../ports/task-exec";
import { doerOf } from "../../ports/control/watch";
import { audited, type KeepReport } from "../access/audited";
import { commandIn } from "./audit-routes";
import { endWithProblem } from "./broken-request";
import { serveExec } from "./exec-session";
import { clip, internalProblem, refuse, toProblem } from "./problems";
import { asked, mayAsk, otherPlace, taskId } from "./task-place";
import type { Guard } from "./guard";

export interface ExecWorld {
  readonly control: () => Control;
  readonly exec: TaskExec;
  readonly guard: Guard;
  readonly log: Log;
  readonly keep: KeepReport;
}

/** The most simultaneous sessions of one agent. */
const sessionsMax = 32;
const path = /^\/v1\/tasks\/([^/?]+)\/exec$/;

export class ExecDoor {
  readonly #sockets = new WebSocketServer({
    noServer: true,
    clientTracking: true,
    maxPayload: execMessageBytesMax,
    perMessageDeflate: false,
  });

  constructor(private readonly world: ExecWorld) {}

  /** Handles a request that asks for another protocol. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on("error", () => socket.destroy());
    this.#take(request, socket, head).catch((error: unknown) => {
      endWithProblem(socket, this.#problemOf(error, request));
    });
  }

  /** Ends all running commands' sessions; their clients see a broken connection. */
  close(): void {
    for (const socket of this.#sockets.clients) socket.terminate();
  }

  async #take(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const from = request.socket.remoteAddress ?? "";
    const access = await this.world.guard.admit(request);
    const url = new URL(request.url ?? "", "https://agent");
    const [, named] = path.exec(url.pathname) ?? [];
    if (named === undefined || request.method !== "GET")
      throw refuse(404, "not-found", `${clip(url.pathname)} does not accept a WebSocket`, {
        rule: "must be /v1/tasks/ID/exec",
      });
    const id = taskId(decodeURIComponent(named));
    if (this.#sockets.clients.size >= sessionsMax)
      throw refuse(
        409,
        "conflict",
        `${sessionsMax} commands are running in tasks on this node: end one first`,
      );
    const at = url.searchParams.get("at") ?? undefined;
    const wanted = { id, at, right: execRight, what: "run a command in" } as const;
    const may = mayAsk(this.world.control(), access, wanted);
    if (!may || !(await asked(() => this.world.exec.has(id)))) {
      const location = otherPlace(this.world.control(), request.url ?? "", { id, at });
      socket.end(
        `HTTP/1.1 307 Temporary Redirect\r\nlocation: ${location}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n`,
      );
      return;
    }
    this.#sockets.handleUpgrade(request, socket, head, (client) => {
      // The command is not logged, because it may hold secrets.
      this.world.log.info("running a command in a task", {
        task: id,
        from,
        ...(access.principal === undefined ? {} : { by: access.principal }),
      });
      const role = this.world.control().agent.roleOf(id) ?? everyRole;
      const { exec, keep, log } = this.world;
      const trail = { keep, doer: doerOf(access.principal) };
      const start: TaskExec["start"] = (task, wish, signal) =>
        audited(trail, commandIn(task, role, wish.command[0]), () =>
          exec.start(task, wish, signal),
        );
      void serveExec(client, { id, exec: { start }, log });
    });
  }

  #problemOf(error: unknown, { method = "", url = "" }: IncomingMessage) {
    const known = toProblem(error);
    if (known) return known;
    this.world.log.error("a command in a task could not be started", { error: String(error) });
    return internalProblem(method, clip(url.split("?", 1)[0] ?? ""));
  }
}
