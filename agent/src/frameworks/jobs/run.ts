import type { AttemptView, RunCause, RunState, RunView } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { TaskReason, TaskState } from "../../model/task/task";

/** One container of a run, as it is stored. */
export interface Attempt {
  readonly number: number;
  readonly task: string;
  readonly node: string;
  state: TaskState;
  /** Its container exists or has existed. */
  seen?: true;
  exitCode?: number;
  message: string;
  startedMs?: number;
  endedMs?: number;
  /** Why Covey kills it. */
  kill?: string;
  /** The kernel preempts it, so its end is no failure. */
  takenBack?: true;
}

/**
 * waiting: for room, or for a retry. started: its last attempt has not ended. lost: its node is
 * gone, and nobody knows whether it ended. skipped: its node takes no tasks any more.
 */
type PartState = "waiting" | "started" | "succeeded" | "failed" | "lost" | "stopped" | "skipped";

/** The work of one container of a run. Most runs have one part. */
export interface Part {
  /** The index of `parallel`, or the node of `everywhere`. */
  readonly key: string;
  state: PartState;
  /** Attempts so far. */
  count: number;
  /** Attempts that count against `retries`. */
  failures: number;
  /** The last ones. */
  attempts: Attempt[];
}

/** The run that began a round. The runs that follow it stand for the same time. */
export interface Round {
  readonly job: string;
  readonly run: string;
  readonly nominalMs: number;
}

/** One execution of a job, as it is stored. Changed in place, like all that the scheduler knows. */
export interface Run {
  readonly id: string;
  readonly cause: RunCause;
  readonly nominalMs: number;
  /** A skipped run may stand for several times: the last of them. */
  readonly untilMs?: number;
  /** Absent: the run begins a round. */
  round?: Round;
  /** When it could have begun, if that is not its nominal time. Its lateness counts from then. */
  readonly dueMs?: number;
  readonly parts: Part[];
  /** Arguments that the request has added. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The job as it was when the run began, if it has changed since, or as its owner has defined this run. */
  spec?: JobSpec;
  /** Why it is being stopped. */
  stop?: string;
  /** It is being stopped because it could not start in time, so it has failed. */
  expired?: true;
  /** How many later times were skipped because it had not ended. */
  blocked?: number;
  /** Somebody was told that it is late. */
  late?: true;
  /** Why the last container of a failed part ended. Not kept by attempt: a run may have thousands. */
  reason?: TaskReason | undefined;
  message: string;
  startedMs?: number;
  endedMs?: number;
  /** undefined: it has not ended. */
  state?: RunState;
  /** Its number among the ended runs. */
  number?: number;
}

/** How many attempts of a part are remembered. */
const attemptsKept = 5;

export function newPart(key: string): Part {
  return { key, state: "waiting", count: 0, failures: 0, attempts: [] };
}

export function addAttempt(part: Part, attempt: Attempt): void {
  part.count = attempt.number;
  part.attempts = [...part.attempts, attempt].slice(-attemptsKept);
  part.state = "started";
}

/** The attempt that has not ended. */
export function liveAttempt(part: Part): Attempt | undefined {
  return part.state === "started" ? part.attempts.at(-1) : undefined;
}

export function dueOf({ dueMs, nominalMs }: Run): number {
  return dueMs ?? nominalMs;
}

export function isOpen(part: Part): boolean {
  return part.state === "waiting" || part.state === "started";
}

/** Whether all that the run still waits for is on nodes that are unavailable. */
export function isAway(run: Run): boolean {
  const open = run.parts.filter(isOpen);
  return open.length > 0 && open.every((part) => liveAttempt(part)?.state === "TASK_UNREACHABLE");
}

export function stateOf(run: Run): RunState {
  if (run.state) return run.state;
  const live = run.parts.flatMap((part) => liveAttempt(part) ?? []);
  if (live.some(({ state }) => state === "TASK_RUNNING" || state === "TASK_KILLING"))
    return "running";
  return live.some(({ state }) => state === "TASK_UNREACHABLE") ? "unknown" : "waiting";
}

/** The nodes on which its containers run, or may run. */
export function nodesOf(run: Run): string[] {
  return [...new Set(run.parts.flatMap((part) => liveAttempt(part)?.node ?? []))];
}

/** How a run ends whose parts have all ended. */
export function endOf(run: Run): { readonly state: RunState; readonly message: string } {
  const end = endOfParts(run);
  return run.expired && end.state === "stopped" ? { ...end, state: "failed" } : end;
}

function endOfParts({ parts, stop }: Run): { readonly state: RunState; readonly message: string } {
  const worst = (["failed", "lost", "stopped"] as const).find((state) =>
    parts.some((part) => part.state === state),
  );
  if (worst === undefined)
    return parts.some(({ state }) => state === "succeeded")
      ? { state: "succeeded", message: "" }
      : { state: "skipped", message: "no node that meets the constraints takes tasks" };
  const part = parts.find(({ state }) => state === worst);
  const message = part?.attempts.at(-1)?.message ?? "";
  if (worst === "stopped") return { state: "stopped", message: stop ?? message };
  const where = parts.length > 1 && part ? `part ${part.key}: ` : "";
  return { state: worst === "failed" ? "failed" : "unknown", message: where + message };
}

export function viewRun(job: string, run: Run): RunView {
  const { id, cause, nominalMs, untilMs, round, message, startedMs, endedMs, parts } = run;
  return {
    job,
    id,
    cause,
    nominalMs,
    state: stateOf(run),
    message,
    startedMs,
    endedMs,
    // A run that is tried again keeps the reason of its earlier failure.
    ...(run.state === "failed" && !run.expired && { reason: run.reason }),
    ...(untilMs !== undefined && { untilMs }),
    ...(round && { round: { job: round.job, run: round.run } }),
    attempts: parts.flatMap((part) => part.attempts.map((one) => viewAttempt(one, part, parts))),
  };
}

function viewAttempt(attempt: Attempt, part: Part, parts: readonly Part[]): AttemptView {
  const { number, task, node, state, exitCode, message, startedMs, endedMs } = attempt;
  const key = parts.length > 1 || part.key !== "0" ? part.key : undefined;
  return { number, part: key, task, node, state, exitCode, message, startedMs, endedMs };
}
