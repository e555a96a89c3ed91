/** Reads the output of `docker save`, whose form depends on Docker's version and image store. */
import { createReadStream, createWriteStream } from "node:fs";
import { mkdtemp, open, readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { pipeline as chain, type Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip, createZstdDecompress } from "node:zlib";
import { extract } from "tar-stream";

export interface SavedImage {
  /** Exactly as Docker has it, because its digest is the image's id. */
  readonly config: string;
  readonly platform: string;
  /** The file of each layer, by the digest of its tar file. */
  readonly layers: ReadonlyMap<string, string>;
}

interface Manifest {
  readonly Config: string;
  readonly Layers: readonly string[];
}

interface Config {
  readonly os: string;
  readonly architecture: string;
  readonly rootfs: { readonly diff_ids?: readonly string[] | null };
}

/** Unpacks the archive into a new folder below `scratch`, because its table of contents comes last. */
export async function readSaved(archive: Readable, scratch: string): Promise<SavedImage> {
  const folder = await mkdtemp(join(scratch, "saved-"));
  const files = new Map<string, string>();
  const links = new Map<string, string>();
  const entries = extract();
  archive.on("error", (error) => entries.destroy(error)).pipe(entries);
  for await (const entry of entries) {
    const { name, type, linkname } = entry.header;
    // A layer that an image has twice is a link the second time.
    if (type === "symlink") links.set(name, posix.join(posix.dirname(name), linkname));
    const file = join(folder, String(files.size));
    files.set(name, file);
    await pipeline(
      entry as AsyncIterable<Buffer>,
      createWriteStream(file, { highWaterMark: 4 * 1024 * 1024 }),
    );
  }
  const fileOf = (name: string): string => {
    const file = files.get(links.get(name) ?? name);
    if (file === undefined) throw new Error(`the output of 'docker save' lacks ${name}`);
    return file;
  };
  const [manifest] = JSON.parse(await readFile(fileOf("manifest.json"), "utf8")) as [Manifest];
  const config = await readFile(fileOf(manifest.Config), "utf8");
  const { os, architecture, rootfs } = JSON.parse(config) as Config;
  const layers = (rootfs.diff_ids ?? []).map(
    (layer, index) => [layer, fileOf(manifest.Layers[index] ?? layer)] as const,
  );
  return { config, platform: `${os}/${architecture}`, layers: new Map(layers) };
}

/** A layer's tar file from this offset on. Containerd's store keeps layers compressed. */
export async function* tarOf(file: string, offset: number): AsyncGenerator<Buffer> {
  const magic = await magicOf(file);
  const unpack = unpackers.find(([pattern]) => pattern.test(magic))?.[1];
  const stored = createReadStream(file, { start: unpack ? 0 : offset, highWaterMark: 256 * 1024 });
  let skipped = unpack ? offset : 0;
  const tar = unpack ? chain(stored, unpack({ chunkSize: 256 * 1024 }), () => undefined) : stored;
  for await (const chunk of tar as AsyncIterable<Buffer>) {
    if (skipped < chunk.length) yield chunk.subarray(skipped);
    skipped = Math.max(0, skipped - chunk.length);
  }
}

/** By a file's first bytes. A file in zstd may begin with a skippable frame (RFC 8878, 3.1.2). */
const unpackers = [
  [/^1f8b/, createGunzip],
  [/^(?:28b52ffd|5.2a4d18)/, createZstdDecompress],
] as const;

async function magicOf(file: string): Promise<string> {
  const handle = await open(file);
  try {
    return (await handle.read(Buffer.alloc(4), 0, 4, 0)).buffer.toString("hex");
  } finally {
    await handle.close();
  }
}
