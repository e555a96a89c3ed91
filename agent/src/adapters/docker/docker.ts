/**
 * The node's containers, through Docker's API on a unix socket. Containers without this cluster's
 * and node's labels are invisible to it.
 */
import { cpuMsOf, type EngineStats } from "./tasks/usage";
import type Docker from "dockerode";
import type { ContainerInfo, ContainerInspectInfo } from "dockerode";
import type { LogDriver } from "../../model/node/log-driver";
import { folderRefusalOfTask } from "../../model/task/image-folders";
import { artifactId, artifactName } from "../../model/task/provision";
import type { Artifact } from "../../model/task/provision";
import type { TaskSpec } from "../../model/task/task";
import { ContainerError } from "../../ports/containers";
import type {
  ContainerEvent,
  Containers,
  ExecEnv,
  ExecOutcome,
  FollowExits,
  FoundContainer,
  ImageWant,
  Mount,
  PulledImage,
  Stock,
} from "../../ports/containers";
import type { FoldersAnswer, ImageFolders } from "../../ports/image-folders";
import type { OpenClusterBlob } from "../../ports/images";
import type { Log } from "../../ports/log";
import { ArtifactFiles } from "./artifacts/artifact-files";
import { containerName, createOptions } from "./create-options";
import type { Given } from "./create-options";
import { setHairpins } from "./network/bridge-flags";
import type { NodePlace } from "./network/node-place";
import { fine, statusCodeOf } from "./engine/docker-fault";
import { connectEngine } from "./engine/engine-calls";
import type { EngineCalls } from "./engine/engine-calls";
import { EngineStock, isEnded } from "./engine/engine-stock";
import { ExecRunner } from "./check-exec";
import { followEvents } from "./engine/event-stream";
import { foundContainer, isRunning } from "./found-container";
import { Gpus } from "./gpus";
import { Images } from "./images/images";
import { ensureNamedVolumes, labelledByVolumes } from "./volumes/named-volumes";
import { kernelOoms } from "./kernel-ooms";
import { Ooms } from "./ooms";
import { defaultOpenFiles } from "./open-files";
import { Sandboxes } from "./volumes/sandboxes";
import { label } from "./spec-label";
import { TaskFiles } from "./files/task-files";
import { stopBelowShells } from "./tasks/stop-below-shells";
import { VolumeParts } from "./volumes/parts/volume-parts";
import { VolumeDirectories } from "./volumes/volume-directories";

export interface DockerOptions extends NodePlace {
  /** Path of Docker's unix socket. */
  readonly socket: string;
  /** Directory of the node's persistent volumes. */
  readonly volumes: string;
  /** UUIDs of the GPUs that tasks may use; see `Given`. */
  readonly gpus: readonly string[];
  /** Directory that keeps fetched artifacts and the files of tasks; absolute. */
  readonly artifactsDir: string;
  readonly log: Log;
  /** Reports the end of a container before Docker does; undefined: wait for Docker's event. */
  readonly exits?: FollowExits | undefined;
  /** Reads the images that the cluster keeps. undefined: there are none. */
  readonly openBlob?: OpenClusterBlob | undefined;
  /** A container's removal waits for this, because its log goes with it. */
  readonly beforeRemoval?: ((id: string) => Promise<void>) | undefined;
  /** The log driver for a new task that names none. undefined: Docker writes a file. */
  readonly logDriver?: { usable(): Promise<LogDriver | undefined> } | undefined;
  /** Deadline of one call; default 30 s. */
  readonly deadlineMs?: number | undefined;
  /** How often waiting tasks are told the progress of a pull; default 5 s. */
  readonly pullToldEveryMs?: number | undefined;
  /** Deadline of a ping; default 5 s. */
  readonly pingDeadlineMs?: number | undefined;
}

/** How long a stop may take beyond its grace period. */
const stopMarginMs = 10_000;
/** A burst of starts looks through the machine's processes only once. */
const openFilesKeptMs = 30_000;
const inspectsAtOnce = 8;
/** The events that change a task's container, and `oom`, which need not end it. */
const actions = ["start", "die", "destroy", "oom"];
const nameRule = /^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,199}$/;

