import type { ImageProgress } from "../../src/contract/image";
import type { ImagesCommands } from "../../src/frameworks/images/commands";
import { imagesFramework } from "../../src/frameworks/images/images";
import type { BlobOrder } from "../../src/model/image/blob";
import { ImageKeeper } from "../../src/node/images/image-keeper";
import type { Clock } from "../../src/ports/clock";
import { instantCodec } from "../fakes/memory-blobs";
import { sampleImage, samplePiece } from "../samples/images";
import type { MoreParts } from "./cluster-agent";
import { type Life, traceLog } from "./cluster-process";
import { type ClusterOptions, ClusterWorld } from "./cluster-world";
import { ImageRules } from "./image-rules";
import { slowTiming } from "./volume-cluster";

const answerWithinMs = 10_000;
/**
 * An hour takes seconds to simulate, so the keepers' monotonic clocks run this much faster, and the
 * master marks this much more often. Sweeps then meet uploads and late orders more often, too.
 */
const haste = 20;
/** The hour for which an order protects a blob, and after which the master marks. */
export const hourMs = 3_600_000 / haste;

/** A simulated cluster whose nodes keep images. */
export class ImageCluster {
  readonly world: ClusterWorld;
  readonly rules: ImageRules;
  /** The share of orders that arrive once more, up to two minutes later. */
  repeated = 0;
  /** What masters have sent. */
  readonly orders: { readonly node: string; readonly order: BlobOrder }[] = [];
  readonly preloads: { readonly node: string; readonly image: string }[] = [];
  /** The pieces that deploys have sent, as `WORD@OFFSET`. */
  readonly pieces: string[] = [];
  private readonly keepers = new Map<string, { keeper: ImageKeeper; life: Life }>();

  constructor(seed: number | string, nodes = 4, more: Partial<ClusterOptions> = {}) {
    const adjust: ClusterOptions["adjust"] = (options) => ({
      platform: "linux/amd64",
      ...(more.adjust?.(options) ?? options),
    });
    this.world = new ClusterWorld({ seed, nodes, timing: slowTiming, ...more, adjust });
    this.world.equip = (...process) => this.equip(...process);
    this.rules = new ImageRules(this.world);
  }

  get images(): ImagesCommands {
    return this.world.masterControl().commandsOf(imagesFramework);
  }

  async start(): Promise<this> {
    const { world } = this;
    await world.startAll();
    await this.until(
      "all nodes",
      () => world.masterControl().supplyOf("services").nodes.length === world.names.length,
    );
    await this.pass(3000);
    return this;
  }

  keeper(node: string): ImageKeeper {
    const found = this.keepers.get(node);
    if (!found?.life.lives) throw new Error(`the agent of ${node} does not run`);
    return found.keeper;
  }

  /** Does what a deploy does, for an image with a layer for each word. Resolves to the reference. */
  async upload(name: string, words: readonly string[], level?: number): Promise<string> {
    let progress: ImageProgress | undefined;
    for (let step = 0; step < 100; step++) {
      progress = await this.images.putImage(sampleImage(name, words));
      if (progress.image) return progress.image.reference;
      for (const { layer, offset } of progress.missing) {
        const word = words.find((one) => samplePiece(one, 0).layer === layer) ?? "";
        for (let at = { offset, isWhole: false }; !at.isWhole;) {
          this.pieces.push(`${word}@${at.offset}`);
          at = await this.images.putPiece(samplePiece(word, at.offset, level));
          await this.sleep(200);
        }
      }
      await this.sleep(500);
    }
    throw new Error(`the image is not stored: ${JSON.stringify(progress)}`);
  }

  /** As `upload`, and lets the time pass. */
  put(name: string, words: readonly string[], level?: number): Promise<string> {
    return this.settled(this.upload(name, words, level));
  }

  /** Reads a blob as a node's Docker does. */
  async read(node: string, digest: string): Promise<Buffer> {
    const blob = await this.keeper(node).cluster.open(digest, 0);
    if (!blob) throw new Error(`no available node has ${digest}`);
    const parts: Uint8Array[] = [];
    for await (const part of blob.data) parts.push(part);
    const data = Buffer.concat(parts);
    this.rules.read(node, digest, data);
    return data;
  }

