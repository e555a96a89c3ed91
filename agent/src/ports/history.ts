/** The last week, which each node keeps for itself and for its neighbour. No master takes part. */
import type {
  RequestFigures,
  RequestPoint,
  RequestsView,
  UsageFigures,
  UsagePoint,
  UsageRange,
  UsageView,
} from "../contract/history";
import type { TaskStatsView } from "../contract/task";
import type { FailedRequest, Tally } from "../model/requests";

export type { UsageFigures, UsagePoint, UsageRange, UsageView };
export type { RequestFigures, RequestPoint, RequestsView };

export const dayMs = 86_400_000;
export const weekMs = 7 * dayMs;

export interface UsageSubject {
  readonly kind: "node" | "service";
  readonly name: string;
}

export type UsageQuestion = UsageSubject & Pick<UsageView, "fromMs" | "toMs" | "stepMs">;

/** What one node has measured of a subject. */
export interface UsageSeries {
  readonly node: string;
  readonly points: readonly (UsagePoint & { readonly samples: number })[];
}

/** The requests to a service at one node's load balancers. */
export interface RequestSeries {
  readonly node: string;
  readonly steps: readonly (Tally & { readonly atMs: number })[];
}

/** The last five minutes of a service at one load balancer on one node. */
export interface RecentCounts {
  readonly balancer: string;
  readonly service: string;
  /** One number for each slot, the newest first. */
  readonly requests: readonly number[];
  readonly errors: readonly number[];
  readonly failures: readonly FailedRequest[];
  readonly minute: Tally;
  readonly perSecond: number;
}

/** Leaves out the nodes that do not answer. */
export type AskRecentCounts = (nodes: readonly string[]) => Promise<readonly RecentCounts[]>;

/** A service's share of one node. Counters begin with the agent. undefined: it was not measured. */
export interface ServiceTotals {
  readonly service: string;
  readonly cpuMs: number | undefined;
  readonly memMiB: number | undefined;
  readonly restarts: number | undefined;
  readonly requests: Tally | undefined;
}

/** A task's present use. Its role decides who may see it. */
export type TaskStats = TaskStatsView & { readonly role: string };

/** The calls between agents. They travel as JSON, so fields may be added but not changed. */
export interface HistoryCalls {
  /** Takes the caller's rows, and answers with the time of the last one that is kept. */
  keepUsage: [{ readonly rows: readonly string[] }, { readonly lastMs: number }];
  readUsage: [
    UsageQuestion,
    { readonly series: readonly UsageSeries[]; readonly requests?: readonly RequestSeries[] },
  ];
  keepRequests: HistoryCalls["keepUsage"];
  recentRequests: [object, { readonly counts: readonly RecentCounts[] }];
  taskStats: [{ readonly service: string | undefined }, { readonly tasks: readonly TaskStats[] }];
}

/** The API's path to what all nodes keep. */
export interface History {
  usage(subject: UsageSubject, range: UsageRange): Promise<UsageView>;
  requests(): Promise<RequestsView>;
  /** Leaves out the tasks that cannot be measured. Without a service: all tasks. */
  stats(service: string | undefined): Promise<TaskStats[]>;
}

export interface MeterReading {
  /** Processor time since the start. */
  readonly cpuMs: number;
  readonly memMiB: number;
}

/** undefined: the kernel does not count it. */
export interface ContainerReading extends MeterReading {
  readonly memLimitMiB?: number | undefined;
  readonly pids?: number | undefined;
}

export interface Meters {
  machine(): MeterReading;
  /** By id. Leaves out the containers that cannot be measured. */
  containers(ids: readonly string[]): Promise<ReadonlyMap<string, ContainerReading>>;
}
