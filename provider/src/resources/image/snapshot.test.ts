import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { deadlineIn } from "../waiting";
import type { ImageModel } from "./schema";
import { type Snapshot, takeSnapshot } from "./snapshot";
import { sourceHash } from "./source-hash";

let scratch: string;
const at = (path: string): string => join(scratch, "app", path);

/** Plans now, and returns the apply. */
async function plan(): Promise<(signal?: AbortSignal) => Promise<Snapshot>> {
  const none = { dockerfile: null, target: null, args: null, platforms: null, revision: null };
  const source = { name: "app", folder: at("."), ...none };
  const image = { ...source, source_hash: await sourceHash(source) } as ImageModel;
  return (signal = new AbortController().signal) =>
    takeSnapshot({ image, deadline: deadlineIn(60_000, signal) }, scratch);
}

beforeEach(() => {
  scratch = fs.mkdtempSync(join(tmpdir(), "covey-snapshot-"));
  fs.mkdirSync(at("src"), { recursive: true });
  const files = {
    Dockerfile: "FROM scratch",
    ".dockerignore": "notes",
    notes: "",
    "src/v": "1.0.1",
  };
  for (const [path, text] of Object.entries(files)) fs.writeFileSync(at(path), text);
});

afterEach(() => fs.rmSync(scratch, { recursive: true }));

it.each<[string, () => void]>([
  ["a content", () => fs.writeFileSync(at("src/v"), "1.0.2")],
  ["the Dockerfile", () => fs.writeFileSync(at("Dockerfile"), "FROM other")],
  ["the ignore file", () => fs.rmSync(at(".dockerignore"))],
])("%s that changes after the plan is not built", async (_what, change) => {
  const apply = await plan();
  change();
  await expect(apply()).rejects.toThrow("have changed since the plan");
});

it("has the hashed bytes and their times, whatever happens to the folder afterwards", async () => {
  const large = randomBytes(2.5 * 1024 * 1024);
  fs.writeFileSync(at("large"), large);
  fs.utimesSync(at("large"), 7, 7);
  const { folder } = await (await plan())();
  fs.writeFileSync(at("large"), "other");
  expect(fs.readdirSync(folder).sort()).toEqual([".dockerignore", "Dockerfile", "large", "src"]);
  expect(fs.readFileSync(join(folder, ".dockerignore"), "utf8")).toBe("notes");
  expect(fs.readFileSync(join(folder, "large")).equals(large)).toBe(true);
  expect(fs.statSync(join(folder, "large")).mtimeMs).toBe(7000);
});

it("has a new name each time, so that BuildKit reuses no file by its size and date", async () => {
  const apply = await plan();
  expect(basename((await apply()).folder)).not.toBe(basename((await apply()).folder));
});

it("has the folder's modes, because a program may need a private key or a writable folder", async () => {
  const modes = { Dockerfile: 0o664, "src/v": 0o600, src: 0o777 };
  for (const [path, mode] of Object.entries(modes)) fs.chmodSync(at(path), mode);
  const { folder } = await (await plan())();
  const got = Object.keys(modes).map((path) => fs.statSync(join(folder, path)).mode & 0o777);
  expect(got).toEqual(Object.values(modes));
});

it("ends at an interrupt", async () => {
  await expect((await plan())(AbortSignal.abort())).rejects.toThrow("Interrupted");
});
