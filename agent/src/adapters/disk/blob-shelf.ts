import { randomUUID } from "node:crypto";
import { appendFile, mkdir, open, readdir, rm, stat, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { moveIntoPlace, syncFolder } from "../../lib/files/index";
import type { BlobPart } from "../../model/image/blob";
import { digestPattern } from "../../model/image/reference";
import type { BlobDraft, BlobShelf, ShelvedBlob } from "../../ports/images";
import { unlessMissing } from "./shelf";

const algorithm = "sha256:";

/** Each blob is a file named by its digest. The folder is private, and is made with the first one. */
export function openBlobShelf(root: string): BlobShelf {
  const drafts = join(root, "drafts");
  // The drafts of an earlier process are useless.
  const cleared = rm(drafts, { recursive: true, force: true }).catch(() => undefined);
  const fileOf = (digest: string): string => {
    if (!digestPattern.regex.test(digest))
      throw new Error(`a digest must be ${digestPattern.rule}`);
    return join(root, digest.slice(algorithm.length));
  };
  return {
    list: () => list(root),
    read: async (digest, offset, length) => readPart(fileOf(digest), offset, length),
    draft: async () => {
      await cleared;
      if (await mkdir(drafts, { recursive: true, mode: 0o700 })) await syncFolder(dirname(root));
      return draftAt(join(drafts, randomUUID()), fileOf);
    },
    remove: async (digest) => rm(fileOf(digest), { force: true }),
    freeBytes: async () => {
      const { bavail, bsize } = await statfs(root).catch(() => statfs(dirname(root)));
      return bavail * bsize;
    },
  };
}

async function list(root: string): Promise<ShelvedBlob[]> {
  const names = (await readdir(root).catch(unlessMissing)) ?? [];
  const blobs = names
    .filter((name) => digestPattern.regex.test(algorithm + name))
    .map(async (name) => {
      const found = await stat(join(root, name)).catch(unlessMissing);
      return found
        ? [{ digest: algorithm + name, bytes: found.size, writtenMs: found.mtimeMs }]
        : [];
    });
  return (await Promise.all(blobs)).flat();
}

export async function readPart(
  path: string,
  offset: number,
  length: number,
): Promise<BlobPart | undefined> {
  const file = await open(path).catch(unlessMissing);
  if (!file) return undefined;
  try {
    const { size: bytes } = await file.stat();
    const buffer = Buffer.allocUnsafe(Math.max(0, Math.min(length, bytes - offset)));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, offset);
    return { bytes, data: buffer.subarray(0, bytesRead) };
  } finally {
    await file.close();
  }
}

function draftAt(path: string, fileOf: (digest: string) => string): BlobDraft {
  return {
    append: (data) => appendFile(path, data, { mode: 0o600 }),
    keep: async (digest) => moveIntoPlace(path, fileOf(digest)),
    discard: () => rm(path, { force: true }).catch(() => undefined),
  };
}
