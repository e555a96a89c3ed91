import { PassThrough } from "node:stream";
import type { RequestReport } from "../../src/model/requests";
import type { TaskRecord, TaskSpec, TaskState } from "../../src/model/task/task";
import { NodeHistory } from "../../src/node/history/node-history";
import { NodeLogs } from "../../src/node/logs/node-logs";
import type { History, MeterReading } from "../../src/ports/history";
import type { InstanceCopies } from "../../src/ports/instance-copies";
import type { OutputQuery } from "../../src/ports/task-output";
import { FakeLog } from "../fakes/fake-log";
import { logShelves, logsWorld } from "../fakes/logs-world";
import { MemoryShelf } from "../fakes/memory-shelf";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { member, taskSpec, taskStatus } from "../samples/specs";

/** It uses a quarter of a processor. */
class Container {
  startedAtMs: number;
  memMiB = 40;
  /** The engine does not answer about it. */
  hangs = false;
  /** The reports of a load balancer, for the last agent that has followed them. */
  reports: PassThrough | undefined;

  constructor(
    private readonly clock: VirtualClock,
    readonly log: FakeLog,
  ) {
    this.startedAtMs = clock.wallMs();
  }

  write(...texts: readonly string[]): void {
    for (const text of texts) this.log.write(text);
  }

  follow(): AsyncIterable<readonly RequestReport[]> {
    return (this.reports = new PassThrough({ objectMode: true }));
  }

  reading(): MeterReading {
    return { cpuMs: (this.clock.wallMs() - this.startedAtMs) / 4, memMiB: this.memMiB };
  }
}

class Machine {
  readonly shelves: ReturnType<typeof logShelves> & Record<"usage" | "requests", MemoryShelf>;
  /** undefined: it is dead. */
  agent: NodeHistory | undefined;
  logs: NodeLogs | undefined;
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
    this.shelves = { ...logShelves(bench.clock), usage: shelf(), requests: shelf() };
  }

  start(): void {
    const { clock, all } = this.bench;
    this.process = clock.view();
    const world = {
      self: this.name,
      clock: this.process,
      log: silentLog,
      shelves: this.shelves,
      members: () => all.map(({ name, agent }) => member(name, agent ? "alive" : "dead")),
      tasks: () => [...this.tasks.values()],
    };
    this.logs = new NodeLogs({
      ...logsWorld(this.process, new Map()),
      ...world,
      open: (id) => Promise.resolve(this.containers.get(id)?.log),
      askAboutInstances: async (node, call, request) =>
        this.reach(node, call).logs.instances.answers[call](request, this.name),
    });
    this.agent = new NodeHistory({
      ...world,
      meters: {
        machine: () => ({ cpuMs: clock.nowMs(), memMiB: 1000 }),
        containers: (ids) =>
          ids.some((id) => this.containers.get(id)?.hangs)
            ? new Promise(() => undefined)
            : Promise.resolve(
                new Map([...this.containers].map(([id, one]) => [id, one.reading()])),
              ),
      },
      followReports: (id) => this.containers.get(id)?.follow() ?? new PassThrough().end(),
      ask: async (node, call, request) =>
        this.reach(node, call).agent.answers[call](request, this.name),
    });
    this.agent.start();
    this.logs.start();
  }

  kill(): void {
    this.process?.stop();
    this.agent = this.logs = undefined;
  }

  run(id: string, changes: Partial<TaskSpec> = {}): Container {
    const { clock } = this.bench;
    const spec = taskSpec(id, { cpus: 0.5, memMiB: 64, ...changes });
    const container = new Container(clock, new FakeLog(spec, clock));
    this.containers.set(id, container);
    this.report(spec, "TASK_RUNNING");
    return container;
  }

  /** Its container is removed a second later. */
  async end(id: string, state: TaskState = "TASK_FAILED"): Promise<void> {
    this.containers.get(id)?.log.end(state);
    this.report(this.tasks.get(id)?.spec ?? taskSpec(id), state);
    await this.bench.clock.advanceSettled(1000);
    this.tasks.delete(id);
    this.containers.delete(id);
  }

  private report(spec: TaskSpec, state: TaskState): void {
    const task = { spec, status: taskStatus(spec.id, this.name, state, { containerId: spec.id }) };
    this.tasks.set(spec.id, task);
    this.agent?.heard(task);
    this.logs?.heard(task);
  }

  private reach(node: string, call: string): { agent: NodeHistory; logs: NodeLogs } {
    const { agent, logs, isMute, calls } = this.bench.all.find(({ name }) => name === node) ?? {};
    if (!agent || !logs || isMute) throw new Error("no answer");
    calls?.push(call);
    return { agent, logs };
  }
}

/** Three nodes that keep a history and logs, in virtual time. */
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

  get instances(): InstanceCopies {
    const logs = this.all.findLast((one) => one.logs)?.logs;
    if (!logs) throw new Error("no agent runs");
    return logs.instances;
  }

  minutes(count: number): Promise<void> {
    return this.clock.advanceSettled(count * 60_000);
  }

  async read(task: string, query: Partial<OutputQuery> = {}): Promise<string[] | undefined> {
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const lines = await this.instances.lines(task, { ...all, ...query });
    return lines?.map(({ text }) => Buffer.from(text).toString());
  }
}
