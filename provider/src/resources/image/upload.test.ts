import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { gunzipSync, gzipSync } from "node:zlib";
import { imageLimits, type ImageView } from "@covey/agent/contract";
import { pack } from "tar-stream";
import { UnreachableError } from "../../client";
import { deadlineIn } from "../waiting";
import { readSaved, type SavedImage } from "./saved-image";
import { Upload } from "./upload";

const scratch = mkdtempSync(join(tmpdir(), "covey-upload-"));
const tar = Buffer.concat([randomBytes(700_000), Buffer.alloc(12_000_000)]);
const config = JSON.stringify({
  os: "linux",
  architecture: "amd64",
  rootfs: { diff_ids: ["a", "b"] },
});

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** One frame of raw and run-length blocks, with a window of 128 KiB (RFC 8878, 3.1.1). */
function zstd(plain: Buffer): Buffer {
  const parts: Buffer[] = [Buffer.from("28b52ffd0038", "hex")];
  for (let start = 0; start < plain.length; start += 131_072) {
    const block = plain.subarray(start, start + 131_072);
    const isRun = block.equals(Buffer.alloc(block.length));
    const header = Buffer.alloc(3);
    header.writeUIntLE(
      block.length * 8 + Number(isRun) * 2 + Number(start + block.length === plain.length),
      0,
      3,
    );
    parts.push(header, isRun ? Buffer.alloc(1) : block);
  }
  return Buffer.concat(parts);
}

const skippable = Buffer.from("502a4d180200000061ff", "hex");
const forms = {
  plain: (plain: Buffer) => plain,
  gzip: gzipSync,
  zstd,
  "zstd:chunked": (plain: Buffer) =>
    Buffer.concat([
      skippable,
      zstd(plain.subarray(0, 400_000)),
      zstd(plain.subarray(400_000)),
      skippable,
    ]),
};

/** As Docker before 25 saves an image that has one layer twice. */
function saved(layer: Buffer): Promise<SavedImage> {
  const archive = pack();
  archive.entry({ name: "2/layer.tar", type: "symlink", linkname: "../1/layer.tar" });
  archive.entry({ name: "1/layer.tar" }, layer);
  archive.entry({ name: "id.json" }, config);
  const manifest = [{ Config: "id.json", Layers: ["1/layer.tar", "2/layer.tar"] }];
  archive.entry({ name: "manifest.json" }, JSON.stringify(manifest));
  archive.finalize();
  return readSaved(Readable.from(archive), scratch);
}

/** Uploads layer `b` to a cluster that has its first bytes, and loses the answer to one piece. */
async function arrived({ layers }: SavedImage, had: number, lostAnswer: number): Promise<Buffer> {
  let [held, isWhole, count] = [tar.subarray(0, had), false, 0];
  const upload = new Upload({
    layers,
    tell: () => undefined,
    deadline: deadlineIn(30_000, new AbortController().signal),
    client: {
      putImage: () =>
        Promise.resolve(
          isWhole
            ? { missing: [], image: { bytes: 1 } as ImageView }
            : { missing: [{ layer: "b", offset: held.length, isWhole }] },
        ),
      putPiece: (layer, { offset, last }, data) => {
        if (offset !== held.length) return Promise.reject(new Error("another offset"));
        held = Buffer.concat([held, gunzipSync(data, { maxOutputLength: imageLimits.pieceBytes })]);
        isWhole = last;
        if (++count === lostAnswer) return Promise.reject(new UnreachableError([]));
        return Promise.resolve({ layer, offset: held.length, isWhole });
      },
    },
  });
  await upload.run({ name: "app", source: "", configs: [config] });
  return held;
}

it.each([
  ["plain", 0, 2],
  ["plain", 300_001, 1],
  ["gzip", 0, 3],
  ["gzip", 300_001, 0],
  ["gzip", tar.length, 0],
  ["zstd", 0, 2],
  ["zstd", 300_001, 0],
  ["zstd:chunked", 300_001, 0],
] as const)(
  "a %s layer arrives whole from offset %d, when answer %d is lost",
  async (form, had, lost) => {
    const image = await saved(forms[form](tar));
    expect(image).toMatchObject({ config, platform: "linux/amd64" });
    expect((await arrived(image, had, lost)).equals(tar)).toBe(true);
  },
);

it("a layer in zstd that is cut short fails", async () => {
  const image = await saved(zstd(tar).subarray(0, 500_000));
  await expect(arrived(image, 0, 0)).rejects.toThrow("unexpected end of file");
});
