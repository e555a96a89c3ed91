import { jobsRole } from "../job";
import { servicesRole } from "../sharing/role";
import { taskLabels } from "./task-labels";
import type { TaskSpec } from "./task";

/** Which nodes keep a copy of a task's output, and how much. */
export interface OutputCopies {
  readonly keepers: readonly string[];
  /** Of the end of the output. */
  readonly keepBytes: number;
  /** How many runs of the task's job have copies on one node. */
  readonly runs: number;
}

/**
 * undefined: no copies are wanted. Only jobs ask by labels: whoever may read the role of jobs may read
 * each copy, so the tasks of other frameworks must not have any.
 */
export function outputCopiesOf({
  framework,
  labels,
}: Pick<TaskSpec, "framework" | "labels">): OutputCopies | undefined {
  const keepers = (labels[taskLabels.outputCopies] ?? "").split(",").filter((name) => name !== "");
  const keepBytes = Number(labels[taskLabels.outputKiB]) * 1024;
  const runs = Number(labels[taskLabels.outputRuns]);
  const isWanted = framework === jobsRole && keepers.length > 0 && keepBytes > 0 && runs > 0;
  return isWanted ? { keepers, keepBytes, runs } : undefined;
}

/** The parts of the id of a job's task: `nightly.20260101T020000Z.0.1`. */
export interface AttemptName {
  readonly job: string;
  readonly run: string;
  /** The part of the run, and the attempt's number: `0.1`. */
  readonly attempt: string;
}

const word = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,126}[A-Za-z0-9])?";
const attemptRule = new RegExp(`^(${word})\\.(${word})\\.(${word}\\.[0-9]{1,9})$`);

/** undefined: the task is not a job's. */
export function attemptNameOf(taskId: string): AttemptName | undefined {
  const [, job, run, attempt] = attemptRule.exec(taskId) ?? [];
  return job !== undefined && run !== undefined && attempt !== undefined
    ? { job, run, attempt }
    : undefined;
}

const instanceRule = /^([a-z][a-z0-9-]{0,62})\.([a-z0-9]{1,32})\.[a-z0-9]{1,32}$/;

/** The parts of `web.27x0gfcqw3cmn.55ec502f`. undefined: the id is not that of an instance. */
export function instanceNameOf(
  taskId: string,
): { readonly service: string; readonly version: string } | undefined {
  const [, service, version] = instanceRule.exec(taskId) ?? [];
  return service !== undefined && version !== undefined ? { service, version } : undefined;
}

/** The framework decides, because the tasks of others may have any id and any labels. */
export function serviceOf({
  framework,
  id,
}: Pick<TaskSpec, "framework" | "id">): string | undefined {
  return framework === servicesRole ? instanceNameOf(id)?.service : undefined;
}
