import { once } from "node:events";
import { PassThrough, Readable } from "node:stream";
import { importLimits, type ImportPiece } from "../../model/volume/import";
import type { ArchiveSource } from "../../model/volume/order";
import type { OpenClusterBlob } from "../../ports/images";
import { succeeds } from "./program";

/** A piece waits this long for the disk. Then its client must send it again. */
const patienceMs = 2000;

interface Options {
  readonly openBlob: OpenClusterBlob;
  /** A stream to `OfferedFiles.send` on that node. */
  dial(node: string, key: string): Readable;
}

/** Brings the archives that fill new copies to this node. */
export class ArchiveSources {
  private readonly uploads = new Map<string, { readonly stream: PassThrough; bytes: number }>();

  constructor(private readonly options: Options) {}

  async open(source: ArchiveSource): Promise<Readable> {
    if (source.kind === "node") return this.options.dial(source.node, source.key);
    if (source.kind === "upload") {
      const stream = new PassThrough({ highWaterMark: 2 * importLimits.pieceBytes });
      this.uploads.set(source.key, { stream, bytes: 0 });
      return stream.on("close", () => this.uploads.delete(source.key));
    }
    const blob = await this.options.openBlob(source.digest, 0);
    if (blob) return Readable.from(blob.data, { objectMode: false });
    throw new Error(
      "no available node has the files of its 'fillFrom': bring the voters back, or use 'covey volumes import'",
    );
  }

  /** As `ImportCalls.send`. A piece may arrive twice. */
  async take({ key, offset, data }: ImportPiece): Promise<boolean> {
    const upload = this.uploads.get(key);
    if (!upload) return false;
    const { stream } = upload;
    if (offset > upload.bytes) {
      stream.destroy(
        new Error("it has lost a part of the data, as when its agent restarts: try again"),
      );
      return false;
    }
    if (offset + data.length <= upload.bytes) return true;
    const signal = AbortSignal.timeout(patienceMs);
    if (stream.writableNeedDrain && !(await succeeds(once(stream, "drain", { signal }))))
      return false;
    const news = data.subarray(upload.bytes - offset);
    upload.bytes += news.length;
    stream.write(news);
    return true;
  }
}