export function connectDocker(options: DockerOptions): Containers & ImageFolders {
  return new DockerContainers(options);
}

class DockerContainers implements Containers, ImageFolders {
  private readonly docker: Docker;
  private readonly deadlineMs: number;
  private readonly execs: ExecRunner;
  private readonly engine: EngineCalls;
  private readonly images: Images;
  private readonly files: TaskFiles;
  private readonly sandboxes: Sandboxes;
  private readonly kept: EngineStock;
  private readonly artifacts: ArtifactFiles;
  private readonly gpus: Gpus;
  private readonly ooms = new Ooms(kernelOoms());
  private openFiles: { readonly limit: number | undefined; readonly untilMs: number } | undefined;
  private readonly volumes: VolumeDirectories;
  private readonly parts: VolumeParts;
  /**
   * The containers that ran at the last listing, by id: their details stay valid while they run.
   * Each event, and each gap in the events, discards them: if a container ends while the disk is
   * full, Docker keeps listing it as running, and only an inspection shows its end.
   */
  private running = new Map<string, FoundContainer>();

  constructor(private readonly options: DockerOptions) {
    this.deadlineMs = options.deadlineMs ?? 30_000;
    const client = connectEngine(options);
    ({ docker: this.docker, engine: this.engine } = client);
    this.images = new Images(this.docker, this.engine, options);
    this.files = new TaskFiles(this.docker, this.engine, options);
    this.sandboxes = new Sandboxes(this.engine);
    this.volumes = new VolumeDirectories(options.volumes);
    this.parts = new VolumeParts(options);
    this.execs = new ExecRunner(this.docker);
    this.gpus = new Gpus(this.docker, this.engine, { ...options, ownLabels: this.ownLabels() });
    this.artifacts = new ArtifactFiles({ node: options.node, directory: options.artifactsDir });
    this.kept = new EngineStock(client, this.artifacts, this.ownLabels());
  }

  async list(): Promise<FoundContainer[]> {
    // An event during this listing replaces the map, so what is found here is then not kept.
    const { running } = this;
    await this.parts.sweep();
    const sweep = await this.files.sweeping();
    const labelled = await this.engine.call("listing containers", (abortSignal) =>
      this.docker.listContainers({
        all: true,
        filters: JSON.stringify({ label: this.ownLabels() }),
        abortSignal,
      }),
    );
    const all = labelled.filter((one) => !isEnded(one) && !(label.mount in one.Labels));
    await sweep(all.map(({ Labels: labels }) => labels[label.task] ?? ""));
    const found: FoundContainer[] = [];
    for (let first = 0; first < all.length; first += inspectsAtOnce) {
      const some = all.slice(first, first + inspectsAtOnce);
      for (const one of await Promise.all(some.map((listed) => this.findListed(listed))))
        if (one) found.push(one);
    }
    running.clear();
    for (const one of found.filter(isRunning)) running.set(one.id, one);
    return found;
  }

  look(taskId: string): Promise<FoundContainer | undefined> {
    return this.find(containerName(taskId));
  }

  ensureImage(want: ImageWant, told?: (progress: string) => void): Promise<string | undefined> {
    return this.images.ensure(want, told);
  }

  foldersOf(want: ImageWant): Promise<FoldersAnswer> {
    return this.images.foldersOf(want);
  }

  async ensureArtifacts(
    artifacts: readonly Artifact[],
    told: (progress: string) => void = () => undefined,
  ): Promise<PulledImage[]> {
    const fetched: PulledImage[] = [];
    for (const one of artifacts)
      if (await this.artifacts.ensure(one, told))
        fetched.push({ image: artifactName(one), id: artifactId(one) });
    return fetched;
  }

