import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/mesh/member";
import { isOlder } from "../../model/node/version-order";
import { serviceOf } from "../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import { type Clock, every, type Timer } from "../../ports/clock";
import type {
  History,
  HistoryCall,
  HistoryCalls,
  HistoryExchange,
  Meters,
  OpenContainerLog,
} from "../../ports/history";
import type { Log } from "../../ports/log";
import type { Shelf } from "../../ports/shelf";
import { InstanceCopier } from "../job-logs/instance-copier";
import { InstanceKeeper } from "../job-logs/instance-keeper";
import { ClusterHistory } from "./cluster-history";
import { UsageKeeper } from "./usage-keeper";
import { UsageRecorder } from "./usage-recorder";
import { UsageSampler } from "./usage-sampler";

export interface HistoryWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly shelves: { readonly output: Shelf; readonly usage: Shelf };
  readonly meters: Meters;
  readonly openLog: OpenContainerLog;
  /** Calls another node. */
  readonly ask: HistoryExchange;
  readonly members: () => readonly Member[];
  /** undefined: the agent does not know its tasks yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

type Answers = {
  readonly [Call in HistoryCall]: (
    request: HistoryCalls[Call][0],
    from: string,
  ) => Promise<HistoryCalls[Call][1]>;
};

/** The version that first kept a history. */
const firstVersion = "0.3.0";
const sampleEveryMs = 60_000;
const tidyEveryMs = 3_600_000;

/** One node's part of the history. Its neighbour is the next living node in the order of names. */
export class NodeHistory {
  readonly cluster: History;
  private readonly output: InstanceKeeper;
  private readonly copier: InstanceCopier;
  private readonly usage: UsageKeeper;
  private readonly sampler: UsageSampler;
  private readonly recorder: UsageRecorder;
  private readonly timers: Timer[] = [];

  readonly answers: Answers = {
    keepOutput: (copy, node) => this.output.keep({ ...copy, node }).then(() => ({})),
    listOutput: async ({ service }) => ({
      copies: await this.output.list(service),
      running: (this.world.tasks() ?? [])
        .filter(({ spec, status }) => serviceOf(spec) === service && !isTerminal(status.state))
        .map(({ spec }) => spec.id),
    }),
    readOutput: async ({ task }) => ({ copy: await this.output.read(task) }),
    keepUsage: async ({ rows }, node) => ({ lastMs: await this.usage.keep(node, rows) }),
    readUsage: async (question) => {
      const open = { node: this.world.self, rows: this.recorder.openRows() };
      return { series: await this.usage.series(question, open) };
    },
  };

  constructor(private readonly world: HistoryWorld) {
    const { self, clock, shelves } = world;
    const ask: HistoryExchange = (node, call, request) =>
      (node === self ? this.answer : world.ask)(node, call, request);
    const next = (): string | undefined => {
      const others = this.others().sort();
      return others.find((name) => name > self) ?? others[0];
    };
    const neighbours = { self, ask, next };
    this.output = new InstanceKeeper({ clock, shelf: shelves.output });
    this.copier = new InstanceCopier({ ...world, neighbours, keeper: this.output });
    this.usage = new UsageKeeper({ clock, shelf: shelves.usage });
    this.sampler = new UsageSampler(world);
    this.recorder = new UsageRecorder({ clock, neighbours, keeper: this.usage });
    this.cluster = new ClusterHistory({ clock, ask, nodes: () => [self, ...this.others()] });
  }

  readonly answer: HistoryExchange = (from, call, request) => this.answers[call](request, from);

  start(): void {
    for (const task of this.world.tasks() ?? []) this.heard(task);
    this.repeat(sampleEveryMs, "record the use of processors and memory", async () => {
      const tasks = this.world.tasks();
      if (!tasks) return;
      const sample = await this.sampler.sample(tasks);
      await this.recorder.add(sample).finally(() => this.recorder.share());
    });
    this.repeat(sampleEveryMs, "copy the output of instances", () => this.copier.catchUp());
    this.repeat(tidyEveryMs, "remove old output", () => this.output.tidy());
    this.repeat(tidyEveryMs, "remove old usage", () => this.usage.tidy());
  }

  /** Something happened to a task of this node. */
  heard(task: TaskRecord): void {
    this.copier.heard(task);
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) timer.cancel();
    await Promise.allSettled([this.recorder.closeRow(), this.copier.stop()]);
  }

  /** Runs now and then in each period, but never twice at a time. */
  private repeat(periodMs: number, what: string, work: () => Promise<void>): void {
    const { clock, log } = this.world;
    let isBusy = false;
    const run = (): void => {
      if (isBusy) return;
      isBusy = true;
      void work()
        .catch((error: unknown) => log.warn(`could not ${what}`, { reason: errorMessage(error) }))
        .finally(() => (isBusy = false));
    };
    this.timers.push(every(clock, periodMs, run));
    run();
  }

  private others(): string[] {
    return this.world
      .members()
      .filter(({ status }) => status === "alive" || status === "suspect")
      .filter(
        ({ record }) => record.name !== this.world.self && !isOlder(record.version, firstVersion),
      )
      .map(({ record }) => record.name);
  }
}
