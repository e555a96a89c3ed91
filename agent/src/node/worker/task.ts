import { artifactId } from "../../model/task/provision";
import { imageLabelsOf } from "../../model/task/task-labels";
import { termsOf } from "../../model/task/task";
import type { TaskSpec, TaskStatus, TaskTerms } from "../../model/task/task";
import type { Timer } from "../../ports/clock";
import type { RequestWaits } from "../../ports/task-requests";
import type { TaskAim } from "../reconcile/decide";
import type { StepName, TaskReport } from "../reconcile/step";
import type { HealthWatch } from "./health-watch";

/** The name of a check in the task's specification. */
export type CheckName = "health" | "readiness";

/** One task in the worker's memory. Everything in it can be rebuilt from its container. */
export class Task implements TaskAim {
  killGraceMs: number;
  imageReady = false;
  seen = false;
  startUnknown = false;
  createUnknown = false;
  succeeded = false;
  acknowledged = false;
  unread = false;
  /** The image disappeared between the look and the creation. It is fetched once more. */
  imageLost = false;
  containerId: string | undefined;
  startedAtMs: number | undefined;
  healthy: boolean | undefined;
  /** Set while the task enters DNS. Resolves when load balancers have had time to find it. */
  arriving: Promise<void> | undefined;
  /** Set when a planned stop begins, if load balancers may have requests open to the task. */
  requests: RequestWaits | undefined;
  /** Resolves when the task may get TERM. undefined: it has not left the catalog yet. */
  drained: Promise<unknown> | undefined;
  /** Ends the wait for open requests. */
  hurry: () => void = () => undefined;
  readonly hurried = new Promise<void>((resolve) => (this.hurry = resolve));
  watches: HealthWatch[] = [];
  /** The checks of its further DNS names, which say nothing about its health. */
  readonly nameWatches: HealthWatch[] = [];
  /** The last result of each check. */
  readonly verdicts = new Map<CheckName, boolean>();
  /** Resolves when each check has run once. undefined: there are no checks. */
  firstProbe: Promise<unknown> | undefined;
  /**
   * Resolves when the engine has released the ended task's host ports and gpus. undefined: they are
   * released, or still in use.
   */
  held: Promise<void> | undefined;
  release: () => void = () => undefined;
  /** Set while steps are being performed. `again`: something happened in the meantime. */
  progress: Promise<void> | undefined;
  again = false;
  /** The step that the engine is performing. */
  doing: StepName | undefined;
  /** Failed attempts in a row, while the engine does not answer. */
  attempt = 0;
  retry: Timer | undefined;
  /** Begins or ends the report of a process that the kernel has killed. */
  starving: Timer | undefined;
  /** Resolves as soon as the task must end, to interrupt long steps. */
  readonly endAsked: Promise<void>;
  private askEnd: () => void = () => undefined;
  private endingNow: TaskReport | undefined;

  constructor(
    public spec: TaskSpec,
    public status: TaskStatus,
    readonly launchedAtMs: number,
  ) {
    this.killGraceMs = spec.killGraceMs;
    this.endAsked = new Promise((resolve) => {
      this.askEnd = resolve;
    });
  }

  get reported(): TaskStatus["state"] {
    return this.status.state;
  }

  get ending(): TaskReport | undefined {
    return this.endingNow;
  }

  /** The first reason to end stays, with its grace period. */
  end(ending: TaskReport, graceMs = this.killGraceMs): void {
    if (!this.endingNow) this.killGraceMs = graceMs;
    this.endingNow ??= ending;
    this.askEnd();
  }

  /** Changes the terms of the running task. */
  amend(terms: TaskTerms): void {
    const labels = { ...terms.labels, ...imageLabelsOf(this.spec.labels) };
    this.spec = { ...this.spec, ...termsOf(terms), labels };
    if (!this.endingNow) this.killGraceMs = terms.killGraceMs;
  }

  /** Until `release`. */
  hold(): void {
    this.held = new Promise((resolve) => {
      this.release = resolve;
    });
  }

  /**
   * The node leaves the cluster and the task ends with it. Nobody is told, and nothing of it stays.
   */
  leave(): void {
    this.end(nodeLeaves);
    this.hurry();
    this.acknowledged = true;
    this.unread = true;
  }

  /** The task has already run here and its end is known. Only its container must be removed. */
  discard(): void {
    this.status = { ...this.status, state: "TASK_LOST" };
    this.acknowledged = true;
    this.unread = true;
  }

  /** Stops the task's checks and retries. Its container is not touched. */
  stopChecks(): void {
    for (const watch of [...this.watches.splice(0), ...this.nameWatches.splice(0)]) watch.stop();
    this.retry?.cancel();
    this.starving?.cancel();
  }
}

/** The task's image and artifacts, by their names in the engine's stock. */
export function neededBy({ image, imageBuild, provision }: TaskSpec): string[] {
  return [image, ...(imageBuild?.ids ?? []), ...(provision?.artifacts ?? []).map(artifactId)];
}

/** The master's own reasons to end a task. Any other reason comes from its framework. */
const masterReasons = ["node-drained", "framework-removed", "taken-back"] as const;

export function killedFor(reason: string): TaskReport {
  return {
    state: "TASK_KILLED",
    reason: masterReasons.find((one) => one === reason) ?? "killed-by-framework",
    message: reason,
    exitCode: undefined,
  };
}

export function droppedByLimit(node: string, maxTasks: number): TaskReport {
  return {
    state: "TASK_DROPPED",
    reason: "invalid-offer",
    message: `node ${node} already runs ${maxTasks} tasks, its limit`,
    exitCode: undefined,
  };
}

export function droppedUnread(node: string, why: string): TaskReport {
  return {
    state: "TASK_DROPPED",
    reason: "task-invalid",
    message: `the agent of node ${node} is too old for this task: upgrade the agent (${why})`,
    exitCode: undefined,
  };
}

/** How all tasks end when their node leaves the cluster. */
export const nodeLeaves: TaskReport = {
  state: "TASK_KILLED",
  reason: "node-drained",
  message: "the node leaves the cluster",
  exitCode: undefined,
};
