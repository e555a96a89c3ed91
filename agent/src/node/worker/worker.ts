/**
 * The worker runs the tasks that the master launches, watches them, and reports what becomes of
 * them.
 */
import { takenBackGraceMs } from "../../model/sharing/room-want";
import type { MemberAnswer, MemberQuestion } from "../../model/task/stop";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import { workloadOf } from "../../model/task/task-labels";
import type { Catalog } from "../../ports/catalog";
import type { Clock } from "../../ports/clock";
import type { ContainerEvent, Containers, FoundContainer } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { TaskFirewall } from "../../ports/firewall";
import type { Log } from "../../ports/log";
import type { AgentMessage, WorkerCommand } from "../../ports/master-link";
import type { TaskAddresses } from "../../ports/network";
import type { Prober } from "../../ports/prober";
import type { Random } from "../../ports/random";
import type { WatchRequests } from "../../ports/task-requests";
import type { TaskVolumes } from "../../ports/volumes";
import { decideStrays } from "../reconcile/decide";
import { awaitedSuccessor, isStrayEntry, mayHaveRequests } from "./catalog-entry";
import { CatalogSync } from "./catalog-sync";
import { EngineWatch } from "./engine-watch";
import { withinMs } from "../../ports/clock";
import { Housekeeping } from "./housekeeping";
import { answerFor } from "./member-answer";
import { Semaphore } from "../../model/semaphore";
import { compileWorkerOptions, type CompiledWorkerOptions, type WorkerOptions } from "./options";
import { StatusOutbox } from "./status-outbox";
import { droppedByLimit, droppedUnread, killedFor, neededBy, nodeLeaves, Task } from "./task";
import { TaskLoop } from "./task-loop";
import { TaskReporter } from "./task-reporter";

export interface WorkerDependencies {
  readonly containers: Containers;
  readonly catalog: Catalog;
  readonly prober: Prober;
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  /** Absent: this node keeps no volumes. */
  readonly volumes?: TaskVolumes | undefined;
  /** The rules of the firewall and of links. Absent: this node sets no packet rules. */
  readonly firewall?: TaskFirewall | undefined;
  /** Absent: this node has no cluster network. */
  readonly addresses?: TaskAddresses | undefined;
  /** Absent: a stop waits for no load balancer. */
  readonly watchRequests?: WatchRequests | undefined;
  readonly log: Log;
}

export class Worker {
  private readonly options: CompiledWorkerOptions;
  private readonly tasks = new Map<string, Task>();
  /** Tasks that ended here and must not be launched or adopted again. The oldest are dropped. */
  private readonly gone = new Set<string>();
  private readonly listeners: ((message: AgentMessage) => void)[] = [];
  private readonly watching = new AbortController();
  private readonly catalog: CatalogSync;
  private readonly engine: EngineWatch;
  private readonly outbox: StatusOutbox;
  private readonly reporter: TaskReporter;
  private readonly loop: TaskLoop;
  private readonly housekeeping: Housekeeping;
  private term = 0;
  private adoptedNow = false;
  private leaving = false;
  private readonly missing = new Map<string, string>();
  private emptied: (() => void) | undefined;

  constructor(
    private readonly deps: WorkerDependencies,
    options: WorkerOptions,
  ) {
    this.options = compileWorkerOptions(options);
    const { clock, containers, log } = deps;
    const isStray = (id: string): boolean => isStrayEntry(id, this.tasks);
    this.catalog = new CatalogSync(deps, { ...this.options.catalog, isStray });
    this.engine = new EngineWatch(deps, this.options.engine, {
      listed: (found) => this.listed(found),
      changed: () => this.tellHealth(),
    });
    this.outbox = new StatusOutbox(clock, this.options.resend, (status, spec) =>
      this.emit({ kind: "status", status, spec }),
    );
    this.reporter = new TaskReporter(
      { ...deps, catalog: this.catalog, outbox: this.outbox },
      this.options,
      (task) => this.loop.kick(task),
    );
    this.housekeeping = new Housekeeping(
      deps,
      this.options.housekeeping,
      () => this.images(),
      () => this.tellFullDisk(),
    );
    this.loop = new TaskLoop(
      {
        containers,
        volumes: deps.volumes,
        firewall: deps.firewall,
        addresses: deps.addresses,
        catalog: deps.catalog,
        clock,
        log,
        semaphores: {
          engine: new Semaphore(this.options.concurrency),
          stop: new Semaphore(this.options.stopsAtOnce),
        },
        catalogPatienceMs: this.options.catalogPatienceMs,
        drainMs: this.options.drainMs,
        tasks: () => this.tasks.values(),
        report: (task, report) => this.reporter.report(task, report),
        progress: (task, said) => this.reporter.progress(task, said),
        withdraw: (task) => this.reporter.withdraw(task),
        pulled: (image) => this.housekeeping.pulled(image),
        forget: (task) => this.forget(task),
      },
      this.options.loop,
      this.engine,
    );
  }

  /** Why the node cannot run tasks. undefined: it is healthy. */
  get unhealthy(): string | undefined {
    return this.engine.unhealthy ?? this.missing.values().next().value;
  }

