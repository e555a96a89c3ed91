/** Fills an empty folder from an archive, and compares the result with the archive's listing. */
import { readdir } from "node:fs/promises";
import { normalize } from "node:path";
import { addAbortSignal, pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { ByteReader } from "../../lib/archive/byte-reader";
import type { Listing } from "../../lib/archive/entry";
import { folderSource } from "../../lib/archive/folder";
import {
  listItems,
  readData,
  readEntries,
  readHead,
  type TimedEntry,
} from "../../lib/archive/format";
import type { Layout } from "../../model/volume/order";
import { firstDifference } from "./comparison";
import { mebibyte, needRoom } from "./room";
import { flush } from "./rsync";
import { TreeWriter } from "./tree-writer";

/** The node's free space is checked each time that so much was written. */
const stepMiB = 32;

interface Target {
  readonly folder: string;
  readonly sizeMiB: number;
  /** It has a file system to itself. */
  readonly isImage: boolean;
  /** `UID` or `UID:GID`, for all files. */
  readonly owner?: string | undefined;
  /** As in `MakeOrder`. */
  readonly subpaths?: readonly string[] | undefined;
  readonly layout?: Layout | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** `packed` is compressed by gzip, and is destroyed in the end. The files are durable when this resolves. */
export async function unpack(packed: Readable, target: Target): Promise<void> {
  const plain = pipeline(packed, createGunzip({ chunkSize: 256 * 1024 }), () => undefined);
  if (target.signal) addAbortSignal(target.signal, plain);
  try {
    await fill(new ByteReader(plain), target);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EDQUOT" || (code === "ENOSPC" && target.isImage)) throw tooLarge(target);
    throw code === "ENOSPC" ? new Error("its disk is full: free some, or use another node") : error;
  } finally {
    plain.destroy();
    packed.destroy();
  }
}

async function fill(reader: ByteReader, target: Target): Promise<void> {
  const { folder, owner, layout, signal } = target;
  const { ignoresOwners } = await readHead(reader);
  const adapt = (entry: TimedEntry): TimedEntry =>
    owner !== undefined ? ownedBy(owner, entry) : ignoresOwners ? openToAll(entry) : entry;
  const writer = new TreeWriter(folder, roomGuard(target));
  let [hasRoot, hasLayout] = [false, false];
  for await (const entry of readEntries(reader)) {
    signal?.throwIfAborted();
    hasRoot ||= entry.path === ".";
    hasLayout ||= normalize(entry.path) === layout?.file;
    await writer.add(adapt(entry), readData(reader, Number(entry.size ?? 0)));
  }
  await writer.end();
  await refuseUnseen(target);
  if (layout && !hasLayout)
    throw new Error(`its program needs '${layout.file}', which the source lacks: ${layout.advice}`);
  await flush(folder);
  const found = listItems((await folderSource(folder)).items(), signal);
  if (!hasRoot) await found.next();
  const difference = await firstDifference(batched(readEntries(reader), adapt), batched(found));
  if (difference !== undefined)
    throw new Error(
      `the source has changed while it was read, or a disk is faulty (${difference}): stop what writes to the source, and try again`,
    );
}

/** Each task would get an empty folder in place of its data. Deeper names may lie behind links. */
async function refuseUnseen({ folder, subpaths = [] }: Target): Promise<void> {
  if (subpaths.length === 0) return;
  const tops = new Set(subpaths.map((one) => normalize(one).replace(/\/.*/s, "")));
  if ([".", ...(await readdir(folder))].some((name) => tops.has(name))) return;
  throw new Error(
    `its tasks mount only subpaths, and the source has no '${[...tops].join("' or '")}': import a file of that name or the folder above it, or first deploy another 'subpath'`,
  );
}

async function* batched(
  entries: AsyncIterable<TimedEntry>,
  adapt = (entry: TimedEntry) => entry,
): Listing {
  for await (const entry of entries) yield [adapt(entry)];
}

function ownedBy(owner: string, entry: TimedEntry): TimedEntry {
  const [uid = 0, gid = uid] = owner.split(":").map(Number);
  return { ...entry, owner: `${uid}:${gid}` };
}

/** Docker Desktop treats each user of a container as the owner, so all get the owner's permissions. */
function openToAll(entry: TimedEntry): TimedEntry {
  const { mode } = entry;
  return {
    ...entry,
    owner: `${process.getuid?.() ?? 0}:${process.getgid?.() ?? 0}`,
    ...(mode !== undefined && { mode: (((parseInt(mode, 8) >> 6) & 7) * 0o111).toString(8) }),
  };
}

/** A directory does not enforce its size, and a full disk would harm everything on the node. */
function roomGuard(target: Target): (bytes: number) => Promise<void> {
  let [writtenMiB, checkedMiB] = [0, 0];
  return async (bytes) => {
    writtenMiB += bytes / mebibyte;
    if (writtenMiB > target.sizeMiB) throw tooLarge(target);
    if (target.isImage || writtenMiB <= checkedMiB) return;
    checkedMiB += stepMiB;
    await needRoom(target.folder, 2 * stepMiB);
  };
}

function tooLarge({ sizeMiB }: Target): Error {
  return new Error(
    `the files are too large or too many for the volume's ${sizeMiB} MiB: raise its size`,
  );
}
