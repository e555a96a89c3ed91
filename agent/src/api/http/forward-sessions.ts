import { once } from "node:events";
import { connect, type Socket } from "node:net";
import type { WebSocket } from "ws";
import {
  forwardProtocol,
  forwardSchema,
  type ForwardAnswer,
  type ForwardView,
} from "../../contract/forward";
import { explainFault, type Problem } from "../../contract/index";
import type { TaskRecord } from "../../model/task/task";
import { doerOf, type Deed } from "../../ports/control/watch";
import type { Forwarding } from "../../ports/forwarding";
import type { Log } from "../../ports/log";
import { TcpTunnel } from "../../lib/websocket/tcp-tunnel";
import { audited, type KeepReport } from "../access/audited";
import { parseMessage, type Caller } from "./exec-session";
import { portOf, primaryOf } from "./forward-target";
import { refuse } from "./problems";

interface World {
  readonly forwarding: Forwarding;
  readonly keep: KeepReport;
  readonly log: Log;
}

const connectWithinMs = 5000;
/** A browser or a pool opens many connections, which must not push other entries out of the log. */
const auditEveryMs = 60_000;

/** Connects users to the ports of this node's tasks, one TCP connection for each WebSocket. */
export class ForwardSessions {
  readonly #recentEntries = new Map<string, Promise<void>>();

  constructor(private readonly world: World) {}

  has(id: string): boolean {
    return this.#find(id) !== undefined;
  }

  /** Never rejects. */
  async serve(
    socket: WebSocket,
    caller: Caller,
    explain: (error: unknown) => Problem,
  ): Promise<void> {
    const tunnel = new TcpTunnel(socket, forwardProtocol);
    try {
      const first = await tunnel.first();
      if (!first) return;
      const input = parseMessage(forwardSchema, first, "the first message");
      const { spec, status } = this.#running(caller.id);
      const { port, hostPort } = portOf(spec, input.port);
      const view = { task: spec.id, node: status.node, port, primary: primaryOf(spec) };
      const tcp = input.dryRun ? undefined : await this.#connect(caller, view, hostPort);
      tunnel.tell(view satisfies ForwardAnswer);
      if (tcp) await tunnel.carry(tcp);
    } catch (error) {
      tunnel.tell({ problem: explain(error) } satisfies ForwardAnswer);
    } finally {
      tunnel.close();
    }
  }

  async #connect(caller: Caller, { task, port }: ForwardView, hostPort: number): Promise<Socket> {
    await this.#audit(caller, port);
    // If the task has ended meanwhile, its port may belong to another.
    this.#running(task);
    const host = this.world.forwarding.address;
    const tcp = connect({ host, port: hostPort, allowHalfOpen: true, noDelay: true });
    const signal = AbortSignal.timeout(connectWithinMs);
    try {
      await once(tcp, "connect", { signal });
      return tcp;
    } catch (error) {
      tcp.destroy();
      const why = signal.aborted ? `timeout of ${connectWithinMs / 1000} s` : explainFault(error);
      throw refuse(
        503,
        "unreachable",
        `task '${task}' accepts no connection on port ${port} (${why}): its program must listen there, on 0.0.0.0`,
      );
    }
  }

  #audit({ id, role, by, from }: Caller, port: number): Promise<void> {
    const key = JSON.stringify([id, port, by]);
    const recent = this.#recentEntries.get(key);
    if (recent) return recent;
    const { keep, log } = this.world;
    log.info("forwarding a port of a task", { task: id, port, from, by });
    const text = `forwarded port ${port} of task '${id}'`;
    const deed: Deed = { kind: "task", name: id, text, role };
    const stored = audited({ keep, doer: doerOf(by) }, deed, () => undefined);
    this.#recentEntries.set(key, stored);
    setTimeout(() => this.#recentEntries.delete(key), auditEveryMs).unref();
    return stored;
  }

  #running(id: string): TaskRecord {
    const found = this.#find(id);
    if (found?.status.state === "TASK_RUNNING") return found;
    throw refuse(409, "conflict", `task '${id}' is not running: 'covey tasks' shows its state`);
  }

  #find(id: string): TaskRecord | undefined {
    return this.world.forwarding.tasks()?.find(({ spec }) => spec.id === id);
  }
}