  async pull(node: string, reference: string): Promise<void> {
    for (const digest of this.rules.blobsOf(reference)) await this.read(node, digest);
  }

  /** All calendars jump by more than a day, so nothing is fresh any more. */
  age(): void {
    for (const { time } of this.world.machines.values()) time.jump(30 * 3_600_000);
  }

  settled<T>(work: Promise<T>): Promise<T> {
    return this.world.settled(work, 180_000).finally(() => this.rules.check());
  }

  async pass(ms: number): Promise<void> {
    await this.world.advance(ms);
    this.rules.check();
  }

  /** Waits until `holds` neither throws nor returns false. */
  async until(what: string, holds: () => unknown, withinMs?: number): Promise<void> {
    await this.world.waitFor(what, holds, withinMs).finally(() => this.rules.check());
  }

  copied(withinMs?: number): Promise<void> {
    return this.until("three copies", () => this.rules.demandCopies(), withinMs);
  }

  /** Lets days pass until all that nobody needs is swept. */
  tidied(withinMs = 4 * hourMs): Promise<void> {
    const look = (): void => {
      // A late order may still make a fresh copy.
      if (this.world.clock.nowMs() >= ageAtMs) {
        this.age();
        ageAtMs += hourMs;
      }
      this.rules.demandTidiness();
    };
    let ageAtMs = this.world.clock.nowMs();
    return this.until("the sweep", look, withinMs);
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.world.clock.after(ms, resolve));
  }

  private equip(name: string, life: Life, clock: Clock): MoreParts {
    const { world } = this;
    const { call } = life.guard({ call: this.call.bind(this) });
    const random = world.random.fork(`images of ${name} at ${world.clock.nowMs()}`);
    const keeper = new ImageKeeper({
      self: name,
      clock: {
        nowMs: () => clock.nowMs() * haste,
        wallMs: () => clock.wallMs(),
        after: (delayMs, run) => clock.after(delayMs, run),
      },
      log: traceLog((...line) => world.invariants.line(name, ...line)),
      codec: instantCodec,
      shelf: this.rules.disk(name).open(clock),
      members: () => world.node(name)?.members() ?? [],
      holderOn: (node) => ({
        read: (digest, offset) => call(name, node, { ask: ({ own }) => own.read(digest, offset) }),
        doubt: (digest) => call(name, node, { ask: ({ own }) => own.doubt(digest) }),
      }),
    });
    this.keepers.set(name, { keeper, life });
    const orderBlobs = (node: string, order: BlobOrder) => {
      this.orders.push({ node, order });
      const ask = (there: ImageKeeper) => there.obey(order);
      // The repetition outlives its sender, and no node checks who the master is by then.
      if (random.chance(this.repeated))
        world.clock.after(random.between(0, 120_000), () => {
          this.call(name, node, { ask }).catch(() => undefined);
        });
      return node === name ? ask(keeper) : call(name, node, { ask });
    };
    const preload = (node: string, image: string) => {
      this.preloads.push({ node, image });
      return Promise.reject(new Error("nothing may depend on it"));
    };
    const orderBuild = () => Promise.reject(new Error("no node builds here"));
    const { uploads } = keeper;
    return { images: { uploads, orderBlobs, orderBuild, preload, markEveryMs: hourMs } };
  }

  /** The request or its answer may be lost. */
  private call<T>(
    from: string,
    to: string,
    { ask }: { ask: (keeper: ImageKeeper) => Promise<T> },
  ): Promise<T> {
    const { clock, roads } = this.world;
    const travel = (arrive: () => void) =>
      clock.after(20, () => {
        if (roads.reach(from, to) === "open") arrive();
      });
    return new Promise((resolve, reject) => {
      const deadline = clock.after(answerWithinMs, () => reject(new Error("no answer")));
      const answer = (result: T): void => {
        deadline.cancel();
        resolve(result);
      };
      travel(() => {
        const there = this.keepers.get(to);
        if (!there?.life.lives) reject(new Error("connection refused"));
        else
          there.life.run(
            () => void ask(there.keeper).then((result) => travel(() => answer(result)), reject),
          );
      });
    });
  }
}
