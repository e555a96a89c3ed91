/**
 * A one-off is a task that runs a person's command, such as a console, with the definition of a job.
 * It is no run of that job, and it lives only as long as its client is attached.
 */
import type { TaskSpec } from "./task";
import { taskLabels } from "./task-labels";

/** The client's side of the command. */
export interface OneOffStreams {
  readonly tty: boolean;
  /** Without it the command's input is closed from the start. */
  readonly stdin: boolean;
}

export function oneOffLabel({ tty, stdin }: OneOffStreams): Record<string, string> {
  return { [taskLabels.oneOff]: ["stdout", stdin && "stdin", tty && "tty"].filter(Boolean).join() };
}

/** undefined: the task is no one-off. */
export function oneOffOf({ labels }: Pick<TaskSpec, "labels">): OneOffStreams | undefined {
  const words = labels[taskLabels.oneOff]?.split(",");
  return words && { tty: words.includes("tty"), stdin: words.includes("stdin") };
}
