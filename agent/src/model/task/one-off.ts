/**
 * A one-off is a task that runs a person's command, such as a console, with the definition of a job
 * or a service. It is neither a run nor an instance, and it lives only as long as its client is attached.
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

/**
 * The service whose definition a one-off has. The jobs' framework places it, so it is in their role, and
 * has no label of a service, which would make it an instance.
 */
export function serviceOfOneOff({ labels }: Pick<TaskSpec, "labels">): string | undefined {
  return labels[taskLabels.oneOffOfService];
}
