import { createReadStream, createWriteStream } from "node:fs";
import { open } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { createInflateRaw } from "node:zlib";

/** Signatures and sizes of an archive's records: PKWARE's APPNOTE.TXT, 4.3.7, 4.3.12 and 4.3.16. */
const localHeader = { signature: 0x04034b50, bytes: 30 };
const entryHeader = { signature: 0x02014b50, bytes: 46 };
const directoryEnd = { signature: 0x06054b50, bytes: 22 };
const longestComment = 0xffff;

/**
 * Unpacks one file of a verified archive as a program. Rejects if the archive does not contain it.
 */
export async function unpackEntry(archive: string, name: string, to: string): Promise<void> {
  const { start, bytes, isStored } = await findEntry(archive, name);
  const packed = createReadStream(archive, { start, end: start + bytes - 1 });
  const program = createWriteStream(to, { flags: "wx", mode: 0o755 });
  await (isStored
    ? pipeline(packed, program)
    : pipeline(packed, createInflateRaw({ chunkSize: 256 * 1024 }), program));
}

interface Entry {
  readonly start: number;
  readonly bytes: number;
  readonly isStored: boolean;
}

async function findEntry(archive: string, name: string): Promise<Entry> {
  const file = await open(archive);
  try {
    const directory = await readDirectory(file);
    for (let at = 0; at + entryHeader.bytes <= directory.length;) {
      const header = directory.subarray(at);
      if (header.readUInt32LE(0) !== entryHeader.signature) break;
      const nameBytes = header.readUInt16LE(28);
      const nameEnd = entryHeader.bytes + nameBytes;
      if (header.toString("utf8", entryHeader.bytes, nameEnd) === name)
        return {
          start: await startOfData(file, header.readUInt32LE(42)),
          bytes: header.readUInt32LE(20),
          isStored: header.readUInt16LE(10) === 0,
        };
      at += nameEnd + header.readUInt16LE(30) + header.readUInt16LE(32);
    }
    throw new Error(`${archive} does not contain a file '${name}'`);
  } finally {
    await file.close();
  }
}

/** The directory is at the end, before a comment of any length. */
async function readDirectory(file: FileHandle): Promise<Buffer> {
  const { size } = await file.stat();
  const tailBytes = Math.min(size, directoryEnd.bytes + longestComment);
  const tail = await read(file, size - tailBytes, tailBytes);
  for (let at = tailBytes - directoryEnd.bytes; at >= 0; at--)
    if (tail.readUInt32LE(at) === directoryEnd.signature)
      return read(file, tail.readUInt32LE(at + 16), tail.readUInt32LE(at + 12));
  throw new Error("it is not a zip archive");
}

/** The header before the data repeats the name, with extra fields of its own. */
async function startOfData(file: FileHandle, at: number): Promise<number> {
  const header = await read(file, at, localHeader.bytes);
  if (header.readUInt32LE(0) !== localHeader.signature) throw new Error("its directory is damaged");
  return at + localHeader.bytes + header.readUInt16LE(26) + header.readUInt16LE(28);
}

async function read(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
  if (bytesRead !== length) throw new Error("it ends too early");
  return buffer;
}
