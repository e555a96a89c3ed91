/** The week of output that each node keeps of its own tasks. No master takes part. */
import type { FoundLine, KeptLine, LogGap, LogPage, LogSearchQuery } from "../contract/log-search";

export type { FoundLine, KeptLine, LogGap, LogPage };

export interface LogQuestion extends LogSearchQuery {
  /** Only the tasks of these roles. Default: those of services and of jobs. */
  readonly roles?: readonly string[] | undefined;
  /** Only this node is asked. */
  readonly node?: string | undefined;
  /** A node that takes longer counts as silent. Default: 4 s. */
  readonly answerMs?: number | undefined;
}

/** Searches all nodes. Both methods throw ControlError if this agent runs too many searches. */
export interface LogSearch {
  page(question: LogQuestion): Promise<LogPage>;
  /** The newest `limit` matches, the newest first, or those that were found within `withinMs`. */
  newest(
    question: LogQuestion & { readonly limit: number },
    withinMs: number,
  ): Promise<readonly FoundLine[]>;
}
