import { taskLabels } from "../../model/task/task-labels";
import { isTerminal, type TaskRecord, type TaskSpec, type TaskStatus } from "../../model/task/task";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { Instant } from "../../ports/framework";
import { launchedTask, update } from "../kit/known-task";
import { type JobState, specOf } from "./job-state";
import { endAttempt, hasContainer } from "./outcome";
import { withRange } from "./ran-for";
import { type Attempt, liveAttempt, newPart, type Part, type Run } from "./run";
import type { JobsState, LiveTask } from "./state";

const messageKept = 300;

interface Found {
  readonly job: JobState;
  readonly run: Run;
  readonly part: Part;
  readonly attempt: Attempt;
}

/**
 * What the master or an agent says about a task. The end of a task is acknowledged once it is
 * stored: until then its agent reports it again, to the next master too.
 */
export function takeStatus(
  state: JobsState,
  status: TaskStatus,
  spec: TaskSpec,
  at: Instant,
): SchedulerCall[] {
  const { taskId, uuid } = status;
  const acknowledged: SchedulerCall[] = uuid === "" ? [] : [{ kind: "acknowledge", taskId, uuid }];
  const { damaged } = state.jobs.get(taskNames(taskId).job) ?? {};
  if (!damaged) return takeReadable(state, { status, spec, acknowledged }, at);
  const runs = !isTerminal(status.state);
  damaged.tasks[runs ? "add" : "delete"](taskId);
  // A repaired record needs the end, so the agent must keep reporting it.
  return runs ? acknowledged : [];
}

/** For a job whose record can be read. */
function takeReadable(
  state: JobsState,
  {
    status,
    spec,
    acknowledged,
  }: { status: TaskStatus; spec: TaskSpec; acknowledged: SchedulerCall[] },
  at: Instant,
): SchedulerCall[] {
  const found = find(state, status.taskId) ?? adopt(state, status, spec);
  if (!found) return [...acknowledge(state, status, acknowledged), ...endStray(state, status)];
  const { job, run, attempt } = found;
  note(attempt, run, status);
  state.changed(job);
  if (!isTerminal(status.state)) {
    takeLive(state, found, { status, spec }, at);
    return acknowledged;
  }
  const { part } = found;
  attempt.endedMs = status.atMs;
  const ranAs = specOf(job, run);
  const explained = ranAs && state.owner()?.explainExit(ranAs, status.exitCode ?? 0);
  if (explained !== undefined) attempt.message = explained;
  if (attempt.kill !== undefined && run.stop === undefined) attempt.message = attempt.kill;
  const pauseMs = endAttempt(ranAs, run, part, status);
  if (pauseMs !== undefined) state.retryAfter(part, at.nowMs + pauseMs);
  state.forgetTask(status.taskId);
  return acknowledge(state, status, acknowledged);
}

/** Waits until the job's record is stored. An end may be reported again before that. */
function acknowledge(
  state: JobsState,
  { taskId }: TaskStatus,
  calls: SchedulerCall[],
): SchedulerCall[] {
  const job = state.jobs.get(taskNames(taskId).job);
  return calls.length > 0 && job ? state.onceWritten([job], () => calls) : calls;
}

/** The attempt that this task is, unless it has ended or was given up. */
function find(state: JobsState, taskId: string): Found | undefined {
  const name = taskNames(taskId);
  const job = state.jobs.get(name.job);
  const run = job?.record.open.find(({ id }) => id === name.run);
  const part = run?.parts.find(({ key }) => key === name.part);
  const attempt = part && liveAttempt(part);
  return job && run && part && attempt?.task === taskId ? { job, run, part, attempt } : undefined;
}

/** `JOB.RUN.PART.ATTEMPT`; a part may contain dots. */
function taskNames(taskId: string): { job: string; run: string; part: string; number: number } {
  const [job = "", run = "", ...rest] = taskId.split(".");
  return { job, run, part: rest.slice(0, -1).join("."), number: Number(rest.at(-1)) };
}

/**
 * A task runs for a time that the records have not decided yet, because the store was set back. Its
 * run is known again from here on, so that it does not begin twice.
 */
function adopt(state: JobsState, status: TaskStatus, spec: TaskSpec): Found | undefined {
  const { run: id, part: key, number } = taskNames(status.taskId);
  const job = state.jobs.get(spec.labels[taskLabels.job] ?? "");
  const nominalMs = Number(spec.labels[taskLabels.runTime]);
  if (!job?.spec || isTerminal(status.state) || !(nominalMs > job.record.begunMs)) return undefined;
  const attempt: Attempt = {
    number,
    task: status.taskId,
    node: status.node,
    state: status.state,
    message: "",
  };
  const part: Part = { ...newPart(key), state: "started", count: number, attempts: [attempt] };
  const cause = id.includes("-") ? "request" : "schedule";
  const known = job.record.open.find((one) => one.id === id);
  const run: Run = known ?? { id, cause, nominalMs, parts: [], message: "" };
  run.parts.push(part);
  if (!known) job.record.open.push(run);
  job.record.begunMs = nominalMs;
  if (cause === "schedule")
    job.record.ranFor = withRange(job.record.ranFor, nominalMs - 1, nominalMs);
  return { job, run, part, attempt };
}

function note(attempt: Attempt, run: Run, status: TaskStatus): void {
  const { state, message, exitCode, atMs } = status;
  attempt.state = state;
  attempt.message = message.slice(0, messageKept);
  if (exitCode !== undefined) attempt.exitCode = exitCode;
  if (hasContainer(state)) attempt.seen = true;
  if (status.reason === "taken-back") attempt.takenBack = true;
  // A container that ends at once is reported only as ended.
  if (state !== "TASK_RUNNING" && !(isTerminal(state) && hasContainer(state))) return;
  attempt.startedMs ??= atMs;
  run.startedMs ??= atMs;
}

function takeLive(
  state: JobsState,
  { job, run, part, attempt }: Found,
  { status, spec }: TaskRecord,
  at: Instant,
): void {
  const { taskId, node } = status;
  const known = state.tasks.get(taskId);
  const task: LiveTask = known ?? {
    ...launchedTask(spec, node, at.nowMs),
    isHeld: false,
  };
  state.tasks.set(taskId, task);
  update(task, status, at.nowMs);
  if (status.state === "TASK_RUNNING" && task.runningSinceMs === undefined) {
    // After a change of master, its time limit goes on. A clock that jumps must not end it.
    const ranMs = Math.max(0, at.wallMs - (attempt.startedMs ?? at.wallMs));
    const { timeoutMs = 0 } = specOf(job, run) ?? {};
    task.runningSinceMs = at.nowMs - (known ? 0 : Math.min(ranMs, timeoutMs));
  }
  if (status.state !== "TASK_UNREACHABLE" || !specOf(job, run)?.mayRepeat) return;
  // It starts anew elsewhere. If the old one returns with its node, it is ended as a stray.
  part.state = "waiting";
  state.forgetTask(taskId);
}

/** A task whose run has ended, was given up or is not known is killed when its node is there. */
function endStray(state: JobsState, { taskId, state: shown }: TaskStatus): SchedulerCall[] {
  state.forgetTask(taskId);
  if (isTerminal(shown) || shown === "TASK_UNREACHABLE" || shown === "TASK_KILLING") return [];
  return [{ kind: "kill", taskId, reason: "its run has ended, or goes on elsewhere" }];
}
