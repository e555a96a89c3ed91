import { createHash, randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import type { Backup } from "../../model/backup/contents";
import { decode, encode } from "./format";
import { Incoming } from "./incoming";
import { KeptFiles } from "./kept-files";
import { Outgoing } from "./outgoing";

const header = { cluster: "c", version: "0.3.0", atMs: 1, line: "l", passwords: "p" };
const backupOf = (...records: [string, string][]): Backup => ({
  ...header,
  state: new Map(),
  keys: new Map(),
  records: new Map(records),
});
const idOf = (year: number, line = "a", cause = "scheduled"): string =>
  `${year}0101T000000Z-${line.repeat(16)}-${cause}`;
const digestOf = (data: Uint8Array): string =>
  `sha256:${createHash("sha256").update(data).digest("hex")}`;

let root: string;
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "covey-kept-"));
});
afterEach(() => fs.rmSync(root, { recursive: true }));

describe("the format", () => {
  it("keeps any text", async () => {
    const text = fc.oneof(
      fc.string({ unit: "binary" }),
      fc.constantFrom("a\u2028b\r\n", "😀".repeat(40_000)),
    );
    const property = fc.property(
      fc.array(fc.tuple(text, text), { maxLength: 4 }),
      async (records) => {
        expect(await decode(await encode(backupOf(...records)))).toEqual(backupOf(...records));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 40 });
  });

  it("notices each changed byte and each cut", async () => {
    const file = await encode(backupOf(["a", "b"]));
    for (const [at, byte] of file.entries())
      for (const damaged of [file.subarray(0, at), Buffer.from(file).fill(byte ^ 1, at, at + 1)])
        await expect(decode(damaged)).rejects.toThrow(/damaged|not a backup|has the format/);
  });
});

describe("a voter's files", () => {
  const voter = (name: string): KeptFiles => new KeptFiles(join(root, name), voter);

  it("are the last five of each line and cause, also after a clock that was ahead", async () => {
    const file = await encode(backupOf());
    const others = [idOf(2000, "b"), idOf(2001, "a", "undo")];
    const own = [2090, 2020, 2021, 2022, 2023, 2024, 2025].map((year) => idOf(year));
    for (const id of [...others, ...own]) await voter("a").write(id, file);
    await expect(voter("a").write(idOf(2026), file.subarray(0, -1))).rejects.toThrow("damaged");
    expect(fs.readdirSync(join(root, "a"))).toEqual(
      [...others, ...own.slice(2)].map((id) => `${id}.backup`),
    );
  });

  it("travel in pieces, and replace a damaged copy", async () => {
    const file = await encode(backupOf(["big", randomBytes(1_500_000).toString("hex")]));
    const id = idOf(2020);
    for (const name of ["a", "b"]) await voter(name).write(id, file);
    fs.truncateSync(join(root, "b", `${id}.backup`), 100);
    await voter("b").fetch(id, "a");
    expect((await voter("a").download(id, "b")).equals(file)).toBe(true);
  });

  it("have no names but ids", async () => {
    await expect(voter("a").read("../b", 0)).rejects.toThrow("not the id");
  });
});

it("takes an upload only in order and with its digest", async () => {
  const incoming = new Incoming(root, join(root, "images"));
  const digest = digestOf(Buffer.from("abc"));
  const send = (offset: number, text: string) =>
    incoming.take({ kind: "store", digest, offset, data: Buffer.from(text), isLast: offset === 2 });
  expect([await send(1, "b"), await send(0, "a"), await send(1, "b"), await send(1, "b")]).toEqual([
    0, 1, 2, 2,
  ]);
  await expect(send(2, "x")).rejects.toThrow("damaged");
  await expect(incoming.read(digest)).rejects.toThrow("does not have");
  await send(0, "ab");
  await send(2, "c");
  expect(String(await incoming.read(digest))).toBe("abc");
});

it.each([
  ["v1", ["far", "incomplete", "near"]],
  ["v2", ["far", "near"]],
])(
  "gathers blobs for restic, and marks a lost one only if the program names it (%s)",
  async (named, files) => {
    fs.writeFileSync(join(root, "near"), "1");
    const outgoing = new Outgoing(join(root, "out"), {
      folder: root,
      doubt: () => Promise.resolve(),
      open: (digest) =>
        Promise.resolve(
          digest === "sha256:far"
            ? { bytes: 1, data: fs.createReadStream(join(root, "near")) }
            : undefined,
        ),
    });
    const blobs = ["near", "far", "lost"].map((name) => ({ digest: `sha256:${name}`, bytes: 1 }));
    const version = JSON.stringify({ name: "app", digest: "v1", blobs });
    await outgoing.fill(
      "task",
      backupOf(
        ["images/versions/app/1", version],
        ["images/names/app", JSON.stringify({ digest: named })],
      ),
    );
    expect(fs.readdirSync(join(root, "out/task/images"))).toEqual(files);
  },
);
