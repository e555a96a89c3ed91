import { errorMessage } from "../../../model/error-message";
import { Semaphore } from "../../../model/semaphore";
import { serviceOf } from "../../../model/task/output-copies";
import { isTerminal, type TaskRecord, type TaskStatus } from "../../../model/task/task";
import { type Clock, withinMs, sleep } from "../../../ports/clock";
import { dayMs } from "../../../ports/history";
import type { InstanceCalls, InstanceCopy } from "../../../ports/instance-copies";
import type { Log } from "../../../ports/log";
import { wallMsOf } from "../../../ports/output-copies";
import type { Neighbours } from "../../kit/neighbours";
import type { LogCollector, ReadEnd } from "../log-collector";
import type { InstanceKeeper } from "./instance-keeper";

interface CopierWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly collector: Pick<LogCollector, "endOf">;
  readonly keeper: InstanceKeeper;
  readonly neighbours: Neighbours<InstanceCalls>;
}

interface Running {
  readonly task: string;
  readonly container: string;
  wasRead: boolean;
  /** Its next copy is planned. */
  isDue: boolean;
  /** Where its last copy went, and when that is renewed although no growth was reported. */
  sent?: { readonly to: string; readonly renewAtMs: number } | undefined;
}

const sizes = {
  ended: { lines: 2000, bytes: 256 * 1024, hasHeads: false },
  running: { lines: 200, bytes: 32 * 1024, hasHeads: false },
} as const;
/** `catchUp` comes up to a minute later, so a log without a watch is copied every 5 minutes. */
const renewAfterMs = { watched: dayMs, unwatched: 4 * 60_000 } as const;
/** New output waits this long, so that one copy carries many lines. */
const gatherMs = 10_000;
/** The pause after a copy bounds what all running instances of a node can cost. */
const pauseMs = { first: 100, again: 2000 } as const;
const stopWithinMs = 2000;

/**
 * Copies the last output of this node's instances. An ended instance's goes to this node and its
 * neighbour. A running one's goes to the neighbour whenever it has grown, in case this node dies.
 */
export class InstanceCopier {
  private readonly running = new Map<string, Running>();
  /** The ended instances whose log has not been read yet, by container. */
  private readonly unread = new Map<string, TaskStatus>();
  private readonly runningTurns = new Semaphore(1);
  private readonly endedTurns = new Semaphore(1);
  private readonly sendTurns = new Semaphore(1);
  /** The neighbour that has been sent all copies of ended instances. */
  private supplied: string | undefined;

  constructor(private readonly world: CopierWorld) {}

  /** A task of this node runs, or has ended. */
  heard({ spec, status }: TaskRecord): void {
    const { id: task } = spec;
    const { state, containerId: container } = status;
    if (serviceOf(spec) === undefined) return;
    if (isTerminal(state)) this.running.delete(task);
    if (container === undefined) return;
    if (isTerminal(state)) {
      this.unread.set(container, status);
      void this.copyEnded(container);
    } else if (!this.running.has(task)) {
      const one = { task, container, wasRead: false, isDue: false };
      this.running.set(task, one);
      this.plan(one);
    }
  }

  /** Repeats what has failed, supplies a new neighbour, and renews copies before they expire. */
  async catchUp(): Promise<void> {
    const { neighbours, clock } = this.world;
    for (const container of [...this.unread.keys()]) await this.copyEnded(container);
    const next = neighbours.next();
    if (next === undefined) return;
    for (const one of this.running.values())
      if (one.sent?.to !== next || clock.nowMs() > one.sent.renewAtMs) this.plan(one);
    if (this.supplied === next) return;
    this.supplied = next;
    await this.toNeighbour(() => this.supply(next));
  }

  /** A node that is drained stops right after its instances, so their copies get some time. */
  async stop(): Promise<void> {
    this.running.clear();
    const sent = this.endedTurns.run(() => this.sendTurns.run(() => Promise.resolve()));
    await withinMs(this.world.clock, stopWithinMs, sent);
  }

  private plan(one: Running): void {
    if (one.isDue) return;
    one.isDue = true;
    const { clock, neighbours } = this.world;
    const turn = async (): Promise<void> => {
      one.isDue = false;
      const to = neighbours.next();
      if (to === undefined || !this.running.has(one.task)) return;
      const ms = one.wasRead ? pauseMs.again : pauseMs.first;
      await this.copyRunning(one, to).catch((error: unknown) => this.failed(error));
      await sleep(clock, ms);
    };
    clock.after(gatherMs, () => void this.runningTurns.run(turn));
  }

  private async copyRunning(one: Running, to: string): Promise<void> {
    const { clock, neighbours, collector } = this.world;
    const former = one.sent?.to ?? to;
    one.sent = undefined;
    const end = await collector.endOf(one.container, sizes.running);
    if (!end || !this.running.has(one.task)) return;
    one.wasRead = true;
    void end.grown?.then(() => this.plan(one));
    const copy = this.copyOf(one.task, end, "lost");
    if (copy.data !== "") await neighbours.ask(to, "keepOutput", copy);
    one.sent = { to, renewAtMs: clock.nowMs() + renewAfterMs[end.grown ? "watched" : "unwatched"] };
    // A former neighbour would never hear of the end. It may be dead, so its answer does not matter.
    if (former !== to)
      neighbours.ask(former, "keepOutput", { ...copy, data: "" }).catch(() => undefined);
  }

  private copyEnded(container: string): Promise<void> {
    const { keeper, neighbours, collector } = this.world;
    const turn = async (): Promise<void> => {
      const status = this.unread.get(container);
      const end = status && (await collector.endOf(container, sizes.ended));
      if (end) {
        const outcome = status.state === "TASK_KILLED" ? "stopped" : "failed";
        const copy = { ...this.copyOf(status.taskId, end, outcome), exitCode: status.exitCode };
        // The neighbour gets it even if this node's disk is full.
        void this.toNeighbour((to) => neighbours.ask(to, "keepOutput", copy));
        await keeper.keep(copy);
      }
      this.unread.delete(container);
    };
    return this.endedTurns.run(turn).catch((error: unknown) => this.failed(error));
  }

  private copyOf(task: string, end: ReadEnd, outcome: InstanceCopy["outcome"]): InstanceCopy {
    const atMs = end.exit ? wallMsOf(end.exit.time) : end.readAtMs;
    const ranMs = Math.max(0, atMs - end.startedAtMs);
    const node = this.world.neighbours.self;
    return { task, node, outcome, atMs, ranMs, data: end.data.toString("base64") };
  }

  private toNeighbour(send: (to: string) => Promise<unknown>): Promise<void> {
    return this.sendTurns.run(async () => {
      const to = this.world.neighbours.next();
      if (to !== this.supplied) this.supplied = undefined;
      try {
        if (to !== undefined) await send(to);
      } catch (error) {
        this.supplied = undefined;
        this.failed(error);
      }
    });
  }

  private async supply(to: string): Promise<void> {
    const { keeper, neighbours } = this.world;
    for (const service of await keeper.services()) {
      const own = (await keeper.list(service)).filter(({ node }) => node === neighbours.self);
      if (own.length === 0) continue;
      const { copies } = await neighbours.ask(to, "listOutput", { service });
      for (const { task, outcome } of own) {
        if (copies.some((one) => one.task === task && one.outcome === outcome)) continue;
        const copy = await keeper.read(task);
        if (copy) await neighbours.ask(to, "keepOutput", copy);
      }
    }
  }

  private failed(error: unknown): void {
    this.world.log.warn("the output of an instance could not be copied; trying again", {
      reason: errorMessage(error),
    });
  }
}
