import { backOffMs } from "../../model/back-off";
import type { JobSpec } from "../../model/job";
import type { TaskState, TaskStatus } from "../../model/task/task";
import type { Attempt, Part, Run } from "./run";

/**
 * never: no container was started. interrupted: its node was drained, or it was preempted. lost: nobody knows how it
 * ended.
 */
type Outcome = "succeeded" | "failed" | "stopped" | "never" | "interrupted" | "lost";

const firstDelayMs = 10_000;
const longestDelayMs = 3_600_000;
const neverStartedDelayMs = 1000;

/** States in which the task has or had a container. */
const withContainer: ReadonlySet<TaskState> = new Set<TaskState>([
  "TASK_STARTING",
  "TASK_RUNNING",
  "TASK_KILLING",
  "TASK_FINISHED",
  "TASK_FAILED",
  "TASK_KILLED",
]);

export function hasContainer(state: TaskState): boolean {
  return withContainer.has(state);
}

function outcomeOf({ seen, kill }: Attempt, run: Run, { state, reason }: TaskStatus): Outcome {
  const asked = run.stop === undefined ? "failed" : "stopped";
  switch (state) {
    case "TASK_FINISHED":
      return "succeeded";
    case "TASK_DROPPED":
      return "never";
    // The node is there and has no such task.
    case "TASK_GONE":
    case "TASK_LOST":
      return seen ? "lost" : "never";
    case "TASK_GONE_BY_OPERATOR":
    case "TASK_UNKNOWN":
      return "lost";
    case "TASK_KILLED":
      return kill === undefined && reason === "node-drained" ? "interrupted" : asked;
    default:
      return asked;
  }
}

/** The attempt's own note counts, because an agent that restarts during the kill forgets its reason. */
function isTakenBack({ takenBack, kill }: Attempt): boolean {
  return takenBack === true && kill === undefined;
}

type RetryTerms = Pick<JobSpec, "retries" | "retryDelayMs" | "mayRepeat">;

/**
 * The attempt has ended. Decides whether the part is tried again. Returns the pause before that, or
 * undefined if the part has ended.
 */
export function endAttempt(
  spec: RetryTerms | undefined,
  run: Run,
  part: Part,
  status: TaskStatus,
): number | undefined {
  const attempt = part.attempts.at(-1);
  if (!attempt) return undefined;
  const outcome = isTakenBack(attempt) ? "interrupted" : outcomeOf(attempt, run, status);
  if (outcome === "succeeded" || outcome === "stopped") {
    part.state = outcome;
    return undefined;
  }
  part.state = "waiting";
  if (outcome === "never") {
    // It was no attempt, but its task's name stays taken.
    part.attempts = part.attempts.slice(0, -1);
    return neverStartedDelayMs;
  }
  if (outcome !== "failed" && spec?.mayRepeat) return 0;
  part.failures++;
  const pauseMs = pauseBefore(part.failures, spec);
  if (pauseMs !== undefined) return pauseMs;
  if (outcome === "failed") run.reason = status.reason;
  part.state = outcome === "failed" ? "failed" : "lost";
  return undefined;
}

/** The pause before the next attempt. undefined: the job allows none. */
function pauseBefore(failures: number, spec: RetryTerms | undefined): number | undefined {
  const { retries = 0, retryDelayMs = firstDelayMs } = spec ?? {};
  if (failures > retries) return undefined;
  return backOffMs({ firstMs: retryDelayMs, maxMs: longestDelayMs }, failures - 1);
}
