/** The paths of a task's output to the nodes that keep a copy of it, and back to its readers. */
import type { OutputQuery } from "./task-output";

/** Calendar time in the form of `OutputLine.time`. */
export function outputTimeOf(wallMs: number): string {
  return new Date(wallMs).toISOString().replace("Z", "000000Z");
}

/** The reverse, for any time in ISO 8601. */
export function wallMsOf(time: string): number {
  return Date.parse(time);
}

/** A piece of output that one node sends to another, which keeps a copy. */
export interface CopyPiece {
  readonly task: string;
  /** A later container of the same task replaces the copy. */
  readonly container: string;
  readonly keepBytes: number;
  readonly runs: number;
  /** The number of bytes before this piece. undefined: the sender only asks for the state. */
  readonly offset: number | undefined;
  /** Whole lines in the form of `node/logs/copy-lines.ts`. */
  readonly data: Uint8Array;
}

export interface CopyState {
  /** The number of bytes received, including those that are no longer kept. */
  readonly end: number;
  /** The times of the last lines, and how many lines have each. */
  readonly last: readonly { readonly time: string; readonly lines: number }[];
  /** The copy includes the end of the task. */
  readonly isComplete: boolean;
}

/** A node that keeps copies. */
export interface CopyKeeper {
  /**
   * Appends the piece if the copy ends at its offset, and otherwise changes nothing: a repeated
   * piece does no harm. Rejects if the node does not answer or cannot keep it.
   */
  keep(piece: CopyPiece): Promise<CopyState>;
  /** undefined: the node has no copy of this task's output. */
  find(task: string): Promise<CopyState | undefined>;
}

/** The API's path to copies, for tasks whose container is gone or out of reach. */
export interface OutputArchive {
  /** Asks the node about the task, and tells whether it failed to answer. */
  isSilent(node: string, taskId: string): Promise<boolean>;
  /** The node with the best copy. undefined: no node that answers has one. */
  holderOf(taskId: string): Promise<string | undefined>;
  /** This node's own copy. undefined: it has none. */
  read(taskId: string, query: OutputQuery): Promise<AsyncIterable<Uint8Array> | undefined>;
}
