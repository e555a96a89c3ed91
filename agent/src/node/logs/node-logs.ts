import { isTerminal, type TaskRecord } from "../../model/task/task";
import type { EndedContainer } from "../../ports/containers";
import type { InstanceCalls } from "../../ports/instance-copies";
import type { Log } from "../../ports/log";
import type { Gzip, OpenGrowingLog } from "../../ports/log-search";
import type { CopyKeeper } from "../../ports/output-copies";
import type { Shelf } from "../../ports/shelf";
import { Chores } from "../kit/chores";
import type { Ask, NeighboursWorld } from "../kit/neighbours";
import { InstanceArchive } from "./instances/instance-archive";
import { InstanceCopier } from "./instances/instance-copier";
import { InstanceKeeper } from "./instances/instance-keeper";
import { OutputCopier } from "./jobs/output-copier";
import { OutputKeeper } from "./jobs/output-keeper";
import { OutputNodes } from "./jobs/output-nodes";
import { LogCollector } from "./log-collector";
import { roleOf } from "./week/log-files";
import { LogStore } from "./week/log-store";
import { NodeSearch } from "./week/node-search";

export interface LogsWorld extends NeighboursWorld {
  readonly log: Log;
  readonly open: OpenGrowingLog;
  readonly shelves: Readonly<Record<"week" | "instances" | "jobs", Shelf>>;
  readonly gzip: Gzip;
  readonly budgetMiB: number | undefined;
  /** undefined: the agent does not know its tasks yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  /** The containers that the engine keeps of ended tasks. */
  readonly ended: () => Promise<readonly EndedContainer[]>;
  readonly askAboutInstances: Ask<InstanceCalls>;
  /** Another node, as the keeper of jobs' copies. */
  readonly dial: (node: string) => CopyKeeper;
}

const everyMs = { tasks: 1000, catchUp: 60_000, week: 600_000, copies: 3_600_000 } as const;

/** Keeps the output of one node's tasks: a week of it here, and its end on other nodes. */
export class NodeLogs {
  readonly collector: LogCollector;
  readonly search: NodeSearch;
  readonly instances: InstanceArchive;
  readonly jobs: OutputNodes;
  readonly jobKeeper: OutputKeeper;
  private readonly store: LogStore;
  private readonly instanceKeeper: InstanceKeeper;
  private readonly instanceCopier: InstanceCopier;
  private readonly jobCopier: OutputCopier;
  private readonly chores: Chores;
  private hasListedEnded = false;
  private isStopped = false;

  constructor(private readonly world: LogsWorld) {
    const { shelves } = world;
    const store = (this.store = new LogStore({ ...world, shelf: shelves.week }));
    const collector = (this.collector = new LogCollector({ ...world, store }));
    this.search = new NodeSearch({ ...world, store, collector });
    const keeper = new InstanceKeeper({ ...world, shelf: shelves.instances });
    this.instanceKeeper = keeper;
    this.instances = new InstanceArchive({ ...world, keeper }, world.askAboutInstances);
    const { neighbours } = this.instances;
    this.instanceCopier = new InstanceCopier({ ...world, collector, keeper, neighbours });
    this.jobKeeper = new OutputKeeper({ ...world, shelf: shelves.jobs });
    this.jobs = new OutputNodes({ ...world, keeper: this.jobKeeper });
    const keeperOn = (node: string) => this.jobs.keeperOn(node);
    this.jobCopier = new OutputCopier({ ...world, collector, keeperOn });
    this.chores = new Chores(world);
  }

  start(): void {
    const { chores, instanceCopier, instanceKeeper } = this;
    this.adoptTasks();
    chores.repeat(everyMs.week, "list the ended tasks to keep their logs", () => this.adoptEnded());
    chores.repeat(everyMs.week, "tidy the kept logs", () => this.store.tidy());
    chores.repeat(everyMs.catchUp, "copy the output of instances", () => instanceCopier.catchUp());
    chores.repeat(everyMs.copies, "remove old output", () => instanceKeeper.tidy());
  }

  /** Something happened to a task of this node. */
  heard(task: TaskRecord): void {
    const { spec, status } = task;
    const isEnded = isTerminal(status.state);
    const hasRun = isEnded || status.state === "TASK_RUNNING";
    if (!hasRun || roleOf(spec.id) !== spec.framework) return;
    if (status.containerId !== undefined) this.collector.add(spec.id, status.containerId, isEnded);
    this.instanceCopier.heard(task);
    this.jobCopier.heard(task);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    for (const part of [this.chores, this.jobCopier, this.jobKeeper]) part.stop();
    await Promise.all([this.instanceCopier.stop(), this.collector.stop()]);
  }

  /** The tasks that ran before this agent may never report again. */
  private adoptTasks(): void {
    if (this.isStopped) return;
    const tasks = this.world.tasks();
    if (tasks) for (const task of tasks) this.heard(task);
    else this.world.clock.after(everyMs.tasks, () => this.adoptTasks());
  }

  /** An earlier agent may have stopped before it had read them. */
  private async adoptEnded(): Promise<void> {
    if (this.hasListedEnded) return;
    for (const one of await this.world.ended()) {
      if (roleOf(one.taskId)) this.collector.add(one.taskId, one.id, true);
      this.jobCopier.adopt(one);
    }
    this.hasListedEnded = true;
  }
}
