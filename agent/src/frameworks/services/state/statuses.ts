/** Updates the scheduler's state from the status of a task. */
import type { SchedulerCall } from "../../../model/sharing/scheduler";
import {
  isTerminal,
  type TaskSpec,
  type TaskState,
  type TaskStatus,
} from "../../../model/task/task";
import type { Instant } from "../../../ports/framework";
import { isDying, isLostSight, update } from "../../kit/known-task";
import { amend } from "../reconcile/amend";
import { isCrashLoop } from "./crashes";
import { type Instance, launched, noteFailedCheck, noteReport } from "./instance";
import type { SchedulerState } from "./scheduler-state";

export function takeStatus(
  state: SchedulerState,
  status: TaskStatus,
  spec: TaskSpec,
  at: Instant,
): SchedulerCall[] {
  const { taskId, uuid } = status;
  const known = state.instance(spec);
  const calls: SchedulerCall[] = uuid === "" ? [] : [{ kind: "acknowledge", taskId, uuid }];
  if (known && status.reason === "taken-back") noteTakenBack(state, known, at);
  if (isTerminal(status.state)) {
    if (known) state.remove(known, at);
    if (known) noteEnd(state, known, status, at);
    return calls;
  }
  const one = known ?? launched(spec, status.node, at.nowMs);
  const take = (): void => {
    update(one, status, at.nowMs);
    noteFailedCheck(one, status);
  };
  if (known) state.alter(known, take);
  else {
    one.isAdopted = true;
    one.cameBack = state.isRecovered;
    take();
    state.add(one);
    keepRunning(state, one.service, ({ isAdopted }) => isAdopted === true, at);
  }
  noteStaging(state, one, status);
  noteReport(one, status, spec);
  state.noteBuild(one);
  for (const call of amend(state, one.service, [one], spec)) calls.push(call);
  return calls;
}

/** A service that scales starts from the instances that it finds. */
export function keepRunning(
  state: SchedulerState,
  name: string,
  counts: (one: Instance) => boolean,
  at: Instant,
): void {
  const scaler = state.services.get(name)?.scaler;
  const found = scaler ? [...state.counts(name).instances.values()] : [];
  scaler?.keep(found.filter((one) => !isDying(one) && counts(one)).length, at.nowMs);
}

/** The kernel preempts the instance, so it counts as one that we have killed. */
function noteTakenBack(state: SchedulerState, instance: Instance, at: Instant): void {
  if (instance.killAskedMs !== undefined) return;
  state.alter(instance, (one) => {
    one.killAskedMs = at.nowMs;
  });
  const service = state.services.get(instance.service);
  if (service) service.takenBack++;
}

/** It is progress too if the agent has come further with the instance's image or volume. */
function noteStaging(state: SchedulerState, one: Instance, status: TaskStatus): void {
  const { version, awaits } = one;
  if (status.state !== "TASK_STAGING" || awaits === undefined || awaits === status.message) return;
  const service = state.services.get(one.service);
  if (service?.version === version) service.progress = undefined;
}

/** An instance that we have killed for its health check has failed, like one that its agent has killed. */
function noteEnd(state: SchedulerState, one: Instance, status: TaskStatus, at: Instant): void {
  if (one.failedCheck && status.reason === "killed-by-framework")
    noteFailure(state, one, { ...status, reason: "unhealthy" }, at);
  else if (isFailure(one, status)) noteFailure(state, one, status, at);
}

function noteFailure(state: SchedulerState, one: Instance, status: TaskStatus, at: Instant): void {
  const service = state.services.get(one.service);
  if (!service) return;
  one.failedCheck = status.reason === "unhealthy";
  service.noteFailure(one, status, at.nowMs);
  const { crashes } = service.failures;
  if (!crashes || !isCrashLoop(crashes, at.nowMs)) return;
  const loop = { name: one.service, version: service.version, crashes };
  state.requests.push({ kind: "crash-loop", loop });
}

const killed: ReadonlySet<TaskStatus["reason"]> = new Set([
  "node-drained",
  "killed-by-framework",
  "taken-back",
] as const);

const lostWithItsNode: ReadonlySet<TaskState> = new Set<TaskState>([
  "TASK_LOST",
  "TASK_GONE",
  "TASK_GONE_BY_OPERATOR",
  "TASK_UNKNOWN",
]);

/** Whether the instance ended by itself: we did not kill it, and its node is there. */
function isFailure(instance: Instance, status: TaskStatus): boolean {
  if (instance.killAskedMs !== undefined) return false;
  // A machine that has lost its power reports the ends of its instances when it is back.
  if (isLostSight(instance)) return false;
  // It never ran. Without a back-off it might be launched and dropped in an endless loop.
  if (status.state === "TASK_DROPPED") return true;
  return !killed.has(status.reason) && !lostWithItsNode.has(status.state);
}
