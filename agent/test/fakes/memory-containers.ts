import { folderRefusalOfTask } from "../../src/model/task/image-folders";
import type { TaskSpec } from "../../src/model/task/task";
import type { Clock } from "../../src/ports/clock";
import type {
  ContainerEnd,
  ContainerEvent,
  Containers,
  ExecEnv,
  ExecOutcome,
  FoundContainer,
  ImageWant,
  Mount,
  PulledImage,
  Stock,
} from "../../src/ports/containers";
import { ContainerError } from "../../src/ports/containers";
import { taskLabels } from "../../src/model/task/task-labels";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type Call = keyof Containers;

export interface MemoryContainersOptions {
  readonly clock: Clock;
  /** How long each call takes. Default 0 for all. */
  readonly latencyMs?: Partial<Record<Call, number>>;
  /** When a hanging call fails with `unavailable`. Default 30 s, and 5 s for `ping`. */
  readonly deadlineMs?: number;
}

/** A container engine in memory. Its containers survive the worker that made them. */
export class MemoryContainers implements Containers {
  /** Images that do not exist. */
  readonly missingImages = new Set<string>();
  /** The paths that images declare by `VOLUME`. */
  readonly imageFolders = new Map<string, readonly string[]>();
  /** Names of Docker volumes that all nodes reach. */
  readonly networkVolumes = new Set<string>();
  readonly kept = new MemoryStock();
  readonly ensureArtifacts = (): Promise<PulledImage[]> => Promise.resolve([]);
  /** The progress messages of every pull. */
  pullProgress: readonly string[] = [];
  /** Host ports held by another program. */
  readonly takenPorts = new Set<number>();
  /**
   * undefined: the engine answers. `down`: it refuses at once. `hanging`: it does nothing, and
   * every call runs into its deadline. `mute`: it does what it is asked to, but every call runs
   * into its deadline.
   */
  fault: "down" | "hanging" | "mute" | undefined;
  /** Only these calls hang, as if one lock of dockerd was held forever. */
  readonly hangingCalls = new Set<Call>();
  /** Ids of tasks whose process ignores TERM. */
  readonly stubborn = new Set<string>();
  /** The outcome of commands by `TASK COMMAND`. All others go to `program`, or exit with 0. */
  readonly execs = new Map<string, ExecOutcome>();
  program?: (spec: TaskSpec, command: readonly string[], env: ExecEnv) => Promise<ExecOutcome>;
  cpuMsOf?: (spec: TaskSpec) => number;
  /** Every change in order: `create t1`, `start t1`, ... */
  readonly journal: string[] = [];
  /** Called after each requested change, before the caller hears of it. */
  afterChange: ((entry: string) => void) | undefined;

  /** By task. */
  readonly mounts = new Map<string, readonly Mount[]>();
  /** Ids of containers. */
  readonly paused = new Set<string>();

  private readonly held = new Map<string, Mutable<FoundContainer>>();
  /** Ids of containers that the engine reports as running although their process has ended. */
  readonly endedUnseen = new Set<string>();
  private readonly listeners = new Set<(event: ContainerEvent) => void>();
  private readonly hanging = new Set<() => void>();
  /** Starts under way, by container. */
  private readonly starting = new Map<string, Promise<void>>();
  private created = 0;

  constructor(private readonly options: MemoryContainersOptions) {}

  list(): Promise<FoundContainer[]> {
    return this.call("list", () => [...this.held.values()].map((container) => ({ ...container })));
  }

  look(taskId: string): Promise<FoundContainer | undefined> {
    return this.call("look", () => {
      const found = this.ofTask(taskId);
      return found && { ...found };
    });
  }

  async ensureImage(
    { image }: ImageWant,
    told?: (progress: string) => void,
  ): Promise<string | undefined> {
    await this.kept.coming.get(image);
    return await this.call("ensureImage", () => {
      for (const progress of this.pullProgress) told?.(progress);
      if (this.missingImages.has(image))
        throw new ContainerError("image-not-found", `image '${image}' is not there`);
      this.afterChange?.(`ensure-image ${image}`);
      return this.kept.pull(image);
    });
  }

  create(spec: TaskSpec, mounts: readonly Mount[] = []): Promise<string> {
    return this.call("create", () => {
      if (this.ofTask(spec.id) !== undefined)
        throw new ContainerError("name-taken", `container covey-${spec.id} exists already`);
      const refusal = folderRefusalOfTask(this.imageFolders.get(spec.image) ?? [], spec);
      if (refusal !== undefined) throw new ContainerError("refused", refusal);
      const isShared = spec.container?.volumes?.some((one) => this.networkVolumes.has(one.source));
      const labels = isShared && { ...spec.labels, [taskLabels.networkVolumes]: "true" };
      const id = `container-${++this.created}`;
      if (mounts.length > 0) this.mounts.set(spec.id, mounts);
      this.held.set(id, {
        id,
        spec: labels ? { ...spec, labels } : spec,
        state: "created",
        exitCode: undefined,
        oomKilled: false,
        startedAtMs: undefined,
        error: "",
      });
      this.changed(`create ${spec.id}`);
      return id;
    });
  }

