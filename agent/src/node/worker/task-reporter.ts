import type { HealthCheck } from "../../model/task/health";
import type { TaskSpec, TaskStatus } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { type Clock, sleep } from "../../ports/clock";
import type { Containers } from "../../ports/containers";
import type { Log } from "../../ports/log";
import type { Prober } from "../../ports/prober";
import type { Random } from "../../ports/random";
import type { TaskVolumes } from "../../ports/volumes";
import { killedForMemory } from "../reconcile/outcome";
import type { TaskReport } from "../reconcile/step";
import { catalogEntriesOf, catalogIdsOf, furtherNamesOf } from "./catalog-entry";
import type { CatalogSync } from "./catalog-sync";
import { type HealthListener, HealthWatch } from "./health-watch";
import { Semaphore } from "../../model/semaphore";
import type { CompiledWorkerOptions } from "./options";
import { probeOf, type ProbeWorld, unlessPaused } from "./probe";
import type { StatusOutbox } from "./status-outbox";
import type { CheckName, Task } from "./task";

interface ReporterDependencies {
  readonly catalog: CatalogSync;
  readonly outbox: StatusOutbox;
  readonly prober: Prober;
  readonly containers: Containers;
  readonly volumes?: TaskVolumes | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** A container often ends right after such a kill, and then its end says so. */
const starved = { afterMs: 2000, forMs: 600_000 };

/**
 * Publishes what happens to a task: in its status for the framework, and in the catalog with its
 * health for everybody else.
 */
export class TaskReporter {
  readonly probing: ProbeWorld;

  constructor(
    private readonly deps: ReporterDependencies,
    private readonly options: CompiledWorkerOptions,
    private readonly kick: (task: Task) => void,
  ) {
    const { prober, containers, clock } = deps;
    const commands = new Semaphore(options.commandsAtOnce);
    this.probing = { prober, containers, clock, commands, address: options.address };
  }

  report(task: Task, report: TaskReport): void {
    task.status = this.statusOf(task.spec, report, task);
    this.deps.log.info("task", {
      task: task.spec.id,
      state: report.state,
      reason: report.reason,
      message: report.message,
    });
    this.deps.outbox.put(task.spec, task.status);
    if (report.state === "TASK_RUNNING") this.running(task);
    else {
      task.stopChecks();
      void this.withdraw(task);
    }
  }

  /**
   * Reports progress on the way to the container, in the status only. The log would repeat it for
   * every task that waits for the same pull.
   */
  progress(task: Task, said: string): void {
    if (task.reported !== "TASK_STAGING" || task.ending) return;
    const report = { reason: undefined, message: said, exitCode: undefined };
    task.status = this.statusOf(task.spec, { state: "TASK_STAGING", ...report }, task);
    this.deps.outbox.put(task.spec, task.status);
  }

  /** The kernel has killed a process of an instance that may go on, as a server does without one worker. */
  starved(task: Task | undefined): void {
    if (!task || !(taskLabels.service in task.spec.labels)) return;
    const { clock, outbox } = this.deps;
    const say = (reason: "container-oom" | undefined, message: string): void => {
      // The reason of a failing check must stay, because the scheduler acts on it.
      if (task.reported !== "TASK_RUNNING" || task.ending || task.healthy === false) return;
      const report = { state: "TASK_RUNNING", reason, message, exitCode: undefined } as const;
      task.status = this.statusOf(task.spec, report, task);
      outbox.put(task.spec, task.status);
    };
    task.starving?.cancel();
    task.starving = clock.after(starved.afterMs, () => {
      say("container-oom", killedForMemory(task.spec));
      const usual = isChecked(task.spec) ? "healthy" : "running";
      task.starving = clock.after(starved.forMs, () => say(undefined, usual));
    });
  }

  /** Resolves when the task has left the catalog, or if the catalog does not answer. */
  async withdraw({ spec, ending, status }: Task): Promise<void> {
    const why = (ending ?? status).message;
    const further = furtherNamesOf(spec, this.options.place).map(({ entry }) => entry.id);
    await Promise.all(
      [...catalogIdsOf(spec), ...further].map((id) => this.deps.catalog.drop(id, why)),
    );
  }

  /**
   * STAGING is not sent, because the master reports it itself. KILLING is sent once. Neither is
   * acknowledged.
   */
  statusOf(spec: TaskSpec, report: TaskReport, task?: Task): TaskStatus {
    const silent = report.state === "TASK_STAGING" || report.state === "TASK_KILLING";
    return {
      taskId: spec.id,
      ...report,
      healthy: report.state === "TASK_RUNNING" ? task?.healthy : undefined,
      node: this.options.node,
      containerId: task?.containerId,
      ...(spec.address !== undefined && { address: spec.address }),
      atMs: this.deps.clock.wallMs(),
      uuid: silent ? "" : this.deps.random.hex(16),
    };
  }

  /** The task runs: register it in the catalog and start its checks. */
  private running(task: Task): void {
    const { spec } = task;
    const checked = isChecked(spec);
    for (const entry of catalogEntriesOf(spec, this.options.place))
      this.deps.catalog.want(entry, checked ? undefined : { passing: true, note: "running" });
    if (!checked) this.arrive(task);
    this.watchAll(task);
    this.watchNames(task);
  }

