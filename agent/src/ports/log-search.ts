/** The week of output that each node keeps of its own tasks. No master takes part. */
import type { FoundLine, KeptLine, LogGap, LogPage, LogSearchQuery } from "../contract/log-search";
import type { TaskSpec } from "../model/task/task";
import type { Timer } from "./clock";
import type { OutputLine } from "./task-output";

export type { FoundLine, KeptLine, LogGap, LogPage };

export interface LogQuestion extends LogSearchQuery {
  /** Only the tasks of these roles. Default: those of services and of jobs. */
  readonly roles?: readonly string[] | undefined;
  /** Only the tasks in these scopes. Default: all. */
  readonly scopes?: readonly string[] | undefined;
  /** Only this node is asked. */
  readonly node?: string | undefined;
  /** A node that takes longer counts as silent. Default: 4 s. */
  readonly answerMs?: number | undefined;
}

/** Searches all nodes. Both methods throw ControlError if this agent runs too many searches. */
export interface LogSearch {
  page(question: LogQuestion): Promise<LogPage>;
}

/** What one agent asks another. It travels as JSON, so fields may be added but not changed. */
export interface NodeQuestion extends LogQuestion {
  /** The search has seen everything up to this position (`node/logs/week/findings.ts`). */
  readonly after: string;
  readonly limit: number;
  readonly limitBytes: number;
  /** The search began this long ago, and must see all lines that were written before. */
  readonly ageMs: number;
}

export interface NodeAnswer extends Pick<LogPage, "lines" | "gaps" | "tasks"> {
  /** `lines` has all matches up to this position. Absent: there are no others. */
  readonly upTo?: string | undefined;
}

/** Names a line of a container's log. Several lines may have one time, so `number` counts them. */
export interface LinePlace extends Pick<OutputLine, "time" | "stream"> {
  readonly number: number;
}

export type PlacedLine = OutputLine & LinePlace;

/** Lines, or the period of those that the engine has dropped. */
export type LogNews =
  | { readonly lines: readonly PlacedLine[] }
  | { readonly dropped: { readonly first: string; readonly last: string } };

export interface GrowingLog {
  readonly spec: Pick<TaskSpec, "framework">;
  readonly startedAtMs: number;
  /** undefined: the container ran when its log was opened. */
  readonly exit: { readonly time: string; readonly code: number } | undefined;
  /** The lines after this one, or all. Throws ContainerError. */
  after(place: LinePlace | undefined): AsyncIterable<LogNews>;
  /** As `after`, but it looks only at this many last lines. If they lack the place, it drops some. */
  newest(lines: number, place: LinePlace | undefined): AsyncIterable<LogNews>;
  /** Calls once, when the log may have grown. undefined: this log cannot be watched. */
  onGrowth(listener: () => void): Timer | undefined;
  /** It has grown so much since the last `after` that the next should not wait. */
  hasGrownMuch(): boolean;
}

/** undefined: there is no such container, or it has no log. Throws ContainerError. */
export type OpenGrowingLog = (container: string) => Promise<GrowingLog | undefined>;

/** Works beside the event loop. */
export interface Gzip {
  pack(data: Uint8Array): Promise<Uint8Array>;
  /** Takes several packed pieces in a row. Damaged data gives fewer than `bytes`. */
  unpack(data: Uint8Array, bytes: number): Promise<Buffer>;
}
