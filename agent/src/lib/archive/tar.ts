/** Reads the tar file that Docker makes of a folder. Libraries would spoil names that are not UTF-8. */
import { ByteReader } from "./byte-reader";
import { blockLengths, type Item, type TimedEntry } from "./format";

const recordBytes = 512;
const kinds: Readonly<Record<string, string>> = {
  0: "file",
  1: "hard link",
  2: "symbolic link",
  5: "folder",
  6: "FIFO",
};

/** By the names that PAX gives them. */
type Header = Record<
  "path" | "linkpath" | "size" | "uid" | "gid" | "mtime" | "mode" | "type",
  string
>;

/** The caller must read the blocks of each file. */
export async function* tarItems(tar: AsyncIterable<Uint8Array>): AsyncGenerator<Item> {
  const reader = new ByteReader(tar);
  let extended: Partial<Header> = {};
  for (;;) {
    const record = await reader.take(recordBytes);
    if (record.every((byte) => byte === 0)) return;
    const header = { ...headerOf(record), ...extended };
    const size = Number(header.size);
    if (["x", "L", "K"].includes(header.type))
      extended = {
        ...extended,
        ...extensionOf(header.type, (await reader.take(size)).toString("latin1")),
      };
    else {
      extended = {};
      yield { entry: entryOf(header), blocks: blocksOf(reader, size) };
    }
    await reader.take((recordBytes - (size % recordBytes)) % recordBytes);
  }
}

async function* blocksOf(reader: ByteReader, size: number): AsyncGenerator<Buffer> {
  for (const length of blockLengths(size)) yield await reader.take(length);
}

function headerOf(record: Buffer): Header {
  const text = (at: number, bytes: number): string =>
    record.toString("latin1", at, at + bytes).replace(/\0.*/s, "");
  // GNU's form for large numbers is binary, and has the first bit set.
  const number = (at: number, bytes: number): string =>
    String(
      record.readInt8(at) < 0
        ? record.readIntBE(at + bytes - 6, 6)
        : parseInt(text(at, bytes), 8) || 0,
    );
  const prefix = text(257, 6) === "ustar" ? text(345, 155) : "";
  return {
    path: (prefix && `${prefix}/`) + text(0, 100),
    mode: number(100, 8),
    uid: number(108, 8),
    gid: number(116, 8),
    size: number(124, 12),
    mtime: number(136, 12),
    type: text(156, 1) || "0",
    linkpath: text(157, 100),
  };
}

/** GNU's long names, or PAX's records: `LENGTH KEY=VALUE\n`. */
function extensionOf(type: string, text: string): Partial<Header> {
  if (type !== "x") return { [type === "L" ? "path" : "linkpath"]: text.replace(/\0$/, "") };
  const pairs: [string, string][] = [];
  for (let rest = text; rest !== ""; rest = rest.slice(parseInt(rest))) {
    const [, key, value = ""] = /^\d+ ([^=]+)=(.*)\n$/s.exec(rest.slice(0, parseInt(rest))) ?? [];
    if (key === undefined) throw new Error("Docker has sent a damaged tar file");
    pairs.push([key, value]);
  }
  return Object.fromEntries(pairs);
}

function entryOf({ path, linkpath, size, uid, gid, mtime, mode, type }: Header): TimedEntry {
  const kind = kinds[type] ?? "device";
  const entry = { path: fromTop(path), kind, owner: `${uid}:${gid}`, time: Number(mtime) };
  if (kind === "hard link") return { ...entry, firstName: fromTop(linkpath) };
  if (kind === "symbolic link") return { ...entry, target: linkpath };
  return { ...entry, mode: (Number(mode) & 0o7777).toString(8), ...(kind === "file" && { size }) };
}

/** Each path begins with the name of the folder itself. */
function fromTop(path: string): string {
  return path.replace(/^[^/]*/, ".").replace(/\/$/, "");
}
