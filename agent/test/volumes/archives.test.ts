/** Packs real files and unpacks them, as `fillFrom` and an import do. */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { ArchiveSources } from "../../src/adapters/volumes/archive-sources";
import { unpack } from "../../src/adapters/volumes/unpack";
import { folderSource } from "../../src/lib/archive/folder";
import { pack, type Source, type TimedEntry } from "../../src/lib/archive/format";
import { compressed, guarded } from "../../src/lib/archive/import-source";
import { tarItems } from "../../src/lib/archive/tar";
import { SeededRandom } from "../fakes/seeded-random";
import { AwkwardFiles, described } from "./awkward-files";

const self = `${process.getuid?.() ?? 0}:${process.getgid?.() ?? 0}`;
let [root, from, to] = ["", "", ""];

beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "covey-archives-"));
  [from, to] = [join(root, "from"), join(root, "to")];
  for (const folder of [from, to]) fs.mkdirSync(folder, 0o755);
  fs.writeFileSync(join(from, "note"), "first words", { mode: 0o600 });
});
afterEach(() => fs.rmSync(root, { recursive: true }));

const target = () => ({ folder: to, sizeMiB: 64, isImage: false });
const copy = (source: Source, more = {}) => unpack(compressed(source), { ...target(), ...more });
const times = (cwd: string) =>
  execFileSync("find", [".", "-printf", "%p %Ts\\0"], { cwd, encoding: "latin1" })
    .split("\0")
    .sort();

describe.each([1, 2, 3])("awkward files of seed %d", (seed) => {
  beforeEach(() => {
    new AwkwardFiles(from, new SeededRandom(seed)).change(60);
    for (let one = 0; one < 40; one++) fs.writeFileSync(join(from, `small-${one}`), `${one}`);
    fs.symlinkSync("t".repeat(300), join(from, "n".repeat(200)));
    fs.utimesSync(join(from, "note"), 1e9, 1e9);
    fs.utimesSync(from, 2e8, 2e8);
    fs.chmodSync(from, 0o2750);
  });

  it.each(["a folder", "pax", "gnu"])("arrive from %s", async (format) => {
    const folder = await folderSource(from);
    const words = ["-c", "--sort=name", `--format=${format}`, "from"];
    const items = () =>
      tarItems(Readable.from([execFileSync("tar", words, { cwd: root, maxBuffer: Infinity })]));
    await copy(format === "a folder" ? folder : { ...folder, items });
    expect([described(to), times(to)]).toEqual([described(from), times(from)]);
  });
});

it("puts one file under the name that was given, and keeps its holes", async () => {
  fs.truncateSync(join(from, "note"), 20e6);
  fs.symlinkSync(join(from, "note"), join(root, "café"));
  await copy(await folderSource(join(root, "café")), { sizeMiB: 1 });
  expect(fs.lstatSync(join(to, "café")).size).toBe(20e6);
});

it.each([["note"], ["new", "./note"], ["new", "."], ["./"], ["sub/new"]].map((one) => [one]))(
  "takes files for tasks that mount %j",
  async (subpaths) => {
    fs.mkdirSync(join(from, "sub"));
    await copy(await folderSource(from), { subpaths });
    expect(described(to)).toEqual(described(from));
  },
);

it.each([".", "note"])("refuses the source %s if no task would see its files", async (path) => {
  const subpaths = ["app.ini", "from/note"];
  await expect(copy(await folderSource(join(from, path)), { subpaths })).rejects.toThrow(
    "has no 'app.ini' or 'from'",
  );
});

it("takes only a source with the file that the volume's program needs", async () => {
  const layout = { file: "sub/mark", advice: "load a dump" };
  fs.mkdirSync(join(from, "sub"));
  fs.writeFileSync(join(from, "sub/mark"), "");
  await expect(copy(await folderSource(join(from, "sub")), { layout })).rejects.toThrow(
    "its program needs 'sub/mark', which the source lacks: load a dump",
  );
  fs.rmSync(join(to, "mark"));
  await copy(await folderSource(from), { layout });
});

it("opens the files of a Mac to all users", async () => {
  await copy({ ...(await folderSource(from)), ignoresOwners: true });
  expect(described(to)).toEqual(
    expect.arrayContaining([`. d 777 ${self} `, `./note f 666 ${self} `]),
  );
});