  /** The time counts from Consul's answer, because a busy Consul may take seconds to show a task. */
  private arrive(task: Task): void {
    const { catalog, clock } = this.deps;
    const [id] = catalogIdsOf(task.spec);
    if (id === undefined) return;
    const found = async (): Promise<void> => {
      await catalog.settled(id);
      await sleep(clock, this.options.drainMs);
      if (task.arriving === arriving) task.arriving = undefined;
    };
    const arriving = found();
    task.arriving = arriving;
  }

  private watchNames(task: Task): void {
    const { catalog } = this.deps;
    for (const { entry, check } of furtherNamesOf(task.spec, this.options.place)) {
      catalog.want(entry, check ? undefined : { passing: true, note: "running" });
      // A role such as a primary's ends at once, so one failure is enough by default.
      const asked = check && { minFailures: 1, ...check, graceMs: 0, maxFailures: Infinity };
      const watch = this.watchOf(task, asked, {
        probed: (passing, note) => catalog.setHealth(entry.id, passing, note),
        exhausted: () => undefined,
      });
      if (watch) task.nameWatches.push(watch);
      void watch?.start(0);
    }
  }

  /**
   * Changes a task's terms. Checks start again, and their last results stay valid until they report
   * anew.
   */
  amend(tasks: ReadonlyMap<string, Task>, spec: TaskSpec): void {
    const task = tasks.get(spec.id);
    task?.amend(spec);
    if (task?.reported !== "TASK_RUNNING") return;
    for (const entry of catalogEntriesOf(task.spec, this.options.place))
      this.deps.catalog.amend(entry);
    for (const watch of task.watches.splice(0)) watch.stop();
    if (task.healthy === false && !isChecked(task.spec)) this.publish(task, true, "running");
    this.watchAll(task);
  }

  private watchAll(task: Task): void {
    const ranForMs =
      task.startedAtMs === undefined ? 0 : this.deps.clock.wallMs() - task.startedAtMs;
    const started = (["health", "readiness"] as const).flatMap((name) => {
      const watch = this.watchOf(task, task.spec[name], {
        probed: (passing, note) => this.probed(task, name, passing, note),
        // A task that is not ready is left running: it may be waiting for others.
        exhausted: (note) => (name === "health" ? this.exhausted(task, note) : undefined),
      });
      if (watch) task.watches.push(watch);
      return watch?.start(Math.max(0, ranForMs), task.verdicts.get(name)) ?? [];
    });
    task.firstProbe = Promise.all(started);
  }

  private watchOf(
    { spec, containerId }: Task,
    check: HealthCheck | undefined,
    listener: HealthListener,
  ): HealthWatch | undefined {
    const { prober, clock, volumes, containers } = this.deps;
    const probe = check && probeOf(spec, check, containerId, this.probing);
    if (!probe) return undefined;
    const isPaused = (): boolean => volumes?.isPaused(containerId ?? "") === true;
    const ask = spec.volumes ? unlessPaused(probe, isPaused) : probe;
    const mayEndByPort = check === spec.health && check.kind !== "command";
    const engineAnswers = mayEndByPort
      ? async () => (await containers.ping()) === undefined
      : undefined;
    return new HealthWatch(
      { clock, ask, overloaded: () => prober.overloaded?.() ?? false, engineAnswers },
      { ...check, ...this.options.probe },
      listener,
    );
  }

  /**
   * A task is healthy if it passes all its checks. While one has not run yet, its health is
   * undecided.
   */
  private probed(task: Task, name: CheckName, passing: boolean, said: string): void {
    task.verdicts.set(name, passing);
    const asked = task.verdicts.size === task.watches.length;
    const healthy = [...task.verdicts.values()].every((one) => one);
    if (healthy && !asked) return;
    if (passing && !healthy) {
      const hasRecovered = name === "health" && task.status.reason === "unhealthy";
      if (hasRecovered) this.publish(task, false, "not ready");
      return;
    }
    const note = noteOf(name, passing, said);
    // The notes of other checks may differ each time, and each status costs the master.
    const isNews = task.spec[name]?.passive === true && note !== task.status.message;
    if (task.healthy !== healthy || isNews) this.publish(task, healthy, note);
  }

  private publish(task: Task, healthy: boolean, note: string, reason?: "unhealthy"): void {
    for (const id of catalogIdsOf(task.spec)) this.deps.catalog.setHealth(id, healthy, note);
    task.healthy = healthy;
    if (healthy) this.arrive(task);
    const report = { state: "TASK_RUNNING", reason, message: note, exitCode: undefined } as const;
    task.status = this.statusOf(task.spec, report, task);
    this.deps.outbox.put(task.spec, task.status);
  }

  /** With `replaceAfterMs` the scheduler ends the task, because only it knows the other instances. */
  private exhausted(task: Task, note: string): void {
    if (task.spec.health?.replaceAfterMs === undefined) {
      task.end({ state: "TASK_FAILED", reason: "unhealthy", message: note, exitCode: undefined });
      this.kick(task);
    } else if (task.status.reason !== "unhealthy") this.publish(task, false, note, "unhealthy");
  }
}

function noteOf(name: CheckName, passing: boolean, said: string): string {
  return name === "readiness" && !passing ? `not ready: ${said}` : said;
}

function isChecked({ health, readiness }: TaskSpec): boolean {
  return health !== undefined || readiness !== undefined;
}
