import { setTimeout as sleep } from "node:timers/promises";
import type Docker from "dockerode";
import { localName, ownImage, shortName } from "../../../model/image/reference";
import { Semaphore } from "../../../model/semaphore";
import type { ImageBuild, TaskSpec } from "../../../model/task/task";
import { taskLabels } from "../../../model/task/task-labels";
import { ContainerError, type ImageWant } from "../../../ports/containers";
import type { FoldersAnswer } from "../../../ports/image-folders";
import type { OpenClusterBlob } from "../../../ports/images";
import type { Log } from "../../../ports/log";
import { DeadlineExceeded } from "../engine/deadline";
import { fine } from "../engine/docker-fault";
import type { EngineCalls } from "../engine/engine-calls";
import { type BuildFacts, buildMissing, digestIn, isOlderThan, withDigest } from "./image-build";
import { pullImage, type PullTerms } from "./image-pull";
import { hasOwnInit, type ImageProgram } from "./own-init";
import { type PullLine, PullProgress } from "./pull-progress";

/** A pull may take any time, as long as the engine reports progress this often. */
const pullSilenceMs = 600_000;
/** The most images pulled at once, however many tasks wait for each. */
const pullsAtOnce = 16;
/** The most images inspected at once; more would only fill the engine's socket. */
const looksAtOnce = 16;
/** Each waiting task reports its progress to the master. */
const usuallyToldEveryMs = 5000;

/** Less than the deadline of a call between agents. */
const foldersWithinMs = 5000;

/** The most digests that are remembered. */
const digestsKept = 1000;

type Told = (progress: string) => void;

interface ImagesOptions {
  readonly node: string;
  readonly log: Log;
  readonly pullToldEveryMs?: number | undefined;
  readonly openBlob?: OpenClusterBlob | undefined;
}

/** The fields of an image that are read from the engine's answer. */
interface SeenImage extends BuildFacts {
  readonly Config?: (ImageProgram & { readonly Volumes?: object | null }) | undefined;
}

/** A pull in progress, and the tasks that wait for it. */
interface Pull {
  readonly want: ImageWant;
  /** Id of the new image; undefined: the node had it already. */
  readonly done: Promise<string | undefined>;
  readonly listeners: Set<Told>;
  said: string;
}

/** The node's images. Each is pulled once at a time, however many tasks wait for it. */
export class Images {
  private readonly pulls = new Map<string, Pull>();
  /** The last inspected state of each image, by name. */
  private readonly seen = new Map<string, SeenImage>();
  /** The digests of containers' images, by `ID NAME`. undefined: the image has none. */
  private readonly digests = new Map<string, string | undefined>();
  /** The ids of images that were pulled for `foldersOf`, by name, until a task needs them. */
  private readonly unclaimed = new Map<string, string>();
  private readonly pulling = new Semaphore(pullsAtOnce);
  private readonly looking = new Semaphore(looksAtOnce);
  private readonly toldEveryMs: number;

  constructor(
    private readonly docker: Docker,
    private readonly engine: EngineCalls,
    private readonly options: ImagesOptions,
  ) {
    this.toldEveryMs = options.pullToldEveryMs ?? usuallyToldEveryMs;
  }

  /**
   * Makes sure that the image is on the node. The registry is asked only where the image is
   * missing, or with `always`. Returns the id of a new image.
   */
  async ensure(want: ImageWant, told: Told = () => undefined): Promise<string | undefined> {
    const id = (await this.makePresent(want, told)) ?? this.unclaimed.get(want.image);
    this.unclaimed.delete(want.image);
    return id;
  }

  /** As `ImageFolders.foldersOf`. The next task of the image reports the pull, so that the node removes it later. */
  async foldersOf(want: ImageWant): Promise<FoldersAnswer> {
    let pulling = "";
    const folders = this.makePresent(want, (said) => (pulling = said)).then(async (id) => {
      if (id !== undefined) this.unclaimed.set(want.image, id);
      return { folders: await this.declaredBy(want.image) };
    });
    const late = sleep(foldersWithinMs, undefined, { ref: false }).then(() => ({ pulling }));
    return Promise.race([folders, late]);
  }

  /** The paths that an image on this node declares by `VOLUME`. */
  async declaredBy(image: string): Promise<string[]> {
    const found = this.seen.get(image) ?? (await this.inspect(image));
    return Object.keys(found?.Config?.Volumes ?? {});
  }

  private async makePresent(want: ImageWant, told: Told): Promise<string | undefined> {
    const { image, build } = want;
    if (ownImage(image)) return this.ensureNamed({ image, always: false }, told);
    if (!build) return this.ensureNamed(want, told);
    if ((await this.nameOfBuild(image, build)) !== undefined) return undefined;
    const source = build.digest === undefined ? image : withDigest(image, build.digest);
    try {
      return await this.ensureNamed({ ...want, image: source, always: false }, told);
    } catch (error) {
      const isRefused = error instanceof ContainerError && error.fault === "image-not-found";
      if (!isRefused || source === image) throw error;
      // With containerd's image store, an image that was built on a node has a digest too.
      await this.nameOfOwnBuild(image, build, error);
      return undefined;
    }
  }

