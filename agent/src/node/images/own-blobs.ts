import { type Blob, type BlobPart, imageLimits, sizeText } from "../../model/image/blob";
import { Semaphore } from "../../model/semaphore";
import type { Clock } from "../../ports/clock";
import type { BlobHolder, BlobShelf, Codec, ShelvedBlob } from "../../ports/images";
import type { Log } from "../../ports/log";

const partBytes = 1024 * 1024;
/**
 * A blob stays this long after the last order that named it. So the late order of an earlier master
 * cannot remove what the present one has counted on.
 */
const wantedForMs = 3_600_000;

export interface BlobsWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly shelf: BlobShelf;
  readonly codec: Codec;
}

/** The blobs on this node: reads them, checks them and removes them. */
export class OwnBlobs implements BlobHolder {
  /** Monotonic, by digest. */
  private readonly wantedMs = new Map<string, number>();
  private readonly startedMs: number;
  private readonly checks = new Map<string, Promise<void>>();
  /** A list must not show a blob that a sweep is about to remove. */
  private readonly turn = new Semaphore(1);

  constructor(private readonly world: BlobsWorld) {
    this.startedMs = world.clock.nowMs();
  }

  read(digest: string, offset: number): Promise<BlobPart | undefined> {
    return this.world.shelf.read(digest, offset, partBytes);
  }

  /** Protects these blobs from sweeps, and lists all. */
  want(digests: readonly string[]): Promise<ShelvedBlob[]> {
    const { clock, shelf } = this.world;
    for (const digest of digests) this.wantedMs.set(digest, clock.nowMs());
    return this.turn.run(() => shelf.list());
  }

  /** Removes the blobs that are neither spared, nor new, nor wanted lately. */
  sweep(spared: ReadonlySet<string>): Promise<void> {
    const { clock, shelf, log } = this.world;
    return this.turn.run(async () => {
      for (const { digest, bytes, writtenMs } of await shelf.list()) {
        const unwantedMs = clock.nowMs() - (this.wantedMs.get(digest) ?? this.startedMs);
        const isFresh = clock.wallMs() - writtenMs < imageLimits.freshMs;
        if (spared.has(digest) || isFresh || unwantedMs < wantedForMs) continue;
        await shelf.remove(digest);
        this.wantedMs.delete(digest);
        log.info("removed a blob that no image needs here", { digest, bytes });
      }
    });
  }

  doubt(digest: string): Promise<void> {
    const check =
      this.checks.get(digest) ?? this.check(digest).finally(() => this.checks.delete(digest));
    this.checks.set(digest, check);
    return check;
  }

  /** Why the disk cannot take so many bytes. undefined: it can. */
  async lackOfRoom(bytes: number): Promise<string | undefined> {
    const free = await this.world.shelf.freeBytes();
    if (free - bytes >= imageLimits.spareBytes) return undefined;
    return `its disk has ${sizeText(free)} free, but ${sizeText(bytes)} must fit and ${sizeText(imageLimits.spareBytes)} stay free`;
  }

  /** With `wanted`, it keeps the data only if that has this digest. */
  async write(
    wanted: Blob | undefined,
    data: AsyncIterable<Uint8Array> | Uint8Array[],
  ): Promise<Blob> {
    const { shelf, codec } = this.world;
    const hash = codec.sha256();
    const draft = await shelf.draft();
    try {
      let bytes = 0;
      for await (const part of data) {
        hash.update(part);
        bytes += part.length;
        await draft.append(part);
      }
      const digest = hash.digest();
      if (wanted && digest !== wanted.digest)
        throw new Error(`the data of ${wanted.digest} has another digest`);
      await draft.keep(digest);
      return { digest, bytes };
    } finally {
      await draft.discard();
    }
  }

  /** A blob that cannot be read stays: the fault may be the machine's, and pass. */
  private async check(digest: string): Promise<void> {
    const { shelf, codec, log } = this.world;
    const hash = codec.sha256();
    let part = await this.read(digest, 0);
    if (!part) return;
    for (let offset = 0; part && part.data.length > 0; part = await this.read(digest, offset)) {
      hash.update(part.data);
      offset += part.data.length;
    }
    if (!part || hash.digest() === digest) return;
    log.error("a blob of an image is damaged: removing it, so that it is copied again", { digest });
    await shelf.remove(digest);
  }
}
