import { PassThrough } from "node:stream";
import type { RequestReport } from "../../src/model/requests";
import type { TaskRecord, TaskSpec, TaskState } from "../../src/model/task/task";
import { NodeHistory } from "../../src/node/history/node-history";
import type { ContainerLog, History, MeterReading } from "../../src/ports/history";
import { outputTimeOf } from "../../src/ports/output-copies";
import type { OutputLine, OutputQuery } from "../../src/ports/task-output";
import { MemoryShelf } from "../fakes/memory-shelf";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { member, taskSpec, taskStatus } from "../samples/specs";

/** It uses a quarter of a processor. */
class Container implements ContainerLog {
  startedAtMs: number;
  endedAtMs: number | undefined;
  memMiB = 40;
  /** The reports of a load balancer, for the last agent that has followed them. */
  reports: PassThrough | undefined;
  private readonly lines: OutputLine[] = [];
  private grown: (() => void) | undefined;

  constructor(private readonly clock: VirtualClock) {
    this.startedAtMs = clock.wallMs();
  }

  write(...texts: readonly string[]): void {
    const time = outputTimeOf(this.clock.wallMs());
    for (const text of texts)
      this.lines.push({ time, stream: "stdout", text: Buffer.from(text), isEnd: true });
    const { grown } = this;
    this.grown = undefined;
    grown?.();
  }

  async *tail(lines: number): AsyncGenerator<readonly OutputLine[]> {
    yield await Promise.resolve(this.lines.slice(-lines));
  }

  onGrowth(listener: () => void) {
    this.grown = listener;
    return { cancel: () => (this.grown = undefined) };
  }

  follow(): AsyncIterable<readonly RequestReport[]> {
    return (this.reports = new PassThrough({ objectMode: true }));
  }

  reading(): MeterReading {
    return { cpuMs: (this.clock.wallMs() - this.startedAtMs) / 4, memMiB: this.memMiB };
  }
}

class Machine {
  readonly shelves: Readonly<Record<"output" | "usage" | "requests", MemoryShelf>>;
  /** undefined: it is dead. */
  agent: NodeHistory | undefined;
  /** The mesh counts it as alive, but calls to it fail. */
  isMute = false;
  /** The calls that others have made to it. */
  readonly calls: string[] = [];
  private readonly tasks = new Map<string, TaskRecord>();
  private readonly containers = new Map<string, Container>();
  private process: ReturnType<VirtualClock["view"]> | undefined;

  constructor(
    readonly name: string,
    private readonly bench: HistoryBench,
  ) {
    const shelf = () => new MemoryShelf(bench.clock);
    this.shelves = { output: shelf(), usage: shelf(), requests: shelf() };
  }

  start(): void {
    const { clock, all } = this.bench;
    this.process = clock.view();
    this.agent = new NodeHistory({
      self: this.name,
      clock: this.process,
      log: silentLog,
      shelves: this.shelves,
      meters: {
        machine: () => ({ cpuMs: clock.nowMs(), memMiB: 1000 }),
        containers: () =>
          Promise.resolve(new Map([...this.containers].map(([id, one]) => [id, one.reading()]))),
      },
      followReports: (id) => this.containers.get(id)?.follow() ?? new PassThrough().end(),
      openLog: (id) => Promise.resolve(this.containers.get(id)),
      ask: async (node, call, request) => {
        const other = all.find(({ name }) => name === node);
        if (!other?.agent || other.isMute) throw new Error("no answer");
        other.calls.push(call);
        return other.agent.answer(this.name, call, request);
      },
      members: () => all.map(({ name, agent }) => member(name, agent ? "alive" : "dead")),
      tasks: () => [...this.tasks.values()],
    });
    this.agent.start();
  }

  kill(): void {
    this.process?.stop();
    this.agent = undefined;
  }

  run(id: string, changes: Partial<TaskSpec> = {}): Container {
    const container = new Container(this.bench.clock);
    this.containers.set(id, container);
    this.report(taskSpec(id, { cpus: 0.5, memMiB: 64, ...changes }), "TASK_RUNNING");
    return container;
  }

  /** Its container is removed a second later. */
  async end(id: string, state: TaskState = "TASK_FAILED"): Promise<void> {
    this.report(this.tasks.get(id)?.spec ?? taskSpec(id), state);
    await this.bench.clock.advanceSettled(1000);
    this.tasks.delete(id);
    this.containers.delete(id);
  }

  private report(spec: TaskSpec, state: TaskState): void {
    const task = { spec, status: taskStatus(spec.id, this.name, state, { containerId: spec.id }) };
    this.tasks.set(spec.id, task);
    this.agent?.heard(task);
  }
}

/** Three nodes that keep a history, in virtual time. */
export class HistoryBench {
  readonly clock = new VirtualClock();
  readonly n1: Machine = new Machine("n1", this);
  readonly n2: Machine = new Machine("n2", this);
  readonly n3: Machine = new Machine("n3", this);
  readonly all = [this.n1, this.n2, this.n3];

  constructor() {
    this.clock.setWallMs(Date.parse("2026-01-01T00:00:00Z"));
    for (const one of this.all) one.start();
  }

  get history(): History {
    const agent = this.all.findLast((one) => one.agent)?.agent;
    if (!agent) throw new Error("no agent runs");
    return agent.cluster;
  }

  minutes(count: number): Promise<void> {
    return this.clock.advanceSettled(count * 60_000);
  }

  async read(task: string, query: Partial<OutputQuery> = {}): Promise<string[] | undefined> {
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const lines = await this.history.lines(task, { ...all, ...query });
    return lines?.map(({ text }) => Buffer.from(text).toString());
  }
}
