/** The API's WebSockets: to a command in a task's container, to a one-off, and to one of a task's ports. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type WebSocket } from "ws";
import { execRight } from "../../contract/console";
import { execMessageBytesMax } from "../../contract/index";
import { exitToNode } from "../../model/access/exits";
import { jobLimits, jobsRole } from "../../model/job";
import { everyRole } from "../../model/principal";
import { serviceOfOneOff } from "../../model/task/one-off";
import { servicesRole } from "../../model/sharing/role";
import type { Control } from "../../ports/control";
import { doerOf } from "../../ports/control/watch";
import type { Forwarding } from "../../ports/forwarding";
import type { Log } from "../../ports/log";
import type { OneOffs } from "../../ports/one-offs";
import type { ExecSession, TaskExec } from "../../ports/task-exec";
import type { Access } from "../access/access";
import { audited, type KeepReport } from "../access/audited";
import { commandIn } from "./audit-routes";
import { endWithProblem } from "./broken-request";
import { type Begin, byFirstMessage, serveExec, type Caller } from "./exec-session";
import { ForwardSessions } from "./forward-sessions";
import { chooseInstance } from "./forward-target";
import type { Guard } from "./guard";
import { clip, internalProblem, refuse, toProblem } from "./problems";
import { asked, mayAsk, otherPlace, taskId } from "./task-place";

interface World {
  readonly control: () => Control;
  readonly exec: TaskExec;
  readonly oneOffs: OneOffs;
  readonly forwarding: Forwarding;
  readonly guard: Guard;
  readonly log: Log;
  readonly keep: KeepReport;
}

/** `max` is for one agent. `what` completes "may not ... task". */
const kinds = {
  exec: { max: 32, what: "run a command in", counted: "commands are running in" },
  attach: { max: jobLimits.oneOffs, what: "attach to", counted: "terminals are attached to" },
  forward: { max: 256, what: "forward a port of", counted: "connections are forwarded to" },
} as const;

interface Wanted {
  readonly kind: keyof typeof kinds;
  readonly id: string;
  /** The task's node, if the catalog or an earlier redirect has named it. */
  readonly at: string | undefined;
}

const taskPath = /^\/v1\/tasks\/([^/]+)\/(exec|attach|forward)$/;
const servicePath = /^\/v1\/services\/([\w-]{1,100})\/forward$/;

export class TaskSockets {
  readonly #servers = { exec: newServer(), attach: newServer(), forward: newServer() };
  readonly #forwards: ForwardSessions;

  constructor(private readonly world: World) {
    this.#forwards = new ForwardSessions(world);
  }

