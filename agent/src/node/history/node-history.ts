import type { RequestReport } from "../../model/requests";
import type { TaskRecord } from "../../model/task/task";
import type { FollowReports } from "../../ports/balancer";
import { withinMs } from "../../ports/clock";
import type { HistoryCalls, Meters } from "../../ports/history";
import type { Log } from "../../ports/log";
import type { Shelf } from "../../ports/shelf";
import { Chores } from "../kit/chores";
import { type Answers, type Ask, Neighbours, type NeighboursWorld } from "../kit/neighbours";
import { ClusterHistory } from "./cluster-history";
import { RecentRequests } from "./requests/recent-requests";
import { ReportListener } from "./requests/report-listener";
import { RequestRecorder } from "./requests/request-recorder";
import { RowKeeper } from "./row-keeper";
import { RowWriter } from "./row-writer";
import { ServiceCounters } from "./service-counters";
import { taskStats } from "./task-stats";
import { UsageRecorder } from "./usage-recorder";
import { UsageSampler } from "./usage-sampler";

export interface HistoryWorld extends NeighboursWorld {
  readonly log: Log;
  readonly shelves: Readonly<Record<"usage" | "requests", Shelf>>;
  readonly followReports: FollowReports;
  readonly meters: Meters;
  /** Calls another node. */
  readonly ask: Ask<HistoryCalls>;
  /** undefined: the agent does not know its tasks yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

interface Rows {
  readonly keeper: RowKeeper;
  readonly writer: RowWriter;
}

/** Room for about 300 services on one node, and for the requests to 500. */
const dayBytes = { usage: 4 * 1024 ** 2, requests: 16 * 1024 ** 2 } as const;
const stopWithinMs = 2000;
const sampleEveryMs = 60_000;
const tidyEveryMs = 3_600_000;

/** One node's part of the history of usage and requests. */
export class NodeHistory {
  readonly cluster: ClusterHistory;
  readonly counters: ServiceCounters;
  private readonly usage: Rows;
  private readonly requests: Rows;
  private readonly sampler: UsageSampler;
  private readonly recorder: UsageRecorder;
  private readonly requestRecorder: RequestRecorder;
  private readonly recent: RecentRequests;
  private readonly listener: ReportListener;
  private readonly chores: Chores;

  readonly answers: Answers<HistoryCalls> = {
    keepUsage: async ({ rows }, node) => ({ lastMs: await this.usage.keeper.keep(node, rows) }),
    readUsage: async (question) => ({
      series: await this.recorder.series(question),
      requests: question.kind === "service" ? await this.requestRecorder.series(question) : [],
    }),
    keepRequests: async ({ rows }, node) => ({
      lastMs: await this.requests.keeper.keep(node, rows),
    }),
    recentRequests: () => Promise.resolve({ counts: this.recent.all() }),
    taskStats: async ({ service }) => ({ tasks: await taskStats(this.world, service) }),
  };

  constructor(private readonly world: HistoryWorld) {
    const { clock, shelves } = world;
    const neighbours = new Neighbours(world, world.ask, this.answers);
    this.chores = new Chores(world);
    const rowsOf = (kind: keyof typeof dayBytes, call: "keepUsage" | "keepRequests"): Rows => {
      const keeper = new RowKeeper({ clock, shelf: shelves[kind], dayBytes: dayBytes[kind] });
      return { keeper, writer: new RowWriter(keeper, neighbours, call) };
    };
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
    this.requestRecorder.recover().catch(this.chores.warning("read the last requests"));
    this.recent = new RecentRequests(clock);
    this.listener = new ReportListener(world, (...reported) => this.count(...reported));
    this.counters = new ServiceCounters(world);
    this.cluster = new ClusterHistory(clock, neighbours);
  }

  start(): void {
    for (const task of this.world.tasks() ?? []) this.heard(task);
    this.chores.repeat(sampleEveryMs, "record the use of processors and memory", async () => {
      const tasks = this.world.tasks();
      if (!tasks) return;
      const sample = await this.sampler.sample(tasks);
      await this.recorder.add(sample).finally(() => this.usage.writer.share());
    });
    this.chores.repeat(sampleEveryMs, "record requests", () => {
      this.recent.tidy();
      return this.storeRequests(this.world.clock.wallMs());
    });
    this.chores.repeat(tidyEveryMs, "remove old usage", async () => {
      this.counters.tidy();
      await Promise.all([this.usage.keeper.tidy(), this.requests.keeper.tidy()]);
    });
  }

  /** Something happened to a task of this node. */
  heard(task: TaskRecord): void {
    this.counters.heard(task);
    this.listener.heard(task);
  }

  async stop(): Promise<void> {
    this.chores.stop();
    this.listener.stop();
    // A node that is removed takes its disk along.
    const shared = withinMs(this.world.clock, stopWithinMs, this.storeRequests(Infinity));
    await Promise.allSettled([this.recorder.closeRow(), shared]);
  }

  private count(balancer: string, reports: readonly RequestReport[]): void {
    for (const report of reports) {
      this.recent.add(balancer, report);
      this.counters.add(report);
    }
    this.requestRecorder.add(reports).catch(this.chores.warning("record requests"));
  }

  private storeRequests(atMs: number): Promise<void> {
    return this.requestRecorder.closeRow(atMs).finally(() => this.requests.writer.share());
  }
}
