/** Reads the output of `docker save`, whose form depends on Docker's version and image store. */
import { createReadStream, createWriteStream } from "node:fs";
import { mkdtemp, open, readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { pipeline as chain, type Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { Decompress } from "fzstd";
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
  for await (const chunk of unpack?.(stored) ?? (stored as AsyncIterable<Buffer>)) {
    if (skipped < chunk.length) yield chunk.subarray(skipped);
    skipped = Math.max(0, skipped - chunk.length);
  }
}

/** By a file's first bytes. A file in zstd may begin with a skippable frame (RFC 8878, 3.1.2). */
const unpackers: readonly (readonly [RegExp, (stored: Readable) => AsyncIterable<Buffer>])[] = [
  [/^1f8b/, (stored) => chain(stored, createGunzip({ chunkSize: 256 * 1024 }), () => undefined)],
  [/^(?:28b52ffd|5.2a4d18)/, unzstd],
];

/** Four bytes of zstd can stand for 128 KiB, so one step yields at most 64 MiB. */
const zstdStepBytes = 2048;

/** Node.js has zstd only from 22.15 on. */
async function* unzstd(stored: Readable): AsyncGenerator<Buffer> {
  const ready: Buffer[] = [];
  const unpacker = new Decompress((bytes) => ready.push(Buffer.from(bytes)));
  for await (const chunk of stored as AsyncIterable<Buffer>)
    for (let start = 0; start < chunk.length; start += zstdStepBytes) {
      unpacker.push(chunk.subarray(start, start + zstdStepBytes));
      yield* ready.splice(0);
    }
  unpacker.push(new Uint8Array(0), true);
  yield* ready;
}

async function magicOf(file: string): Promise<string> {
  const handle = await open(file);
  try {
    return (await handle.read(Buffer.alloc(4), 0, 4, 0)).buffer.toString("hex");
  } finally {
    await handle.close();
  }
}
