/** The last week, which each node keeps for itself and for its neighbour. No master takes part. */
import type {
  EndedInstance,
  EndedView,
  RequestFigures,
  RequestPoint,
  RequestsView,
  UsageFigures,
  UsagePoint,
  UsageRange,
  UsageView,
} from "../contract/history";
import type { FailedRequest, Tally } from "../model/requests";
import type { Timer } from "./clock";
import type { OutputLine, OutputQuery } from "./task-output";

export type { EndedInstance, EndedView, UsageFigures, UsagePoint, UsageRange, UsageView };
export type { RequestFigures, RequestPoint, RequestsView };

export const dayMs = 86_400_000;
export const weekMs = 7 * dayMs;

/** The last output of an instance. While the instance runs, its copy has the outcome `lost`. */
export interface InstanceCopy extends EndedInstance {
  /** Lines in the form of `node/logs/copy-lines.ts`, in base64. */
  readonly data: string;
}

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

/** The calls between agents. They travel as JSON, so fields may be added but not changed. */
export interface HistoryCalls {
  keepOutput: [InstanceCopy, object];
  listOutput: [
    { readonly service: string },
    { readonly copies: readonly EndedInstance[]; readonly running: readonly string[] },
  ];
  readOutput: [{ readonly task: string }, { readonly copy?: InstanceCopy | undefined }];
  /** Takes the caller's rows, and answers with the time of the last one that is kept. */
  keepUsage: [{ readonly rows: readonly string[] }, { readonly lastMs: number }];
  readUsage: [
    UsageQuestion,
    { readonly series: readonly UsageSeries[]; readonly requests?: readonly RequestSeries[] },
  ];
  keepRequests: HistoryCalls["keepUsage"];
  recentRequests: [object, { readonly counts: readonly RecentCounts[] }];
}

export type HistoryCall = keyof HistoryCalls;

/** `node` is the other end: the one that is asked, or the one that asks. */
export type HistoryExchange = <Call extends HistoryCall>(
  node: string,
  call: Call,
  request: HistoryCalls[Call][0],
) => Promise<HistoryCalls[Call][1]>;

export interface Neighbours {
  readonly self: string;
  readonly ask: HistoryExchange;
  /** The node that keeps copies for this one. undefined: there is no other. */
  next(): string | undefined;
}

/** The API's path to what all nodes keep. */
export interface History {
  ended(service: string): Promise<EndedView>;
  /** undefined: no node that answers has a copy. */
  lines(task: string, query: OutputQuery): Promise<readonly OutputLine[] | undefined>;
  usage(subject: UsageSubject, range: UsageRange): Promise<UsageView>;
  requests(): Promise<RequestsView>;
}

/** Methods throw ContainerError. */
export interface ContainerLog {
  readonly startedAtMs: number;
  /** undefined: the container ran when its log was opened. */
  readonly endedAtMs: number | undefined;
  tail(lines: number): AsyncIterable<readonly OutputLine[]>;
  /** Calls once, when the log may have grown. */
  onGrowth(listener: () => void): Timer;
}

/** undefined: there is no such container. */
export type OpenContainerLog = (container: string) => Promise<ContainerLog | undefined>;

export interface MeterReading {
  /** Processor time since the start. */
  readonly cpuMs: number;
  readonly memMiB: number;
}

export interface Meters {
  machine(): MeterReading;
  /** By id. Leaves out the containers that cannot be measured. */
  containers(ids: readonly string[]): Promise<ReadonlyMap<string, MeterReading>>;
}
