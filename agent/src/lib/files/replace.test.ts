import fs from "node:fs";
import promises, { type FileHandle } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { moveIntoPlace, moveIntoPlaceSync, replaceFile, replaceFileSync } from "./replace";

let root: string;
let path: string;
/** Each sync, with what the file held at that moment. */
let syncs: string[];
/** The code with which the sync of this name fails. */
let failing: Record<string, string>;

beforeEach(async () => {
  root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "covey-files-")));
  path = join(root, "file");
  fs.writeFileSync(path, "old");
  [syncs, failing] = [[], {}];
  const { fsyncSync } = fs;
  const sync = (descriptor: number): void => {
    const name = relative(root, fs.readlinkSync(`/proc/self/fd/${descriptor}`)) || "folder";
    if (failing[name]) throw Object.assign(new Error(failing[name]), { code: failing[name] });
    syncs.push(`${name} while ${fs.readFileSync(path, "utf8")}`);
    fsyncSync(descriptor);
  };
  jest.spyOn(fs, "fsyncSync").mockImplementation(sync);
  const handle = await promises.open(path);
  await handle.close();
  jest.spyOn(Object.getPrototypeOf(handle) as FileHandle, "sync").mockImplementation(function (
    this: FileHandle,
  ) {
    return Promise.resolve(this.fd).then(sync);
  });
});
afterEach(() => {
  jest.restoreAllMocks();
  fs.rmSync(root, { recursive: true });
});

function drafted(): string {
  fs.writeFileSync(`${path}.new`, "new", { mode: 0o600 });
  return `${path}.new`;
}

describe.each<[string, () => unknown]>([
  ["replaceFile", () => replaceFile(path, ["n", "ew"])],
  ["replaceFileSync", () => replaceFileSync(path, "new")],
  ["moveIntoPlace", () => moveIntoPlace(drafted(), path)],
  ["moveIntoPlaceSync", () => moveIntoPlaceSync(drafted(), path)],
])("%s", (name, call) => {
  const write = () => Promise.resolve().then(call);

  it("syncs the draft before the rename, and the folder after it", async () => {
    await write();
    expect(syncs).toEqual(["file.new while old", "folder while new"]);
    expect([fs.readdirSync(root), fs.statSync(path).mode & 0o777]).toEqual([["file"], 0o600]);
  });

  it("keeps the old file if the draft does not reach the disk", async () => {
    failing = { "file.new": "ENOSPC" };
    await expect(write()).rejects.toThrow("ENOSPC");
    expect(fs.readFileSync(path, "utf8")).toBe("old");
    // A draft that the caller has made is the caller's to remove.
    expect(fs.existsSync(`${path}.new`)).toBe(name.startsWith("move"));
  });

  it("fails if the folder does not reach the disk, but not where folders cannot be synced", async () => {
    failing = { folder: "EIO" };
    await expect(write()).rejects.toThrow("EIO");
    failing = { folder: "EINVAL" };
    await expect(write()).resolves.toBeUndefined();
  });
});

it("keeps the old file if the check refuses the draft", async () => {
  const check = (draft: string) => Promise.reject(new Error(fs.readFileSync(draft, "utf8")));
  await expect(replaceFile(path, "wrong", { check })).rejects.toThrow("wrong");
  expect([fs.readdirSync(root), fs.readFileSync(path, "utf8")]).toEqual([["file"], "old"]);
});
