import type { OneOffStreams } from "../model/task/one-off";
import type { ExecSession } from "./task-exec";

/** The streams of a container's main process. */
export interface Attachment extends Omit<ExecSession, "exitCode"> {
  close(): void;
}

/** Attaches to a task's container before it starts, so that no output is lost. Throws ContainerError. */
export type Attach = (taskId: string, streams: OneOffStreams) => Promise<Attachment>;

/** The one-offs of this node, for their clients. */
export interface OneOffs {
  /** The command of a task whose container waits for its client. undefined: it does not wait. */
  awaited(taskId: string): readonly string[] | undefined;
  /** Starts the container. The task ends when the signal aborts. Throws ContainerError. */
  attach(taskId: string, signal: AbortSignal): Promise<ExecSession>;
}