  /** As in Docker, a start waits for another one of the same container. */
  start(id: string): Promise<void> {
    const underWay = this.starting.get(id);
    if (underWay) return underWay;
    const start = this.startNow(id).finally(() => this.starting.delete(id));
    this.starting.set(id, start);
    return start;
  }

  private startNow(id: string): Promise<void> {
    return this.call("start", () => {
      const container = this.get(id);
      if (container.state === "running") return;
      const taken = container.spec.ports.find((port) => this.isTaken(port.hostPort));
      if (taken) {
        container.error = `port ${taken.hostPort} is already allocated`;
        throw new ContainerError("port-taken", `port ${taken.hostPort} is taken`);
      }
      container.state = "running";
      container.startedAtMs = this.options.clock.wallMs();
      this.changed(`start ${container.spec.id}`);
      this.tell(container.spec.id);
    });
  }

  pause(id: string, paused: boolean): Promise<void> {
    return this.call("pause", () => void this.paused[paused ? "add" : "delete"](id));
  }

  async stop(id: string, graceMs: number): Promise<void> {
    const container = this.held.get(id);
    if (container?.state === "running" && this.stubborn.has(container.spec.id))
      await this.wait(graceMs);
    await this.call("stop", () => {
      const running = this.held.get(id);
      if (running?.state !== "running") return;
      const exitCode = this.stubborn.has(running.spec.id) ? 137 : 143;
      this.changed(`stop ${running.spec.id}`);
      this.exit(running.spec.id, { exitCode });
    });
  }

  remove(id: string): Promise<void> {
    return this.call("remove", () => {
      const ended = this.kept.removeEnded(id);
      if (ended !== undefined) this.changed(`remove-ended ${ended}`);
      const container = this.held.get(id);
      if (!container) return;
      this.held.delete(id);
      this.changed(`remove ${container.spec.id}`);
      this.tell(container.spec.id);
    });
  }

  retire(id: string): Promise<void> {
    return this.call("retire", () => {
      const container = this.held.get(id);
      if (!container) return;
      this.held.delete(id);
      this.kept.retire(container, this.options.clock.wallMs());
      this.changed(`retire ${container.spec.id}`);
    });
  }

  stock(pulled: readonly PulledImage[], wanted: readonly string[]): Promise<Stock> {
    const needed = [...wanted, ...this.all().map(({ spec }) => spec.image)];
    return this.call("stock", () => this.kept.look(pulled, needed));
  }

  removeImage({ image }: PulledImage): Promise<void> {
    return this.call("remove", () => {
      this.kept.images.delete(image);
      this.changed(`remove-image ${image}`);
    });
  }

  discard(directories: readonly string[]): Promise<void> {
    for (const one of directories) this.changed(`discard ${one}`);
    return Promise.resolve();
  }

  cpuMs(id: string): Promise<number | undefined> {
    return this.call("cpuMs", () => this.cpuMsOf?.(this.get(id).spec));
  }

  async exec(
    id: string,
    command: readonly string[],
    _timeoutMs?: number,
    env: ExecEnv = {},
  ): Promise<ExecOutcome> {
    const [spec, outcome] = await this.call("exec", () => {
      const { spec, state } = this.get(id);
      if (state !== "running") throw new ContainerError("refused", `container ${id} does not run`);
      return [spec, this.execs.get(`${spec.id} ${command.join(" ")}`)] as const;
    });
    return outcome ?? this.program?.(spec, command, env) ?? { exitCode: 0, output: "" };
  }

  watch(listener: (event: ContainerEvent) => void, signal: AbortSignal): void {
    this.listeners.add(listener);
    signal.addEventListener("abort", () => this.listeners.delete(listener), { once: true });
  }

  ping(): Promise<string | undefined> {
    return this.call("ping", () => undefined).catch((error: unknown) =>
      error instanceof Error ? error.message : String(error),
    );
  }

  /** The process has ended and the engine has not noticed yet. `exit` follows. */
  exitUnseen(taskId: string, exitCode: number): void {
    const ended = { containerId: this.ofTask(taskId)?.id ?? "", exitCode, oomKilled: false };
    this.endedUnseen.add(ended.containerId);
    for (const listener of [...this.listeners]) listener({ kind: "exited", ended });
  }

  /** A task's process ends by itself or is killed from outside. */
  exit(taskId: string, how: { readonly exitCode: number; readonly oomKilled?: boolean }): void {
    const container = this.ofTask(taskId);
    if (container?.state !== "running") throw new Error(`task ${taskId} does not run`);
    const { exitCode, oomKilled = false } = how;
    Object.assign(container, { state: "exited", exitCode, oomKilled });
    this.tell(taskId, { containerId: container.id, exitCode, oomKilled });
  }

  /** Someone else runs `docker rm -f`. */
  vanish(taskId: string): void {
    const container = this.ofTask(taskId);
    if (!container) throw new Error(`task ${taskId} has no container`);
    this.held.delete(container.id);
    this.tell(taskId);
  }

