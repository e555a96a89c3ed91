import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/mesh/member";
import type { RequestReport } from "../../model/requests";
import { serviceOf } from "../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import type { FollowReports } from "../../ports/balancer";
import { type Clock, every, type Timer, withinMs } from "../../ports/clock";
import type {
  HistoryCall,
  HistoryCalls,
  HistoryExchange,
  Meters,
  Neighbours,
  OpenContainerLog,
} from "../../ports/history";
import type { Log } from "../../ports/log";
import type { Shelf } from "../../ports/shelf";
import { InstanceCopier } from "../logs/instances/instance-copier";
import { InstanceKeeper } from "../logs/instances/instance-keeper";
import { ClusterHistory } from "./cluster-history";
import { RecentRequests } from "./requests/recent-requests";
import { ReportListener } from "./requests/report-listener";
import { RequestRecorder } from "./requests/request-recorder";
import { RowKeeper } from "./row-keeper";
import { RowWriter } from "./row-writer";
import { ServiceCounters } from "./service-counters";
import { UsageRecorder } from "./usage-recorder";
import { UsageSampler } from "./usage-sampler";

export interface HistoryWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly shelves: Readonly<Record<"output" | "usage" | "requests", Shelf>>;
  readonly followReports: FollowReports;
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

interface Rows {
  readonly keeper: RowKeeper;
  readonly writer: RowWriter;
}

/** Room for about 300 services on one node, and for the requests to 500. */
const dayBytes = { usage: 4 * 1024 ** 2, requests: 16 * 1024 ** 2 } as const;
const stopWithinMs = 2000;
const sampleEveryMs = 60_000;
const tidyEveryMs = 3_600_000;

/** One node's part of the history. Its neighbour is the next living node in the order of names. */
export class NodeHistory {
  readonly cluster: ClusterHistory;
  readonly counters: ServiceCounters;
  private readonly output: InstanceKeeper;
  private readonly copier: InstanceCopier;
  private readonly usage: Rows;
  private readonly requests: Rows;
  private readonly sampler: UsageSampler;
  private readonly recorder: UsageRecorder;
  private readonly requestRecorder: RequestRecorder;
  private readonly recent: RecentRequests;
  private readonly listener: ReportListener;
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
    keepUsage: async ({ rows }, node) => ({ lastMs: await this.usage.keeper.keep(node, rows) }),
    readUsage: async (question) => ({
      series: await this.recorder.series(question),
      requests: question.kind === "service" ? await this.requestRecorder.series(question) : [],
    }),
    keepRequests: async ({ rows }, node) => ({
      lastMs: await this.requests.keeper.keep(node, rows),
    }),
    recentRequests: () => Promise.resolve({ counts: this.recent.all() }),
  };

  constructor(private readonly world: HistoryWorld) {
    const { self, clock, shelves } = world;
    const ask: HistoryExchange = (node, call, request) =>
      (node === self ? this.answer : world.ask)(node, call, request);
    const next = (): string | undefined => {
      const others = this.others().sort();
      return others.find((name) => name > self) ?? others[0];
    };
    const neighbours: Neighbours = { self, ask, next };
    const rowsOf = (kind: keyof typeof dayBytes, call: "keepUsage" | "keepRequests"): Rows => {
      const keeper = new RowKeeper({ clock, shelf: shelves[kind], dayBytes: dayBytes[kind] });
      return { keeper, writer: new RowWriter(keeper, neighbours, call) };
    };
    this.output = new InstanceKeeper({ clock, shelf: shelves.output });
    this.copier = new InstanceCopier({ ...world, neighbours, keeper: this.output });
    this.usage = rowsOf("usage", "keepUsage");
    this.sampler = new UsageSampler(world);
    this.recorder = new UsageRecorder({ ...world, ...this.usage });
    this.requests = rowsOf("requests", "keepRequests");
    this.requestRecorder = new RequestRecorder({
      ...world,
      ...this.requests,
      shelf: shelves.requests,
    });
    // A load balancer may report before `start`.
    this.requestRecorder.recover().catch(this.warning("read the last requests"));
    this.recent = new RecentRequests(clock);
    this.listener = new ReportListener(world, (...reported) => this.count(...reported));
    this.counters = new ServiceCounters(world);
    this.cluster = new ClusterHistory({
      clock,
      ask,
      nodes: () => [self, ...this.others()],
    });
  }

  readonly answer: HistoryExchange = (from, call, request) => this.answers[call](request, from);

  start(): void {
    for (const task of this.world.tasks() ?? []) this.heard(task);
    this.repeat(sampleEveryMs, "record the use of processors and memory", async () => {
      const tasks = this.world.tasks();
      if (!tasks) return;
      const sample = await this.sampler.sample(tasks);
      await this.recorder.add(sample).finally(() => this.usage.writer.share());
    });
    this.repeat(sampleEveryMs, "copy the output of instances", () => this.copier.catchUp());
    this.repeat(tidyEveryMs, "remove old output", () => this.output.tidy());
    this.repeat(sampleEveryMs, "record requests", () => {
      this.recent.tidy();
      return this.storeRequests(this.world.clock.wallMs());
    });
    this.repeat(tidyEveryMs, "remove old usage", async () => {
      this.counters.tidy();
      await Promise.all([this.usage.keeper.tidy(), this.requests.keeper.tidy()]);
    });
  }

  /** Something happened to a task of this node. */
  heard(task: TaskRecord): void {
    this.copier.heard(task);
    this.counters.heard(task);
    this.listener.heard(task);
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) timer.cancel();
    this.listener.stop();
    // A node that is removed takes its disk along.
    const shared = withinMs(this.world.clock, stopWithinMs, this.storeRequests(Infinity));
    await Promise.allSettled([this.recorder.closeRow(), this.copier.stop(), shared]);
  }

  private count(balancer: string, reports: readonly RequestReport[]): void {
    for (const report of reports) {
      this.recent.add(balancer, report);
      this.counters.add(report);
    }
    this.requestRecorder.add(reports).catch(this.warning("record requests"));
  }

  private storeRequests(atMs: number): Promise<void> {
    return this.requestRecorder.closeRow(atMs).finally(() => this.requests.writer.share());
  }

  private warning(what: string): (error: unknown) => void {
    return (error) => this.world.log.warn(`could not ${what}`, { reason: errorMessage(error) });
  }

  /** Runs now and then in each period, but never twice at a time. */
  private repeat(periodMs: number, what: string, work: () => Promise<void>): void {
    let isBusy = false;
    const run = (): void => {
      if (isBusy) return;
      isBusy = true;
      void work()
        .catch(this.warning(what))
        .finally(() => (isBusy = false));
    };
    this.timers.push(every(this.world.clock, periodMs, run));
    run();
  }

  /** The other living nodes. */
  private others(): string[] {
    return this.world
      .members()
      .filter(({ status }) => status === "alive" || status === "suspect")
      .filter(({ record }) => record.name !== this.world.self)
      .map(({ record }) => record.name);
  }
}