it("gives all files to the volume's owner, and keeps their modes", async () => {
  const owner = self === "0:0" ? "7:8" : self;
  await copy({ ...(await folderSource(from)), ignoresOwners: true }, { owner });
  expect(described(to)).toContain(`./note f 600 ${owner} `);
});

it.each<[string, (note: string) => void]>([
  ["rewritten", (note) => fs.writeFileSync(note, "other words")],
  ["removed", (note) => fs.rmSync(note)],
  ["added", (note) => fs.writeFileSync(`${note}2`, "")],
])("does not finish an archive if a file is %s meanwhile", async (_, change) => {
  const folder = await folderSource(from);
  let readings = 0;
  const items = () => {
    if (++readings === 2) change(join(from, "note"));
    return folder.items();
  };
  await expect(buffer(pack({ ...folder, items }))).rejects.toThrow("has changed while it was read");
});

it.each<[string, (archive: string) => string]>([
  ['checksum of "./note"', (archive) => archive.replace("first", "fir5t")],
  ["cut off", (archive) => archive.slice(0, -5)],
])("finds damage: %s", async (message, damage) => {
  const archive = damage((await buffer(pack(await folderSource(from)))).toString());
  await expect(unpack(Readable.from([gzipSync(archive)]), target())).rejects.toThrow(message);
});

it.each<Partial<TimedEntry>>([
  { path: "./../from/new" },
  { path: "./..\u012ffrom\u012fnew" },
  { path: "./link/new" },
  { path: "./link" },
  { firstName: "./link/note" },
  { firstName: "./../from/note" },
  { kind: "block device" },
])("refuses the entry %j, and touches nothing outside", async (wrong) => {
  const before = described(from);
  const plain = { path: "./new", kind: "folder", owner: self, mode: "777", time: 0 };
  const entries = [
    { ...plain, path: "./link", kind: "symbolic link", target: from },
    { ...plain, ...wrong },
  ];
  const items = () => Readable.from(entries.map((entry) => ({ entry })));
  await expect(copy({ title: "", ignoresOwners: false, items })).rejects.toThrow(
    /damaged|EEXIST|device/,
  );
  expect(described(from)).toEqual(before);
});

it("names only the containers that can write to the source", async () => {
  const containers = [
    { Name: "/reader", Mounts: [{ Source: from, RW: false }] },
    { Name: "/neighbour", Mounts: [{ Source: `${from}2`, RW: true }] },
    { Name: "/db", Mounts: [{ Source: `/host_mnt${from}/pg`, RW: true }] },
  ];
  const source = guarded(await folderSource(from), [from], () => Promise.resolve(containers));
  await expect(copy(source)).rejects.toThrow("'docker stop db'");
});

it("names an unreadable folder and the way out", async () => {
  const denied = Object.assign(new Error("denied"), { code: "EACCES" });
  const spy = jest.spyOn(fs.promises, "readdir").mockRejectedValue(denied);
  const copied = copy(await folderSource(from)).finally(() => spy.mockRestore());
  await expect(copied).rejects.toThrow(/from" cannot be read: .*sudo/);
});

it("stops before the node's disk is full", async () => {
  const spy = jest
    .spyOn(fs.promises, "statfs")
    .mockResolvedValue({ bavail: 10, bsize: 4096 } as never);
  const copied = copy(await folderSource(from)).finally(() => spy.mockRestore());
  await expect(copied).rejects.toThrow("its disk has no room");
});

it("takes pieces that are repeated or overlap, and fails after a gap", async () => {
  const sources = new ArchiveSources({} as never);
  const take = (offset: number, text: string) =>
    sources.take({ key: "k", offset, data: Buffer.from(text) });
  expect(await take(0, "ab")).toBe(false);
  const stream = await sources.open({ kind: "upload", key: "k" });
  await Promise.all([take(0, "ab"), take(0, "a"), take(1, "bcd")]);
  expect(String(stream.read(stream.readableLength))).toBe("abcd");
  await expect(Promise.all([buffer(stream), take(5, "")])).rejects.toThrow("lost a part");
});
