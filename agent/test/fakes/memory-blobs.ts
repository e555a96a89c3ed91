import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { systemCodec } from "../../src/adapters/system/codec";
import type { Clock } from "../../src/ports/clock";
import type { BlobDraft, BlobShelf, Codec } from "../../src/ports/images";

/** Small, so that small blobs travel in several parts. */
const partBytes = 256;
const diskMs = 2;

export function digestOf(data: Uint8Array | string): string {
  return `sha256:${createHash("sha256").update(data).digest("hex")}`;
}

/** Uses no thread, because simulated time does not wait for one. */
export const instantCodec: Codec = {
  sha256: () => systemCodec.sha256(),
  gunzip: (data, maxOutputLength) =>
    Promise.resolve().then(() => gunzipSync(data, { maxOutputLength })),
};

/** The blobs on a simulated machine's disk. */
export class MemoryBlobs {
  readonly files = new Map<string, { readonly data: Buffer; readonly writtenMs: number }>();
  /** The blobs that a fault has damaged or taken, until they are written again. */
  readonly harmed = new Set<string>();
  /** Reading these fails. */
  readonly unreadable = new Set<string>();
  /** The drafts of the present process. */
  drafts = new Set<BlobDraft>();
  isFull = false;
  /** Called after the agent has kept or removed a blob. */
  afterChange: (change: "kept" | "removed", digest: string, data: Buffer) => void = () => undefined;

  /** @param refusesWrites the disk fails although it reports room */
  constructor(private readonly refusesWrites: () => boolean = () => false) {}

  isWhole(digest: string): boolean {
    return this.files.has(digest) && !this.harmed.has(digest);
  }

  rot(digest: string, how: "flipped" | "cut" = "flipped"): void {
    const file = this.files.get(digest);
    if (!file || this.harmed.has(digest)) return;
    const data = Buffer.from(how === "cut" ? file.data.subarray(0, -1) : file.data);
    data.writeUInt8(data.readUInt8(0) ^ 1);
    this.files.set(digest, { ...file, data });
    this.harmed.add(digest);
  }

  wipe(): void {
    for (const digest of this.files.keys()) this.harmed.add(digest);
    this.files.clear();
  }

  /** The shelf of a new process. Work that is under way ends with that process's clock. */
  open(clock: Clock): BlobShelf {
    const slowly = async <T>(work: () => T): Promise<T> => {
      await new Promise<void>((resolve) => void clock.after(diskMs, resolve));
      return work();
    };
    this.drafts = new Set();
    return {
      list: () =>
        slowly(() =>
          [...this.files].map(([digest, { data, writtenMs }]) => ({
            digest,
            bytes: data.length,
            writtenMs,
          })),
        ),
      read: (digest, offset, length) =>
        slowly(() => {
          if (this.unreadable.has(digest)) throw new Error("input/output error");
          const { data } = this.files.get(digest) ?? {};
          const end = offset + Math.min(length, partBytes);
          return data && { bytes: data.length, data: data.subarray(offset, end) };
        }),
      draft: () => slowly(() => this.draft(clock, slowly)),
      remove: (digest) =>
        slowly(() => {
          const file = this.files.get(digest);
          this.files.delete(digest);
          if (file) this.afterChange("removed", digest, file.data);
        }),
      freeBytes: () => slowly(() => (this.isFull ? 0 : 2 ** 40)),
    };
  }

  private draft(clock: Clock, slowly: (work: () => void) => Promise<void>): BlobDraft {
    const { drafts } = this;
    const parts: Uint8Array[] = [];
    const draft: BlobDraft = {
      append: (data) =>
        slowly(() => {
          if (this.isFull || this.refusesWrites()) throw new Error("no space left on device");
          parts.push(data);
        }),
      keep: (digest) =>
        slowly(() => {
          if (!drafts.delete(draft)) throw new Error("no such file");
          const data = Buffer.concat(parts);
          this.files.set(digest, { data, writtenMs: clock.wallMs() });
          this.harmed.delete(digest);
          this.afterChange("kept", digest, data);
        }),
      discard: () => slowly(() => void drafts.delete(draft)),
    };
    drafts.add(draft);
    return draft;
  }
}