  async create(spec: TaskSpec, mounts: readonly Mount[] = []): Promise<string> {
    if (!nameRule.test(spec.id))
      throw new ContainerError(
        "refused",
        `task id '${spec.id}' is no name for a container: 1 to 200 of A-Z, a-z, 0-9, '_', '.', '-', not starting with one of the last three`,
      );
    const refusal =
      spec.folderCheck && folderRefusalOfTask(await this.images.declaredBy(spec.image), spec);
    if (refusal !== undefined) throw new ContainerError("refused", refusal);
    await ensureNamedVolumes(spec, this.engine, this.options);
    const all = [...mounts, ...(await this.volumes.mountsOf(spec))];
    const artifacts = await this.artifacts.mountsOf(spec);
    const home = await this.sandboxes.homeOf(spec);
    const chosen = await this.images.choose(spec);
    const logDriver = spec.container?.logDriver
      ? undefined
      : await this.options.logDriver?.usable();
    const given = { artifacts, home, logDriver, openFiles: this.openFilesLimit(), ...chosen };
    await this.parts.copyFrom(chosen.image, all);
    const create = (volumes: readonly Mount[]) =>
      this.gpus.with(spec.gpus, (gpus) =>
        this.files.with(spec, (files) =>
          this.engine.call(
            `creating container ${containerName(spec.id)}`,
            (signal) => this.dialCreate(spec, { ...given, volumes, files, gpus }, signal),
            { image: spec.image },
          ),
        ),
      );
    const created = await this.parts.pinned(all, create);
    if (created.warnings.length > 0)
      this.options.log.warn("Docker warns of a container", {
        task: spec.id,
        warnings: created.warnings,
      });
    return created.id;
  }

  start(id: string, mounts: readonly Mount[] = []): Promise<void> {
    return this.parts.pinned(mounts, async () => {
      await this.files.beforeStart(id);
      await this.sandboxes.beforeStart(id);
      await this.engine.call(`starting container ${short(id)}`, (abortSignal) =>
        this.docker.getContainer(id).start({ abortSignal }).catch(fine(304)),
      );
      setHairpins();
    });
  }

  async pause(id: string, paused: boolean): Promise<void> {
    const container = this.docker.getContainer(id);
    await this.engine.call(
      `${paused ? "pausing" : "resuming"} container ${short(id)}`,
      async (abortSignal) => {
        const found = await container.inspect({ abortSignal }).catch(fine(404));
        if (!found?.State.Running || found.State.Paused === paused) return;
        await container[paused ? "pause" : "unpause"]({ abortSignal });
      },
    );
  }

  async stop(id: string, graceMs: number): Promise<void> {
    const container = this.docker.getContainer(id);
    const untilMs = performance.now() + graceMs;
    await this.engine.call(
      `stopping container ${short(id)}`,
      async (abortSignal) => {
        const info = graceMs > 0 && (await container.inspect({ abortSignal }).catch(fine(404)));
        if (info) await stopBelowShells(info, graceMs);
        const t = Math.max(0, Math.ceil((untilMs - performance.now()) / 1000));
        await container.stop({ t, abortSignal }).catch(fine(304, 404));
      },
      { deadlineMs: graceMs + stopMarginMs },
    );
  }

  async remove(id: string): Promise<void> {
    await this.options.beforeRemoval?.(id);
    await this.engine.call(`removing container ${short(id)}`, (abortSignal) =>
      this.docker.getContainer(id).remove({ force: true, v: true, abortSignal }).catch(fine(404)),
    );
    this.sandboxes.removed(id);
    await this.files.removed(id);
  }

  async retire(id: string): Promise<void> {
    try {
      await this.kept.retire(id);
    } catch (error) {
      // A rename needs room on the disk, and a removal makes some.
      if (!/no space left on device|disk quota exceeded/i.test(String(error))) throw error;
      await this.remove(id);
    }
    await this.files.removed(id);
  }

  stock(pulled: readonly PulledImage[], wanted: readonly string[]): Promise<Stock> {
    return this.kept.look(pulled, wanted);
  }

  removeImage(image: PulledImage): Promise<void> {
    return this.kept.removeImage(image);
  }

  discard(directories: readonly string[]): Promise<void> {
    return this.volumes.discard(directories);
  }

  async exec(
    id: string,
    command: readonly string[],
    timeoutMs: number,
    env?: ExecEnv,
  ): Promise<ExecOutcome> {
    return await this.engine.call(
      `running a command in container ${short(id)}`,
      () => this.execs.run(id, command, timeoutMs, env),
      { deadlineMs: timeoutMs + this.deadlineMs },
    );
  }