  /** Something that tasks need besides the engine is missing (a reason) or is back (undefined). */
  lacks(what: string, reason: string | undefined): void {
    if (reason === undefined) this.missing.delete(what);
    else this.missing.set(what, reason);
    this.tellHealth();
  }

  /** Whether the node's containers have been listed. Only from then on `records` is complete. */
  get adopted(): boolean {
    return this.adoptedNow;
  }

  /**
   * Adopts running containers and registers them in the catalog. Never restarts one. Resolves after
   * the first attempt: if the engine does not answer, `adopted` stays false until a `health`
   * message says that it is back.
   */
  async start(): Promise<void> {
    const { clock } = this.deps;
    await withinMs(clock, this.options.adoptionMs, this.catalog.learn());
    this.deps.containers.watch((event) => this.seen(event), this.watching.signal);
    await this.engine.start();
    this.housekeeping.start();
    const settled = [...this.tasks.values()].map(async (task) => {
      await this.loop.advance(task);
      await task.firstProbe;
    });
    await withinMs(clock, this.options.adoptionMs, Promise.all(settled));
  }

  /** The agent ends. Containers and catalog entries stay for the next one. */
  stop(): Promise<void> {
    this.watching.abort();
    this.loop.stop();
    this.engine.stop();
    this.catalog.stop();
    this.outbox.stop();
    this.housekeeping.stop();
    for (const task of this.tasks.values()) task.stopChecks();
    return Promise.resolve();
  }

  /**
   * The node leaves: kills all tasks with their grace periods and removes their containers and
   * catalog entries, within a bounded time.
   */
  async stopTasks(): Promise<void> {
    this.leaving = true;
    const graces = [...this.tasks.values()].map((task) => task.killGraceMs);
    const empty = new Promise<void>((resolve) => {
      this.emptied = resolve;
    });
    for (const task of this.tasks.values()) {
      task.leave();
      this.loop.kick(task);
    }
    this.noteEmpty();
    await withinMs(this.deps.clock, Math.max(0, ...graces) + this.options.leaveMs, empty);
    for (const task of this.tasks.values())
      this.deps.log.error("could not remove a task's container: remove it with `docker rm -f`", {
        task: task.spec.id,
        container: task.containerId,
      });
    await withinMs(this.deps.clock, this.options.leaveMs, this.housekeeping.removeRemains());
    await withinMs(this.deps.clock, this.options.leaveMs, this.catalog.idle());
  }

  get fullDiskPercent(): number | undefined {
    return this.housekeeping.fullDiskPercent;
  }

  get cleared(): Housekeeping["cleared"] {
    return this.housekeeping.cleared;
  }

  /** Pulls an image that a task will probably need, unless the disk is nearly full. */
  async preload(image: string): Promise<void> {
    if (this.fullDiskPercent !== undefined) return;
    const id = await this.deps.containers.ensureImage({ image, always: false });
    if (id !== undefined) this.housekeeping.pulled({ image, id });
  }

  /** Stops a task that cannot work on this node any more, so that its framework replaces it. */
  fail(taskId: string, message: string): void {
    const task = this.tasks.get(taskId);
    if (!task || task.ending) return;
    task.end({ state: "TASK_FAILED", reason: undefined, message, exitCode: undefined });
    this.loop.kick(task);
  }

  records(): TaskRecord[] {
    return [...this.tasks.values()].map(({ spec, status }) => ({ spec, status }));
  }

  /** Rejects if the question could not be put to the task. */
  answer(question: MemberQuestion): Promise<MemberAnswer> {
    return answerFor(this.tasks.get(question.taskId), question, this.reporter.probing);
  }

  onMessage(listener: (message: AgentMessage) => void): void {
    this.listeners.push(listener);
  }

  /** `attached` also resends all unacknowledged statuses at once. */
  obey(message: WorkerCommand): void {
    const { kind, term } = message;
    if (term < this.term) {
      this.deps.log.warn("refused a command of a deposed master", { kind, term, seen: this.term });
      return;
    }
    this.term = term;
    if (message.kind === "attached") {
      this.outbox.resend();
      this.catalog.returned();
      void this.tellKeptTasks();
    } else if (message.kind === "launch") this.launch(message);
    else if (message.kind === "kill") this.kill(message);
    else if (message.kind === "amend") this.reporter.amend(this.tasks, message.spec);
    else if (message.kind === "reserved")
      void this.housekeeping.discardVolumes(message.reserved.discarded, this.tasks.values());
    else this.acknowledge(message.taskId, message.uuid);
  }

  private tellHealth(): void {
    const { fullDiskPercent } = this.housekeeping;
    this.emit({ kind: "health", unhealthy: this.unhealthy, fullDiskPercent });
  }

  /** A node that leaves has called itself unhealthy, and must not take that back. */
  private tellFullDisk(): void {
    if (!this.leaving) this.tellHealth();
  }

  /** Sent once to each master, which learns by itself of tasks that end in its own term. */
  private async tellKeptTasks(): Promise<void> {
    const tasks = await this.housekeeping.keptTasks();
    if (tasks.length > 0) this.emit({ kind: "kept", tasks });
  }

