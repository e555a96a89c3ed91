import { realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { Writable } from "node:stream";
import { finished } from "node:stream/promises";
import { folderSource } from "../../lib/archive/folder";
import type { Source } from "../../lib/archive/format";
import {
  compressed,
  guarded,
  isWithin,
  type MountingContainer,
} from "../../lib/archive/import-source";
import type { ImportSource } from "../../model/volume/import";

/** Enough for the other node to make a large image file. */
const offerMs = 3_600_000;

interface Options {
  /** The folder of the node's volumes. */
  readonly root: string;
  readonly folderOf: (dockerVolume: string) => Promise<string>;
  readonly containers: () => Promise<readonly MountingContainer[]>;
}

/** Sends files of this node to an import. Only the master says which, so no other node can read any. */
export class OfferedFiles {
  private readonly offers = new Map<string, Source>();

  constructor(private readonly options: Options) {}

  async offer(key: string, wanted: ImportSource): Promise<void> {
    const { root, folderOf, containers } = this.options;
    const path = "path" in wanted ? wanted.path : await folderOf(wanted.dockerVolume);
    const [source, real] = [await folderSource(path), await realpath(path)];
    if (isWithin(join(await realpath(dirname(root)), basename(root)), real))
      throw new Error(`${path} holds the node's own volumes: name a folder below it`);
    const name = "path" in wanted ? source.title : wanted.dockerVolume;
    this.offers.set(key, guarded(source, [name, real], containers));
    setTimeout(() => this.offers.delete(key), offerMs).unref();
  }

  /** Leaves the stream open after a failure, so that it can still carry the error. */
  async send(key: string, peer: Writable): Promise<void> {
    const source = this.offers.get(key);
    this.offers.delete(key);
    if (!source) throw new Error("the source's node does not offer the files any more: try again");
    const archive = compressed(source);
    archive.pipe(peer).on("close", () => archive.destroy());
    await finished(archive);
  }
}
