import type { TaskSpec } from "../../src/model/task/task";
import type { Machine } from "./cluster-machine";
import type { ClusterWorld } from "./cluster-world";

/**
 * One container of a job, as its machine saw it. `fromMs` and `untilMs` are simulated time, which
 * does not leap when the calendar does.
 */
export interface JobContainer {
  readonly task: string;
  readonly job: string;
  readonly run: string;
  /** The calendar time that the run stands for, from the container's environment. */
  readonly forMs: number;
  /** Its number with `parallel`, else 0. */
  readonly index: number;
  readonly attempt: number;
  readonly node: string;
  readonly fromMs: number;
  /** Infinity: it runs. */
  untilMs: number;
  /** undefined: it runs, or was ended from outside. */
  exitCode: number | undefined;
  /** Somebody other than the container itself has ended it. */
  by?: "covey" | "power failure";
}

/** How long a container runs if nobody ends it, and its exit code. */
export interface Fate {
  readonly lastsMs: number;
  readonly exitCode: number;
}

/** Writes down what the containers of jobs do on all machines, and lets them end by themselves. */
export class JobContainers {
  readonly all: JobContainer[] = [];
  /** By task. */
  readonly specs = new Map<string, TaskSpec>();
  private readonly running = new Map<string, JobContainer>();

  constructor(
    private readonly world: ClusterWorld,
    private readonly fateOf: (spec: TaskSpec) => Fate,
  ) {
    for (const machine of world.machines.values()) this.watch(machine);
  }

  hasStarted(task: string): boolean {
    return this.specs.has(task);
  }

  /** Call it when the machine loses its power. */
  lostPower(node: string): void {
    for (const one of this.running.values())
      if (one.node === node) this.ended(one.task, { by: "power failure" });
  }

  private watch({ name, engine }: Machine): void {
    const { afterChange } = engine;
    engine.afterChange = (entry) => {
      afterChange?.(entry);
      const [verb, task = ""] = entry.split(" ");
      const spec = engine.ofTask(task)?.spec;
      if (verb === "stop") this.ended(task, { by: "covey" });
      if (verb === "start" && spec?.env["COVEY_JOB"] !== undefined) this.started(name, spec);
    };
  }

  private started(node: string, spec: TaskSpec): void {
    const { env, id: task } = spec;
    const { COVEY_JOB: job = "", COVEY_RUN: run = "", COVEY_RUN_TIME = "" } = env;
    const container: JobContainer = {
      task,
      job,
      run,
      node,
      forMs: Date.parse(COVEY_RUN_TIME),
      index: Number(env["COVEY_JOB_INDEX"] ?? 0),
      attempt: Number(env["COVEY_ATTEMPT"]),
      fromMs: this.world.clock.nowMs(),
      untilMs: Infinity,
      exitCode: undefined,
    };
    this.all.push(container);
    this.specs.set(task, spec);
    this.running.set(task, container);
    const { lastsMs, exitCode } = this.fateOf(spec);
    this.world.clock.after(lastsMs, () => {
      if (this.running.get(task) !== container) return;
      this.ended(task, { exitCode });
      this.world.machine(node).engine.exit(task, { exitCode });
    });
  }

  private ended(
    task: string,
    how: Pick<JobContainer, "by"> & { readonly exitCode?: number },
  ): void {
    const container = this.running.get(task);
    if (!container) return;
    this.running.delete(task);
    Object.assign(container, how, { untilMs: this.world.clock.nowMs() });
  }
}
