import { Readable } from "node:stream";
import type { ArchiveSource } from "../../model/volume/order";
import type { OpenClusterBlob } from "../../ports/images";

interface Options {
  readonly openBlob: OpenClusterBlob;
}

/** Brings the archives that fill new copies to this node. */
export class ArchiveSources {
  constructor(private readonly options: Options) {}

  async open(source: ArchiveSource): Promise<Readable> {
    const blob = await this.options.openBlob(source.digest, 0);
    if (blob) return Readable.from(blob.data, { objectMode: false });
    throw new Error(
      "no available node has the files of its 'fillFrom': bring the voters back, or use 'covey volumes import'",
    );
  }
}
