import { backOffMs, type BackOff } from "../../model/back-off";
import { ContainerError, type ContainerEnd, type FoundContainer } from "../../ports/containers";
import type { Log } from "../../ports/log";
import { decideTask } from "../reconcile/decide";
import type { StepName } from "../reconcile/step";
import { isTerminal } from "../../model/task/task";
import { perform } from "./executors";
import type { TaskWorld } from "./executors";
import { Semaphore } from "../../model/semaphore";
import type { EngineStep } from "./engine-watch";
import type { Task } from "./task";

/** Told by tasks whether the engine answers them. */
interface EngineOpinion {
  /** `hung`: the step that was not answered. undefined: only a look-up was not answered. */
  unanswered(reason: string, hung?: EngineStep): void;
  /** The engine answers this kind of step. */
  answered(done: EngineStep): void;
}

export interface TaskLoopOptions {
  readonly retry: BackOff;
  /** How long a task without a container waits for an engine that does not answer. */
  readonly launchPatienceMs: number;
}

/**
 * These steps do not change the container, so the last look at it stays valid. Events report any
 * other change.
 */
const besideContainer: ReadonlySet<StepName> = new Set(["ensure-image", "report"]);

/**
 * These steps say nothing about the engine: a pull depends on registries, and the others do not use
 * it.
 */
const besideEngine: ReadonlySet<StepName> = new Set(["ensure-image", "report", "forget"]);

/**
 * Looks, decides, acts, and looks again until there is nothing to do. Each task has one step at a
 * time, and tasks run in parallel.
 */
export class TaskLoop {
  private readonly looking = new Semaphore(8);
  private stopped = false;

  constructor(
    private readonly world: TaskWorld & { readonly log: Log },
    private readonly options: TaskLoopOptions,
    private readonly engine: EngineOpinion,
  ) {}

  /** Something happened to the task. */
  kick(task: Task): void {
    void this.advance(task);
  }

  /**
   * The engine reported a change, and possibly how the container ended. The end is reported at
   * once, before the next look.
   */
  saw(task: Task, ended: ContainerEnd | undefined): void {
    if (ended) {
      this.reportEnd(task, ended);
      task.release();
    }
    this.kick(task);
  }

  /**
   * As `saw`, but before the engine itself knows. Until then it would still call the container
   * running.
   */
  exited(ended: ContainerEnd): void {
    for (const task of this.world.tasks()) {
      if (task.containerId !== ended.containerId) continue;
      task.succeeded = ended.exitCode === 0;
      if (this.reportEnd(task, ended)) task.hold();
    }
  }

  /**
   * Called for each task after all containers were listed. undefined: the task's container was not
   * among them. The task is processed only if there is something to do or a step has failed.
   */
  found(task: Task, container: FoundContainer | undefined): void {
    if (container?.state !== "running") task.release();
    if (task.attempt > 0 || decideTask(task, container)) this.kick(task);
  }

  /** Resolves when there is nothing to do for now. */
  advance(task: Task): Promise<void> {
    task.again = true;
    task.progress ??= this.run(task);
    return task.progress;
  }

  stop(): void {
    this.stopped = true;
  }

  /**
   * Returns true if the end was reported. A failure waits for the steps under way, because only the
   * engine can tell a failed start or a lack of memory.
   */
  private reportEnd(task: Task, { containerId: id, exitCode, oomKilled }: ContainerEnd): boolean {
    const isBusy = task.succeeded ? task.doing : task.progress;
    if (isBusy || this.stopped || task.containerId !== id) return false;
    const step = decideTask(task, { id, state: "exited", exitCode, oomKilled, error: "" });
    if (step?.name !== "report") return false;
    void perform(step, task, this.world);
    return true;
  }

  private async run(task: Task): Promise<void> {
    task.retry?.cancel();
    task.doing = undefined;
    try {
      while (this.isAskedAgain(task)) await this.steps(task);
      task.attempt = 0;
      this.engine.answered({ taskId: task.spec.id, step: undefined });
    } catch (error) {
      this.failed(task, error);
    }
    task.progress = undefined;
  }

  private isAskedAgain(task: Task): boolean {
    return task.again && !this.stopped;
  }

  private async steps(task: Task): Promise<void> {
    let container = await this.look(task);
    while (!this.stopped) {
      const step = decideTask(task, container);
      if (!step) return;
      this.world.log.debug("step", { task: task.spec.id, step: step.name });
      task.doing = besideEngine.has(step.name) ? undefined : step.name;
      await perform(step, task, this.world);
      if (task.doing) this.engine.answered({ taskId: task.spec.id, step: task.doing });
      task.doing = undefined;
      if (step.name === "forget") return;
      if (step.name === "start") this.started(task, step.containerId);
      if (!besideContainer.has(step.name)) container = await this.look(task);
    }
  }

  /** The engine answers a look at an ended container only after it has removed its network. */
  private started(task: Task, containerId: string): void {
    if (task.succeeded && !task.ending) this.exited({ containerId, exitCode: 0, oomKilled: false });
  }

  /** The next decision covers all that has happened so far, such as the event of the task's own start. */
  private async look(task: Task): Promise<FoundContainer | undefined> {
    task.again = false;
    const container = await this.looking.run(() => this.world.containers.look(task.spec.id));
    if (container?.state !== "running") task.release();
    if (container) {
      // The engine has added a label that identifies the image's build.
      if (!task.seen) task.spec = { ...task.spec, labels: container.spec.labels };
      task.seen = true;
      task.containerId = container.id;
      task.startedAtMs = container.startedAtMs;
    }
    return container;
  }

  private failed(task: Task, error: unknown): void {
    if (this.stopped) return;
    const message = error instanceof Error ? error.message : String(error);
    if (error instanceof ContainerError && error.fault === "unavailable")
      this.engine.unanswered(message, task.doing && { taskId: task.spec.id, step: task.doing });
    else this.world.log.warn("a step failed; retrying", { task: task.spec.id, error: message });
    const { clock } = this.world;
    const waitedMs = clock.nowMs() - task.launchedAtMs;
    const patienceMs = this.options.launchPatienceMs - waitedMs;
    if (!task.seen && !isTerminal(task.reported) && patienceMs <= 0) this.giveUp(task, message);
    const delayMs = backOffMs(this.options.retry, task.attempt++);
    task.retry = clock.after(patienceMs > 0 ? Math.min(delayMs, patienceMs) : delayMs, () =>
      this.kick(task),
    );
  }

  /**
   * Another node may take the task over. If its container appears after all, it is stopped and
   * removed.
   */
  private giveUp(task: Task, message: string): void {
    const report = task.ending ?? {
      state: "TASK_FAILED",
      reason: "docker-unavailable",
      message,
      exitCode: undefined,
    };
    task.end(report);
    this.world.report(task, report);
  }
}
