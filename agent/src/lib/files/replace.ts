/**
 * The one durable write of agent, command line and provider. A draft is synced, renamed, and its folder
 * is synced. So after a crash or a power cut the old or the new file is there, complete, and after the
 * call has ended it is the new one.
 */
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { open, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";

interface Options {
  /** Default: 0600. The umask applies. */
  readonly mode?: number;
  /** The file that is written first, on the same file system. Default: `PATH.new`. */
  readonly draft?: string;
  /** "wx" refuses an existing draft, for folders that others can write. Default: it is overwritten. */
  readonly flag?: "w" | "wx";
}

/** If it fails, no draft stays. `check` may refuse the finished draft, and then the old file stays. */
export async function replaceFile(
  path: string,
  content: Parameters<typeof writeFile>[1],
  options: Options & { readonly check?: (draft: string) => Promise<unknown> } = {},
): Promise<void> {
  const { mode = 0o600, draft = `${path}.new`, flag = "w", check } = options;
  try {
    const file = await open(draft, flag, mode);
    await writeFile(file, content)
      .then(() => file.sync())
      .finally(() => file.close());
    await check?.(draft);
    await rename(draft, path);
  } catch (error) {
    await rm(draft, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncFolder(dirname(path));
}

export function replaceFileSync(
  path: string,
  content: string | Uint8Array,
  { mode = 0o600, draft = `${path}.new`, flag = "w" }: Options = {},
): void {
  try {
    const file = openSync(draft, flag, mode);
    try {
      writeFileSync(file, content);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(draft, path);
  } catch (error) {
    try {
      rmSync(draft, { force: true });
    } catch {
      // The first error says more.
    }
    throw error;
  }
  syncIfSupported(dirname(path));
}

/** For a draft that was made in another way. If it is a folder, its files must be synced already. */
export async function moveIntoPlace(draft: string, path: string): Promise<void> {
  await sync(draft).catch(unlessUnsupported);
  await rename(draft, path);
  await syncFolder(dirname(path));
}

export function moveIntoPlaceSync(draft: string, path: string): void {
  syncIfSupported(draft);
  renameSync(draft, path);
  syncIfSupported(dirname(path));
}

/** Makes the names in a folder durable, such as that of a new folder. */
export function syncFolder(folder: string): Promise<void> {
  return sync(folder).catch(unlessUnsupported);
}

async function sync(path: string): Promise<void> {
  const file = await open(path, "r");
  await file.sync().finally(() => file.close());
}

function syncIfSupported(path: string): void {
  try {
    const file = openSync(path, "r");
    try {
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    unlessUnsupported(error);
  }
}

/** Some network and shared file systems cannot sync a folder, and a folder may be writable without being readable. */
function unlessUnsupported(error: unknown): void {
  const { code = "" } = error as NodeJS.ErrnoException;
  if (!["EINVAL", "ENOTSUP", "EACCES"].includes(code)) throw error;
}