  async cpuMs(id: string): Promise<number | undefined> {
    const stats = await this.engine.call(`reading the use of container ${short(id)}`, (signal) =>
      this.engine.dial(`/containers/${id}/stats`, signal, {
        query: { stream: "false", "one-shot": "true" },
      }),
    );
    return cpuMsOf(stats as EngineStats);
  }

  watch(listener: (event: ContainerEvent) => void, signal: AbortSignal): void {
    const filters = { type: ["container"], event: actions, label: this.ownLabels() };
    const changed = (event: ContainerEvent): void => {
      this.running = new Map();
      listener(event);
    };
    this.options.exits?.((ended) => {
      if (!this.ooms.mayExplain(ended)) listener({ kind: "exited", ended });
    }, signal);
    void followEvents(
      this.docker,
      { filters, taskLabel: label.task, retryFirstMs: 250, retryMaxMs: 5000 },
      {
        event: (event) => {
          if (event.action === "oom") listener(this.ooms.note(event));
          else changed(this.ooms.changeOf(event));
        },
        reconnected: () => changed({ kind: "resync" }),
      },
      { signal, log: this.options.log },
    );
  }

  ping(): Promise<string | undefined> {
    return this.engine.ping(this.options.pingDeadlineMs ?? 5000);
  }

  private openFilesLimit(): number | undefined {
    const nowMs = performance.now();
    if (!this.openFiles || nowMs >= this.openFiles.untilMs)
      this.openFiles = { limit: defaultOpenFiles(), untilMs: nowMs + openFilesKeptMs };
    return this.openFiles.limit;
  }

  private findListed({ Id, State }: ContainerInfo): Promise<FoundContainer | undefined> {
    const known = State === "running" ? this.running.get(Id) : undefined;
    return known ? Promise.resolve(known) : this.find(Id);
  }

  /** Finds a container by id or name. undefined: this node has no such container. */
  private async find(name: string): Promise<FoundContainer | undefined> {
    const info = await this.engine.call(`inspecting container ${short(name)}`, (abortSignal) =>
      this.docker
        .getContainer(name)
        .inspect({ abortSignal })
        .catch((error: unknown) => {
          if (statusCodeOf(error) === 404) return undefined;
          throw error;
        }),
    );
    if (!info || !this.isOwn(info)) return undefined;
    this.files.saw(info);
    this.sandboxes.saw(info);
    const found = this.read(info);
    if (!found) return undefined;
    const spec = await this.images.labelled(found.spec, info.Image);
    return { ...found, spec: await labelledByVolumes(spec, this.engine) };
  }

  private read(info: ContainerInspectInfo): FoundContainer | undefined {
    try {
      return foundContainer(info, this.ooms);
    } catch (error) {
      this.options.log.warn("a container has Covey's labels but is not a task; it is left alone", {
        container: info.Id,
        error: String(error),
      });
      return undefined;
    }
  }

  private isOwn(info: ContainerInspectInfo): boolean {
    const { Labels: labels } = info.Config;
    return (
      labels[label.cluster] === this.options.cluster && labels[label.node] === this.options.node
    );
  }

  private ownLabels(): string[] {
    return [`${label.cluster}=${this.options.cluster}`, `${label.node}=${this.options.node}`];
  }

  /** Calls the API itself, because dockerode's createContainer drops the warnings in the answer. */
  private async dialCreate(
    spec: TaskSpec,
    given: Given,
    abortSignal: AbortSignal,
  ): Promise<{ readonly id: string; readonly warnings: readonly string[] }> {
    const { name, ...body } = createOptions(spec, this.options, given);
    const { Id, Warnings } = (await this.engine.dial("/containers/create?", abortSignal, {
      post: { _query: { name }, _body: body },
    })) as { Id: string; Warnings?: string[] | null };
    return { id: Id, warnings: Warnings ?? [] };
  }
}

function short(id: string): string {
  return /^[0-9a-f]{64}$/.test(id) ? id.slice(0, 12) : id;
}
