/** A line of a task's output, or a part of a long one, as the engine has recorded it. */
export interface OutputLine {
  /** `2026-01-01T02:00:00.123456789Z`, always of this length, so that times compare as texts. */
  readonly time: string;
  readonly stream: "stdout" | "stderr";
  /** Without the line's end. */
  readonly text: Uint8Array;
  /** The line ends here. */
  readonly isEnd: boolean;
}

/** The text of the line that follows a log whose beginning the engine may have dropped. */
export const fullLogNotice: Uint8Array = Buffer.from(
  "(earlier output may be missing: the container's log is full)",
);

export interface OutputQuery {
  /** Continues with new output until the task ends. */
  readonly follow: boolean;
  /** The number of last lines, of both streams together. undefined: everything that is kept. */
  readonly tail: number | undefined;
  /** Calendar time. undefined: from the beginning. */
  readonly sinceMs: number | undefined;
  readonly stream: "stdout" | "stderr" | "both";
}

/** A task's present usage. */
export interface TaskUsage {
  /** Processors, averaged over the last second. */
  readonly cpus: number;
  /** Without the file cache, which can be reclaimed. */
  readonly memMiB: number;
  readonly memLimitMiB: number;
  readonly pids: number;
}

/**
 * Output and usage of this node's containers, including ended ones while they exist. undefined: the
 * task has no container here. Throws ContainerError. Ends when the signal aborts.
 */
export interface TaskOutput {
  logs(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array> | undefined>;
  /** As `logs`, but line by line, each with its stream and time. */
  lines(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined>;
  /** The role whose share the task counts for. */
  roleOf(taskId: string): Promise<string | undefined>;
  usage(taskId: string): Promise<TaskUsage | undefined>;
}