  /** The name by which the task's container is created, and whether that image has its own init. */
  async choose(task: TaskSpec): Promise<{ readonly image: string; readonly ownInit: boolean }> {
    const { imageBuild: build } = task;
    const image =
      build && !ownImage(task.image)
        ? ((await this.nameOfBuild(task.image, build)) ??
          (await this.nameOfOwnBuild(task.image, build)))
        : task.image;
    return { image: localName(image), ownInit: hasOwnInit(task, this.seen.get(image)?.Config) };
  }

  /** Adds the image of its container to the labels of a service's instance. */
  async labelled(task: TaskSpec, id: string): Promise<TaskSpec> {
    if (!(taskLabels.service in task.labels)) return task;
    const key = `${id} ${task.image}`;
    if (this.digests.size >= digestsKept) this.digests.clear();
    if (!this.digests.has(key))
      this.digests.set(key, digestIn(task.image, (await this.inspect(id)) ?? {}));
    const digest = this.digests.get(key);
    const found = { [taskLabels.imageId]: id, ...(digest && { [taskLabels.digest]: digest }) };
    return { ...task, labels: { ...task.labels, ...found } };
  }

  /** The tag comes first, because people read it in `docker ps`. undefined: the build is not here. */
  private async nameOfBuild(image: string, build: ImageBuild): Promise<string | undefined> {
    const { ids, digest } = build;
    const tagged = await this.idOf(image);
    if (tagged !== undefined && ids.includes(tagged)) return image;
    for (const name of [...(digest === undefined ? [] : [withDigest(image, digest)]), ...ids])
      if ((await this.idOf(name)) !== undefined) return name;
    return undefined;
  }

  /** The tag, if it is known not to have moved on this node. Throws otherwise. */
  private async nameOfOwnBuild(image: string, build: ImageBuild, cause?: Error): Promise<string> {
    const found = await this.inspect(image);
    if (found && isOlderThan(build, found)) return image;
    // The registry's own words say more about an image that the node has never had.
    throw !found && cause ? cause : buildMissing(image, build, this.options.node, cause);
  }

  private async ensureNamed(want: ImageWant, told: Told): Promise<string | undefined> {
    const before = await this.idOf(want.image);
    if (!want.always && before !== undefined) return undefined;
    let pull = this.pulls.get(want.image);
    // A pull with other credentials may fail where these succeed, or be allowed an image that these
    // are not.
    while (pull && !sameAuth(pull.want, want)) {
      await pull.done.catch(() => undefined);
      pull = this.pulls.get(want.image);
    }
    pull ??= this.begin(want, before);
    pull.listeners.add(told);
    told(pull.said);
    return await pull.done;
  }

  private begin(want: ImageWant, before: string | undefined): Pull {
    const { image } = want;
    const progress = new PullProgress(shortName(image));
    const listeners = new Set<Told>();
    let nextMs = performance.now() + this.toldEveryMs;
    const heard = (line: PullLine): void => {
      progress.take(line);
      if (performance.now() < nextMs) return;
      nextMs = performance.now() + this.toldEveryMs;
      pull.said = String(progress);
      for (const told of listeners) told(pull.said);
    };
    const done = this.pulling
      .run(() => this.pull(want, heard))
      .then(async () => {
        const id = await this.idOf(image);
        return id === before ? undefined : id;
      })
      .finally(() => this.pulls.delete(image));
    const pull: Pull = { want, done, listeners, said: String(progress) };
    this.pulls.set(image, pull);
    return pull;
  }

  private async idOf(image: string): Promise<string | undefined> {
    const found = await this.inspect(image);
    if (found) this.seen.set(image, { Config: found.Config });
    else this.seen.delete(image);
    return found?.Id;
  }

  private async inspect(image: string): Promise<SeenImage | undefined> {
    const info = await this.looking.run(() =>
      this.engine.call(
        `looking for image ${image}`,
        (abortSignal) =>
          this.engine.dial(`/images/${localName(image)}/json`, abortSignal).catch(fine(404)),
        { image },
      ),
    );
    return info as SeenImage | undefined;
  }

  private async pull(want: ImageWant, line: (line: PullLine) => void): Promise<void> {
    const { image } = want;
    this.options.log.info("pulling an image", { image });
    await this.engine
      .call(
        `pulling image ${image}`,
        (signal, goesOn) =>
          this.fetch(want, {
            node: this.options.node,
            signal,
            line: (said) => {
              goesOn();
              line(said);
            },
          }),
        { image, deadlineMs: pullSilenceMs },
      )
      .catch((error: unknown) => {
        // The daemon that pings is not to blame for a registry that is slow.
        if (!(error instanceof ContainerError) || !(error.cause instanceof DeadlineExceeded))
          throw error;
        throw new ContainerError(
          "image-not-found",
          `image '${image}' could not be pulled to node ${this.options.node}: for ${pullSilenceMs / 60_000} min nothing came of it; load it there (\`docker load\`) or use a nearer registry`,
          { cause: error },
        );
      });
    this.options.log.info("pulled an image", { image });
  }

  private async fetch(want: ImageWant, terms: PullTerms): Promise<void> {
    const own = ownImage(want.image);
    const { openBlob: open } = this.options;
    if (!own || !open) return pullImage(this.docker, want, terms);
    // Loaded at the first use, so that other agents stay small.
    const { pullOwnImage } = await import("./own-pull.js");
    return pullOwnImage(this.docker, own, { ...terms, open });
  }
}

function sameAuth({ auth: a }: ImageWant, { auth: b }: ImageWant): boolean {
  return a?.username === b?.username && a?.password === b?.password;
}