  private launch({ spec, unreadable }: Extract<WorkerCommand, { kind: "launch" }>): void {
    const known = this.tasks.get(spec.id);
    if (known) {
      this.emit({ kind: "status", status: known.status, spec: known.spec });
      return;
    }
    if (this.gone.has(spec.id)) {
      this.deps.log.warn("refused a launch: the task has already run here", { task: spec.id });
      return;
    }
    const task = this.admit(spec, "preparing its image and container");
    if (this.leaving) task.end({ ...nodeLeaves, state: "TASK_DROPPED" });
    else if (unreadable !== undefined) task.end(droppedUnread(this.options.node, unreadable));
    else if (this.tasks.size > this.options.maxTasks)
      task.end(droppedByLimit(this.options.node, this.options.maxTasks));
    this.loop.kick(task);
  }

  private kill({ taskId, reason, graceMs }: Extract<WorkerCommand, { kind: "kill" }>): void {
    const task = this.tasks.get(taskId);
    if (!task) {
      this.deps.log.warn("ignored a kill: the task is not on this node", { task: taskId });
      return;
    }
    const end = (): void => {
      task.end(killedFor(reason), graceMs);
      if (this.tasks.has(taskId)) this.loop.kick(task);
    };
    // Somebody waits for the room of a task that gets only a short grace for this kill.
    const isHurried = graceMs !== undefined && graceMs <= takenBackGraceMs;
    if (isHurried) task.hurry();
    const successor = awaitedSuccessor(task, [...this.tasks.values()]);
    const lull = isHurried ? undefined : this.lullOf(task);
    if (successor ?? lull) void Promise.all([successor, lull]).then(end);
    else end();
  }

  /** Begins to watch the task's requests. undefined: it need not wait before it leaves DNS. */
  private lullOf(task: Task): Promise<void> | undefined {
    if (task.ending || !mayHaveRequests(task, this.tasks.values())) return undefined;
    const { labels, ports } = task.spec;
    const servers = ports.map(({ hostPort }) => `${this.options.address}:${hostPort}`);
    if (servers.length === 0 || task.reported !== "TASK_RUNNING") return undefined;
    task.requests ??= this.deps.watchRequests?.({ service: workloadOf(labels), servers });
    return task.requests?.lull();
  }

  private acknowledge(taskId: string, uuid: string): void {
    const task = this.tasks.get(taskId);
    if (!this.outbox.acknowledge(taskId, uuid) || !task || !isTerminal(task.reported)) return;
    this.deps.clock.after(this.options.removeAfterMs, () => {
      task.acknowledged = true;
      this.loop.kick(task);
    });
  }

  private admit(spec: TaskSpec, message: string): Task {
    const staging = { state: "TASK_STAGING", reason: undefined, exitCode: undefined } as const;
    const status = this.reporter.statusOf(spec, { ...staging, message });
    const task = new Task(spec, status, this.deps.clock.nowMs());
    this.tasks.set(spec.id, task);
    return task;
  }

  private seen(event: ContainerEvent): void {
    if (event.kind === "starved") {
      this.reporter.starved(this.tasks.get(event.taskId));
      return;
    }
    const task = event.kind === "changed" && this.tasks.get(event.taskId);
    if (event.kind === "exited") this.loop.exited(event.ended);
    else if (task) this.loop.saw(task, event.ended);
    else if (event.kind === "resync" || !this.gone.has(event.taskId)) this.engine.resync();
  }

  private listed(found: readonly FoundContainer[]): void {
    const containers = new Map(found.map((container) => [container.spec.id, container]));
    for (const task of this.tasks.values()) this.loop.found(task, containers.get(task.spec.id));
    const strays = decideStrays(this.tasks, this.gone, found);
    for (const container of strays.adopt) {
      const { spec, state } = container;
      this.deps.log.info("adopted a container", { task: spec.id, state });
      this.takeIn(container);
    }
    for (const container of strays.discard) this.takeIn(container).discard();
    if (this.adoptedNow) return;
    this.adoptedNow = true;
    this.catalog.start();
  }

  private takeIn(container: FoundContainer): Task {
    const task = this.admit(container.spec, "found again after a restart of the agent");
    task.seen = true;
    task.containerId = container.id;
    task.startedAtMs = container.startedAtMs;
    if (this.leaving) task.leave();
    this.loop.kick(task);
    return task;
  }

  private forget(task: Task): void {
    const { id } = task.spec;
    task.stopChecks();
    this.outbox.drop(id);
    this.tasks.delete(id);
    this.gone.add(id);
    for (const oldest of this.gone) {
      if (this.gone.size <= this.options.goneKept) break;
      this.gone.delete(oldest);
    }
    this.noteEmpty();
  }

  private images(): ReadonlySet<string> {
    return new Set([...this.tasks.values()].flatMap(({ spec }) => neededBy(spec)));
  }

  private noteEmpty(): void {
    if (this.tasks.size === 0) this.emptied?.();
  }

  private emit(message: AgentMessage): void {
    for (const listener of this.listeners) listener(message);
  }
}
