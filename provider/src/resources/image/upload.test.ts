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
])("a %s layer arrives whole from offset %d, when answer %d is lost", async (form, had, lost) => {
  const image = await saved(form === "gzip" ? gzipSync(tar) : tar);
  expect(image).toMatchObject({ config, platform: "linux/amd64" });
  expect((await arrived(image, had, lost)).equals(tar)).toBe(true);
});

it("a layer in zstd is refused by name", async () => {
  const image = await saved(Buffer.from("28b52ffd00", "hex"));
  await expect(arrived(image, 0, 0)).rejects.toThrow(/compressed by zstd/);
});
