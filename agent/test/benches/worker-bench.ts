/** One worker on fakes, with the master's end of its stream, for tests of the worker alone. */
import type { TaskSpec, TaskStatus } from "../../src/model/task/task";
import type { AgentMessage } from "../../src/ports/master-link";
import type { TaskAddresses } from "../../src/ports/network";
import { Worker } from "../../src/node/worker/worker";
import type { WatchRequests } from "../../src/ports/task-requests";
import { MemoryCatalog } from "../fakes/memory-catalog";
import { MemoryContainers } from "../fakes/memory-containers";
import { MemoryDisk } from "../fakes/memory-disk";
import { ScriptedProber } from "../fakes/scripted-prober";
import { VirtualClock } from "../fakes/virtual-clock";
import { silentLog } from "../fakes/silent-log";

export const benchNode = { node: "n1", address: "10.0.0.1" } as const;

export class WorkerBench {
  readonly clock = new VirtualClock();
  readonly containers: MemoryContainers;
  readonly catalog = new MemoryCatalog({ clock: this.clock, node: benchNode.node });
  readonly disk = new MemoryDisk(this.clock);
  readonly prober = new ScriptedProber({ clock: this.clock });
  /** Everything that the worker sent, in order. */
  readonly heard: AgentMessage[] = [];
  /** Whether statuses are acknowledged as they arrive. */
  acknowledging = true;
  /** Set it before `restart`. */
  addresses: TaskAddresses | undefined;
  /** Set it before `restart`. */
  watchRequests: WatchRequests | undefined;
  worker: Worker;
  private term = 1;
  private drawn = 0;

  /** `removeAfterMs` and `drainMs` as in `WorkerOptions`. Most tests do not care. */
  constructor(
    latencyMs: ConstructorParameters<typeof MemoryContainers>[0]["latencyMs"] = {},
    private readonly removeAfterMs = 0,
    private readonly drainMs = 0,
    private readonly log = silentLog,
  ) {
    this.containers = new MemoryContainers({ clock: this.clock, latencyMs });
    this.worker = this.makeWorker();
  }

  async start(): Promise<void> {
    const progress = { done: false };
    const started = this.worker.start().finally(() => {
      progress.done = true;
    });
    await this.clock.advanceSettled(0);
    for (let waitedMs = 0; !progress.done && waitedMs < 60_000; waitedMs += 10)
      await this.clock.advanceSettled(10);
    await started;
  }

  /** Kills and restarts the agent's process. Only the engine and the catalog keep their state. */
  async restart(): Promise<void> {
    void this.worker.stop();
    this.worker = this.makeWorker();
    await this.start();
  }

  launch(spec: TaskSpec): void {
    this.worker.obey({ kind: "launch", term: this.term, spec });
  }

  kill(taskId: string, reason = "scaled down", graceMs?: number): void {
    this.worker.obey({ kind: "kill", term: this.term, taskId, reason, graceMs });
  }

  acknowledge(status: TaskStatus): void {
    this.worker.obey({
      kind: "acknowledge",
      term: this.term,
      taskId: status.taskId,
      uuid: status.uuid,
    });
  }

  /** The statuses of a task, in order. */
  statuses(taskId: string): TaskStatus[] {
    return this.heard.flatMap((message) =>
      message.kind === "status" && message.status.taskId === taskId ? [message.status] : [],
    );
  }

  states(taskId: string): string[] {
    return this.statuses(taskId).map(({ state }) => state);
  }

  last(taskId: string): TaskStatus {
    const status = this.statuses(taskId).at(-1);
    if (!status) throw new Error(`nothing was heard of task ${taskId}`);
    return status;
  }

  private makeWorker(): Worker {
    const { containers, catalog, disk, prober, clock } = this;
    const random = {
      next: () => 0.5,
      hex: (bytes: number) => (++this.drawn).toString(16).padStart(bytes * 2, "0"),
    };
    const worker = new Worker(
      {
        containers,
        catalog,
        disk,
        prober,
        clock,
        random,
        log: this.log,
        addresses: this.addresses,
        watchRequests: this.watchRequests,
      },
      { ...benchNode, removeAfterMs: this.removeAfterMs, drainMs: this.drainMs },
    );
    worker.onMessage((message) => {
      this.heard.push(message);
      if (!this.acknowledging || message.kind !== "status" || message.status.uuid === "") return;
      const { status } = message;
      clock.after(0, () => {
        if (worker === this.worker) this.acknowledge(status);
      });
    });
    return worker;
  }
}

export function benchTask(id: string, more: Partial<TaskSpec> = {}): TaskSpec {
  return {
    id,
    framework: "services",
    image: "web:1",
    command: undefined,
    env: {},
    labels: { service: "web" },
    cpus: 0.1,
    memMiB: 32,
    ports: [{ name: "http", containerPort: 80, hostPort: 31000, protocol: "tcp" }],
    network: "bridge",
    health: undefined,
    killGraceMs: 3000,
    catalogName: "web",
    ...more,
  };
}

export const benchHealth = {
  kind: "http",
  port: "http",
  path: "/",
  intervalMs: 1000,
  timeoutMs: 500,
  graceMs: 5000,
  maxFailures: 3,
} as const;

/** A bench on which these tasks run. */
export async function runningBench(...ids: string[]): Promise<WorkerBench> {
  const bench = new WorkerBench();
  await bench.start();
  ids.forEach((id, index) => bench.launch(benchTask(id, { ports: [portOf(index)] })));
  await bench.clock.advanceSettled(10);
  return bench;
}

export function portOf(index: number): ReturnType<typeof benchTask>["ports"][number] {
  return { name: "http", containerPort: 80, hostPort: 31000 + index, protocol: "tcp" };
}