  /** The kernel kills a process of the task, but not its first one. */
  starve(taskId: string): void {
    for (const listener of [...this.listeners]) listener({ kind: "starved", taskId });
  }

  /** The event stream breaks and is restored. */
  breakEvents(): void {
    for (const listener of [...this.listeners]) listener({ kind: "resync" });
  }

  /** The machine's clock has dropped its timers, so the starts under way never end. */
  losePower(): void {
    this.starting.clear();
  }

  /** The engine restarts. Open calls fail, and it answers from now on. */
  restart(): void {
    this.fault = undefined;
    const hanging = [...this.hanging];
    this.hanging.clear();
    for (const end of hanging) end();
    this.breakEvents();
  }

  /** All containers, whatever the fault. */
  all(): readonly FoundContainer[] {
    return [...this.held.values()];
  }

  ofTask(taskId: string): Mutable<FoundContainer> | undefined {
    return [...this.held.values()].find((container) => container.spec.id === taskId);
  }

  private get(id: string): Mutable<FoundContainer> {
    const container = this.held.get(id);
    if (!container) throw new ContainerError("not-found", `no container ${id}`);
    return container;
  }

  private isTaken(port: number): boolean {
    return (
      this.takenPorts.has(port) ||
      this.all().some(
        ({ state, spec }) =>
          state === "running" && spec.ports.some((other) => other.hostPort === port),
      )
    );
  }

  private changed(entry: string): void {
    this.journal.push(entry);
    this.afterChange?.(entry);
  }

  /** As in Docker, the event arrives after the change and not within the call. */
  private tell(taskId: string, ended?: ContainerEnd): void {
    if (this.fault) return;
    this.options.clock.after(0, () => {
      for (const listener of [...this.listeners])
        listener({ kind: "changed", taskId, ...(ended ? { ended } : {}) });
    });
  }

  private async call<T>(name: Call, operation: () => T): Promise<T> {
    const latencyMs = this.options.latencyMs?.[name] ?? 0;
    if (latencyMs > 0) await this.wait(latencyMs);
    else await Promise.resolve();
    const fault = this.fault ?? (this.hangingCalls.has(name) ? "hanging" : undefined);
    if (fault === "hanging" || fault === "mute") {
      if (fault === "mute") operation();
      await this.hang(name === "ping" ? 5000 : (this.options.deadlineMs ?? 30_000));
      throw new ContainerError("unavailable", `Docker did not answer ${name} in time`);
    }
    if (this.fault === "down")
      throw new ContainerError("unavailable", "Docker does not answer: is dockerd running?");
    return operation();
  }

  private hang(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.hanging.add(resolve);
      this.options.clock.after(delayMs, () => {
        this.hanging.delete(resolve);
        resolve();
      });
    });
  }

  private wait(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.options.clock.after(delayMs, resolve);
    });
  }
}

/** The contents of the engine in memory besides the containers of tasks. */
class MemoryStock {
  /** Images in the registry, from name to id. All others are already on the node. */
  readonly registry = new Map<string, string>();
  /** Images that were pulled. */
  readonly images = new Map<string, string>();
  /** Pulls in progress, by image. */
  readonly coming = new Map<string, Promise<void>>();
  disk: Stock["disk"];
  private readonly ended: { readonly container: FoundContainer; readonly atMs: number }[] = [];

  /** Tasks whose containers are kept for their logs. */
  get endedTasks(): readonly string[] {
    return this.ended.map(({ container }) => container.spec.id);
  }

  /** The image arrives when the returned function is called. */
  hold(image: string): () => void {
    let arrive = (): void => undefined;
    const arrived = new Promise<void>((resolve) => {
      arrive = resolve;
    });
    this.coming.set(image, arrived);
    return arrive;
  }

  pull(image: string): string | undefined {
    const id = this.images.has(image) ? undefined : this.registry.get(image);
    if (id !== undefined) this.images.set(image, id);
    return id;
  }

  retire(container: FoundContainer, atMs: number): void {
    this.ended.push({ container, atMs });
  }

  removeEnded(id: string): string | undefined {
    const index = this.ended.findIndex(({ container }) => container.id === id);
    return index === -1 ? undefined : this.ended.splice(index, 1)[0]?.container.spec.id;
  }

  /** `needed`: images of tasks' containers, and wanted ones. */
  look(pulled: readonly PulledImage[], needed: readonly string[]): Stock {
    const made = this.ended.map(({ container }) => container.spec.image);
    return {
      ended: this.ended.map(({ container: { id, spec }, atMs }) => ({
        id,
        taskId: spec.id,
        owner: spec.labels[taskLabels.service],
        endedAtMs: atMs,
      })),
      images: pulled
        .filter(({ image, id }) => this.images.get(image) === id)
        .map((one) => ({ ...one, bytes: 1, inUse: [...made, ...needed].includes(one.image) })),
      disk: this.disk,
    };
  }
}
