import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { digestOf } from "../../../test/fakes/memory-blobs";
import type { BlobShelf } from "../../ports/images";
import { openBlobShelf } from "./blob-shelf";

const digest = digestOf("one two");

let dataDir: string;
let root: string;
let shelf: BlobShelf;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "covey-blobs-"));
  root = join(dataDir, "images");
  shelf = openBlobShelf(root);
});
afterEach(() => rmSync(dataDir, { recursive: true }));

async function drafted() {
  const draft = await shelf.draft();
  for (const part of ["one ", "two"]) await draft.append(Buffer.from(part));
  return draft;
}

describe("a shelf of blobs", () => {
  it("answers without making its folder while it is empty", async () => {
    expect(await shelf.list()).toEqual([]);
    expect(await shelf.read(digest, 0, 10)).toBeUndefined();
    expect(await shelf.freeBytes()).toBeGreaterThan(0);
    await shelf.remove(digest);
    expect(readdirSync(dataDir)).toEqual([]);
  });

  it("shows a blob from when it is kept until it is removed, to its owner alone", async () => {
    const draft = await drafted();
    writeFileSync(join(root, "notes.txt"), "no blob");
    expect(await shelf.list()).toEqual([]);
    await draft.keep(digest);
    await draft.discard();
    const file = statSync(join(root, digest.replace("sha256:", "")));
    expect(await shelf.list()).toEqual([{ digest, bytes: 7, writtenMs: file.mtimeMs }]);
    expect([statSync(root).mode & 0o777, file.mode & 0o777]).toEqual([0o700, 0o600]);
    await shelf.remove(digest);
    expect(await shelf.list()).toEqual([]);
  });

  it.each([
    [0, 3, "one"],
    [4, 100, "two"],
    [7, 100, ""],
    [99, 100, ""],
  ])("reads from offset %d at most %d bytes", async (offset, length, text) => {
    await (await drafted()).keep(digest);
    expect(await shelf.read(digest, offset, length)).toEqual({ bytes: 7, data: Buffer.from(text) });
  });

  it("replaces a damaged blob", async () => {
    const damaged = await shelf.draft();
    await damaged.append(Buffer.from("on"));
    await damaged.keep(digest);
    await (await drafted()).keep(digest);
    expect(await shelf.list()).toMatchObject([{ digest, bytes: 7 }]);
  });

  it("leaves nothing of a discarded draft, or of an earlier process's", async () => {
    await (await drafted()).keep(digest);
    await drafted();
    shelf = openBlobShelf(root);
    await (await drafted()).discard();
    expect(readdirSync(join(root, "drafts"))).toEqual([]);
    expect(await shelf.list()).toMatchObject([{ digest }]);
  });

  it.each(["", "sha256:abc", "sha256:../other"])("refuses the digest '%s'", async (wrong) => {
    const rule = "a digest must be 'sha256:' and 64";
    await expect(shelf.read(wrong, 0, 1)).rejects.toThrow(rule);
    await expect(shelf.remove(wrong)).rejects.toThrow(rule);
    await expect((await drafted()).keep(wrong)).rejects.toThrow(rule);
  });
});