  /** Handles a request that asks for another protocol. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on("error", () => socket.destroy());
    this.#take(request, socket, head).catch((error: unknown) => {
      endWithProblem(socket, this.#problemOf(error, request));
    });
  }

  /** Ends all sessions; their clients see a broken connection. */
  close(): void {
    for (const { clients } of Object.values(this.#servers))
      for (const socket of clients) socket.terminate();
  }

  async #take(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const from = request.socket.remoteAddress ?? "";
    const access = await this.world.guard.admit(request);
    const wanted = await this.#wantedBy(request, access);
    const location = await this.#elsewhere(wanted, access);
    if (location !== undefined) {
      socket.end(
        `HTTP/1.1 307 Temporary Redirect\r\nlocation: ${location}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n`,
      );
      return;
    }
    const { kind, id } = wanted;
    const { max, counted } = kinds[kind];
    if (this.#servers[kind].clients.size >= max)
      throw refuse(409, "conflict", `${max} ${counted} tasks on this node: end one first`);
    const role = this.world.control().agent.roleOf(id) ?? everyRole;
    const caller = { id, role, by: access.principal, from };
    this.#servers[kind].handleUpgrade(request, socket, head, (client) => {
      if (kind !== "forward") this.#runCommand(client, caller, kind);
      else
        void this.#forwards.serve(
          client,
          caller,
          (error) => this.#problemOf(error, request).problem,
        );
    });
  }

  async #wantedBy({ url = "", method }: IncomingMessage, access: Access): Promise<Wanted> {
    const { pathname, searchParams } = new URL(url, "https://agent");
    const path = method === "GET" ? pathname : "";
    const [, service] = servicePath.exec(path) ?? [];
    if (service !== undefined) return this.#instanceOf(service, access);
    const [, named, kind] = taskPath.exec(path) ?? [];
    if (named === undefined)
      throw refuse(404, "not-found", `${clip(pathname)} does not accept a WebSocket`, {
        rule: "must be /v1/tasks/ID/exec, /v1/tasks/ID/attach, /v1/tasks/ID/forward or /v1/services/NAME/forward",
      });
    const at = searchParams.get("at") ?? undefined;
    return { kind: kind as Wanted["kind"], id: taskId(decodeURIComponent(named)), at };
  }

  async #instanceOf(service: string, access: Access): Promise<Wanted> {
    const { forwarding, control } = this.world;
    access.demand(execRight, servicesRole, `${kinds.forward.what} service '${service}'`, service);
    const healthy = await forwarding.healthy(service);
    const { task, node } = chooseInstance(service, healthy, control().agent);
    return { kind: "forward", id: taskId(task), at: node };
  }

  /** The URL at the next agent to ask. undefined: the task is here, and the caller has the right. */
  async #elsewhere({ kind, id, at }: Wanted, access: Access): Promise<string | undefined> {
    const control = this.world.control();
    if (await this.#isHere({ kind, id, at }, access)) return undefined;
    const path = `/v1/tasks/${id}/${kind}`;
    if (at !== undefined && at !== control.agent.status().node) {
      // The node is known, so this works without a master.
      const api = control.agent.apiOf(at);
      if (api !== undefined) return `${api}${path}?at=${encodeURIComponent(at)}`;
    }
    return otherPlace(control, path, { id, at });
  }

  /** Throws ControlError `forbidden`. */
  async #isHere({ kind, id, at }: Wanted, access: Access): Promise<boolean> {
    const { control, exec, oneOffs } = this.world;
    const { what } = kinds[kind];
    const may = (): boolean => mayAsk(control(), access, { id, at, right: execRight, what });
    if (kind === "exec") return may() && this.#mayEnter(id, access) && asked(() => exec.has(id));
    if (kind === "forward") return may() && this.#forwards.has(id);
    // A client may come before the launch, when this agent does not know the task's role yet.
    access.demand(execRight, jobsRole, `${what} task '${id}'`, id);
    return oneOffs.awaited(id) !== undefined && may() && this.#mayEnter(id, access);
  }

  /** A command gets all that its container has of the node. Throws ControlError `forbidden`. */
  #mayEnter(id: string, access: Access): boolean {
    const { agent } = this.world.control();
    const spec = agent.specOf(id);
    const service = serviceOfOneOff({ labels: spec?.labels ?? {} });
    // It has the service's secrets, although it is in the role of jobs.
    if (service !== undefined)
      access.demand(execRight, servicesRole, `run a command of service '${service}'`, service);
    const exit = spec && exitToNode(spec);
    if (exit !== undefined)
      access.demand(
        "escape",
        service === undefined ? (agent.roleOf(id) ?? everyRole) : servicesRole,
        `run a command in task '${id}' with ${exit}`,
        id,
      );
    return true;
  }

  #runCommand(client: WebSocket, { id, role, by, from }: Caller, kind: "exec" | "attach"): void {
    const { exec, oneOffs, keep, log } = this.world;
    // The command is not logged, because it may hold secrets.
    log.info("running a command in a task", { task: id, from, by });
    const audit = (command: readonly string[] | undefined, start: () => Promise<ExecSession>) =>
      audited({ keep, doer: doerOf(by) }, commandIn(id, role, command), start);
    const begin: Begin =
      kind === "exec"
        ? byFirstMessage((wish, signal) => audit(wish.command, () => exec.start(id, wish, signal)))
        : (_inbox, signal) => audit(oneOffs.awaited(id), () => oneOffs.attach(id, signal));
    void serveExec(client, { id, begin, log });
  }

  #problemOf(error: unknown, { method = "", url = "" }: IncomingMessage) {
    const known = toProblem(error);
    if (known) return known;
    this.world.log.error("a WebSocket to a task failed", { error: String(error) });
    return internalProblem(method, clip(url.split("?", 1)[0] ?? ""));
  }
}

function newServer(): WebSocketServer {
  return new WebSocketServer({
    noServer: true,
    clientTracking: true,
    maxPayload: execMessageBytesMax,
    perMessageDeflate: false,
  });
}
