import { errorMessage } from "../../model/error-message";
import { type Blob, type BlobOrder, type BlobReport, bytesOf } from "../../model/image/blob";
import type { Member } from "../../model/mesh/member";
import { Semaphore } from "../../model/semaphore";
import { withinMs } from "../../ports/clock";
import type { BlobHolder } from "../../ports/images";
import { ClusterBlobs } from "./cluster-blobs";
import { type BlobsWorld, OwnBlobs } from "./own-blobs";
import { Uploads } from "./uploads";

const copiesAtOnce = 3;
/** An order is answered after this time, and its copies go on. */
const answerWithinMs = 2000;
const checkEveryMs = 24 * 3_600_000;
/** An agent that has just started has other work. */
const firstCheckMs = 600_000;

export interface KeeperWorld extends BlobsWorld {
  /** This node. */
  readonly self: string;
  members(): readonly Member[];
  holderOn(node: string): BlobHolder;
}

/** Keeps the blobs of the cluster's own images on this node, as the master orders. It has no timer. */
export class ImageKeeper {
  readonly own: OwnBlobs;
  readonly cluster: ClusterBlobs;
  readonly uploads: Uploads;
  /** The copies under way, with the bytes that each has got. */
  private readonly copies = new Map<string, { readonly done: Promise<void>; bytes: number }>();
  private readonly copying = new Semaphore(copiesAtOnce);
  /** Why the disk did not take a copy since the last answer. */
  private fault: string | undefined;
  private checkAtMs: number;

  constructor(private readonly world: KeeperWorld) {
    this.own = new OwnBlobs(world);
    this.cluster = new ClusterBlobs({ ...world, own: this.own });
    this.uploads = new Uploads(world.self, world, this.own);
    this.checkAtMs = world.clock.nowMs() + firstCheckMs;
  }

  async obey({ keep, spare }: BlobOrder): Promise<BlobReport> {
    const missing = (await this.look(keep)).missing;
    if (spare) await this.own.sweep(new Set(spare));
    await this.tidy();
    const lack = missing.length > 0 ? await this.own.lackOfRoom(this.leftOf(missing)) : undefined;
    const copies = lack === undefined ? missing.map((blob) => this.copy(blob)) : [];
    await withinMs(this.world.clock, answerWithinMs, Promise.all(copies));
    const after = await this.look(keep);
    const refusal = lack ?? this.fault;
    this.fault = undefined;
    return { held: after.held, leftBytes: this.leftOf(after.missing), refusal };
  }

  /** A blob of another size than ordered is damaged, so it counts as missing. */
  private async look(keep: readonly Blob[]): Promise<{ held: string[]; missing: Blob[] }> {
    const all = await this.own.want(keep.map(({ digest }) => digest));
    const sizes = new Map(all.map(({ digest, bytes }) => [digest, bytes]));
    const missing = keep.filter(({ digest, bytes }) => sizes.get(digest) !== bytes);
    for (const { digest } of missing) sizes.delete(digest);
    return { held: [...sizes.keys()], missing };
  }

  private leftOf(missing: readonly Blob[]): number {
    const done = missing.map(({ digest }) => ({
      digest,
      bytes: this.copies.get(digest)?.bytes ?? 0,
    }));
    return bytesOf(missing) - bytesOf(done);
  }

  private async tidy(): Promise<void> {
    await this.uploads.expire();
    const nowMs = this.world.clock.nowMs();
    if (nowMs < this.checkAtMs) return;
    this.checkAtMs = nowMs + checkEveryMs;
    void this.checkAll();
  }

  /** Never rejects. A blob that cannot be read does not keep the others from their check. */
  private async checkAll(): Promise<void> {
    const warn = (error: unknown): [] => {
      this.world.log.warn("cannot check a blob of an image", { error: errorMessage(error) });
      return [];
    };
    for (const { digest } of await this.own.want([]).catch(warn))
      await this.own.doubt(digest).catch(warn);
  }

  /** Never rejects. The next order repeats a copy that has failed. */
  private copy(blob: Blob): Promise<void> {
    const { digest } = blob;
    const known = this.copies.get(digest);
    if (known) return known.done;
    const done = this.copying.run(() => this.fetch(blob)).finally(() => this.copies.delete(digest));
    this.copies.set(digest, { done, bytes: 0 });
    return done;
  }

  private async fetch(blob: Blob): Promise<void> {
    const { digest } = blob;
    const source = { hasFailed: false };
    try {
      await this.own.write(blob, this.dataOf(digest, source));
    } catch (error) {
      const why = errorMessage(error);
      if (!source.hasFailed) this.fault = why;
      this.world.log.warn("cannot copy a blob of an image", { digest, error: why });
    }
  }

  private async *dataOf(
    digest: string,
    source: { hasFailed: boolean },
  ): AsyncGenerator<Uint8Array> {
    try {
      const found = await this.cluster.open(digest, 0);
      if (!found) throw new Error("no available node has it");
      for await (const part of found.data) {
        const copy = this.copies.get(digest);
        if (copy) copy.bytes += part.length;
        yield part;
      }
    } catch (error) {
      source.hasFailed = true;
      throw error;
    }
  }
}
