import type { ImageInput, ImageProgress, ImageView, RecipeInput } from "../../contract/image";
import type { DesiredState } from "../../model/desired-state";
import type { Blob, LayerUpload } from "../../model/image/blob";
import { runsOn } from "../../model/image/platform";
import { ownImage, referenceOf, shortName } from "../../model/image/reference";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import type { Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import type {
  ImageUsers,
  LayerUploads,
  OrderBlobs,
  OrderBuild,
  PreloadImage,
} from "../../ports/images";
import { tolerate } from "../kit/unexpected";
import { type ImagesCommands, routes, rules } from "./commands";
import { Copies } from "./copies";
import { assemble, readConfigs } from "./manifests";
import { Marks } from "./marks";
import { buildOnNodes } from "./node-builds";
import { preloadOnUsers } from "./preloads";
import { ImageRecords } from "./records";
import { ImageViews } from "./views";

const roundEveryMs = 60_000;
const soonMs = 1000;
const markEveryMs = 3_600_000;

export const imagesFramework: BuiltInFramework<ImagesCommands> = {
  name: "images",
  rules,
  routes,
  problems: (commands) => commands.imageProblems(),
};

export interface ImagesWorld {
  readonly orderBlobs: OrderBlobs;
  readonly orderBuild: OrderBuild;
  readonly preload: PreloadImage;
  readonly uploads: LayerUploads;
  /** How often the master looks for versions that nobody needs. undefined: every hour. */
  readonly markEveryMs?: number;
}

/**
 * Keeps the images that deploys have built: their records in the store, and their blobs on three
 * nodes. In a cluster that never had one, it reads the store once and then does nothing.
 */
export class ImagesFramework implements Framework<ImagesCommands> {
  readonly commands: ImagesCommands;
  private readonly records: ImageRecords;
  private readonly copies: Copies;
  private readonly marks: Marks;
  private readonly views: ImageViews;
  private nodes: DesiredState["nodes"] | undefined;
  /** The next round. undefined: one is under way, or none is needed. */
  private next: { readonly timer: Timer; readonly atMs: number } | undefined;
  private inRound: { isAskedAgain: boolean } | undefined;
  private markAtMs: number;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: ImagesWorld,
    users: () => readonly ImageUsers[],
  ) {
    const records = (this.records = new ImageRecords(host));
    const copies = (this.copies = new Copies(host, world.orderBlobs, world.uploads.node));
    const marks = (this.marks = new Marks(host, records, users));
    this.views = new ImageViews({ host, records, copies, marks });
    this.markAtMs = host.clock.nowMs() + (world.markEveryMs ?? markEveryMs);
    this.commands = {
      images: () => this.list(),
      image: (name) => this.view(name),
      putImage: (image) => this.put(image, new Map()),
      buildImage: (name, recipe) => this.build(name, recipe),
      putPiece: (piece) => this.beginUpload().then(() => world.uploads.take(piece)),
      deleteImage: (name) => this.view(name).then(() => records.removeName(name)),
      imageProblems: () => this.views.problems(),
    };
    void this.round();
  }

  desired({ nodes }: DesiredState): SchedulerCall[] {
    if (nodes !== this.nodes && this.records.isUsed) this.roundIn(soonMs);
    this.nodes = nodes;
    return [];
  }

  node(): SchedulerCall[] {
    if (this.records.isUsed) this.roundIn(soonMs);
    return [];
  }

  task(task: TaskSpec): void {
    this.marks.task(task);
  }

  /** The available nodes that have all of an own image. undefined: it is none, or they are not known yet. */
  holdersOf(image: string): readonly string[] | undefined {
    const { blobs } = this.records.versions.get(image) ?? {};
    return blobs && this.copies.isSurveyed ? this.copies.holdersOf(blobs) : undefined;
  }

  /** One sentence why an own image cannot run on the node. undefined: nothing is known against it. */
  explain(image: string, node: string): string | undefined {
    const info = ownImage(image) && this.host.master?.infoOf(node);
    if (!info) return undefined;
    if (info.platform === undefined)
      return `its agent (${info.version}) cannot get images that a deploy has built`;
    const { platforms } = this.records.versions.get(image) ?? {};
    if (!platforms || runsOn(platforms, info.platform)) return undefined;
    return `it is ${info.platform}, but ${shortName(image)} is built for ${platforms.join(" and ")}`;
  }

  /** As `VolumesWorld.layerOf`. Throws ControlError. */
  async layerOf(image: string): Promise<string | undefined> {
    await this.read();
    return this.records.versions.get(image)?.blobs.find(({ layer }) => layer)?.digest;
  }

  private async list(): Promise<ImageView[]> {
    await this.read();
    const earlier = this.records.isUsed
      ? await this.marks.earlier().catch(tolerate(this.host, "listing earlier images"))
      : [];
    const all = [...this.records.versions.values()];
    all.sort((a, b) => (a.name === b.name ? b.atMs - a.atMs : a.name < b.name ? -1 : 1));
    return this.views.of(all, earlier ?? []);
  }

  private async view(name: string): Promise<ImageView> {
    await this.read();
    const version = this.records.named(name);
    const [view] = this.views.of(version ? [version] : []);
    if (view) return view;
    throw new ControlError("not-found", `there is no image '${name}': 'covey images' lists them`);
  }

  private async build(name: string, recipe: RecipeInput): Promise<ImageProgress> {
    const built = await buildOnNodes(this.host, this.world.orderBuild, recipe);
    if (typeof built === "string") return { missing: [], waitsFor: built };
    const configs = built.map(({ config }) => config);
    const onNodes = new Map(built.map(({ layer, blob }) => [layer, blob]));
    return this.put({ name, source: recipe.source, configs }, onNodes);
  }

  /** `onNodes`: the blobs of layers that nodes have built. */
  private async put(
    { name, source, configs: texts }: ImageInput,
    onNodes: ReadonlyMap<string, Blob>,
  ): Promise<ImageProgress> {
    const configs = readConfigs(texts);
    await this.beginUpload();
    if (!this.copies.isSurveyed && this.records.versions.size > 0)
      return { missing: [], waitsFor: "a new master is asking the nodes for their layers" };
    const layers = new Map<string, Blob>();
    const missing: LayerUpload[] = [];
    for (const layer of new Set(configs.flatMap((config) => config.layers))) {
      const found = onNodes.get(layer) ?? (await this.findLayer(name, layer));
      if (typeof found === "number") missing.push({ layer, offset: found, isWhole: false });
      else layers.set(layer, { digest: found.digest, bytes: found.bytes });
    }
    if (missing.length > 0) return { missing };
    const built = await assemble(configs, layers, (text) => this.world.uploads.keepText(text));
    const waitsFor = await this.copies.spread(built.blobs);
    if (waitsFor !== undefined) return { missing, waitsFor };
    const version = { ...built, name, atMs: Math.floor(this.host.clock.wallMs()) };
    const isNew = this.records.named(name)?.digest !== version.digest;
    if (isNew) preloadOnUsers(this.host, this.world.preload, version);
    await this.records.put(version, source);
    const text = `image ${shortName(referenceOf(version))} was stored`;
    if (isNew) this.host.note?.({ kind: "image", name, text });
    this.roundIn(0);
    return { missing, image: await this.view(name) };
  }

  /** A number is the offset of an upload. The named version comes first, so that the same build gets the same reference. */
  private async findLayer(name: string, layer: string): Promise<Blob | number> {
    const { records, copies, world } = this;
    const kept = [records.named(name), ...records.versions.values()]
      .flatMap((version) => version?.blobs.filter((blob) => blob.layer === layer) ?? [])
      .find((blob) => copies.isHeld(blob));
    return kept ?? world.uploads.find(layer);
  }

  private async beginUpload(): Promise<void> {
    await this.read();
    await this.records.noteUse();
    this.roundIn(roundEveryMs);
  }

  private async read(): Promise<void> {
    if (!this.records.isCurrent) await this.records.read();
  }

  private roundIn(delayMs: number): void {
    const atMs = this.host.clock.nowMs() + delayMs;
    if (this.inRound) this.inRound.isAskedAgain ||= delayMs <= soonMs;
    if (this.inRound || (this.next && this.next.atMs <= atMs)) return;
    this.next?.timer.cancel();
    this.next = { timer: this.host.after(delayMs, () => void this.round()), atMs };
  }

  private async round(): Promise<void> {
    this.next = undefined;
    const round = (this.inRound = { isAskedAgain: false as boolean });
    // While the store is unavailable, the nodes still get the blobs that are known.
    await this.readOrMark().catch(tolerate(this.host, "reading the images' records"));
    const { isUsed, isCurrent, hasUnread, versions } = this.records;
    const blobs = [...versions.values()].flatMap((version) => version.blobs);
    const distinct = new Map(blobs.map(({ digest, bytes }) => [digest, { digest, bytes }]));
    const maySweep = isCurrent && !hasUnread;
    const hasMore = isUsed && (await this.copies.round([...distinct.values()], maySweep));
    this.views.noteShortage();
    this.inRound = undefined;
    if (hasMore || round.isAskedAgain || !isCurrent) this.roundIn(soonMs);
    else if (this.records.isUsed) this.roundIn(roundEveryMs);
  }

  private readOrMark(): Promise<void> {
    const nowMs = this.host.clock.nowMs();
    if (nowMs < this.markAtMs) return this.read();
    this.markAtMs = nowMs + (this.world.markEveryMs ?? markEveryMs);
    this.copies.surveyAgain();
    return this.marks.removeUnused();
  }
}
