import { gzipSync } from "node:zlib";
import type { ImageInput } from "../../src/contract/image";
import type { LayerPiece } from "../../src/model/image/blob";
import { digestOf } from "../fakes/memory-blobs";
import { SeededRandom } from "../fakes/seeded-random";

const samplePieceBytes = 300;

/** Stands for a layer's tar file, of three pieces. The same word gives the same bytes. */
export function sampleLayer(word: string): Buffer {
  return Buffer.from(new SeededRandom(word).hex(400));
}

export function sampleConfig(words: readonly string[], architecture = "amd64"): string {
  const layers = words.map((word) => digestOf(sampleLayer(word)));
  return JSON.stringify({ os: "linux", architecture, rootfs: { diff_ids: layers } });
}

/** An image with one layer for each word. */
export function sampleImage(name: string, words: readonly string[]): ImageInput {
  return { name, source: words.join(), configs: [sampleConfig(words)] };
}

/** @param level laptops differ in how they compress */
export function samplePiece(word: string, offset: number, level = 6): LayerPiece {
  const tar = sampleLayer(word);
  const end = offset + samplePieceBytes;
  const data = gzipSync(tar.subarray(offset, end), { level });
  return { layer: digestOf(tar), offset, isLast: end >= tar.length, data };
}
