export interface ShelfEntry {
  readonly name: string;
  /** 0 for a folder. */
  readonly bytes: number;
  /** For a folder: when an entry was last added to it or removed. */
  readonly changedMs: number;
}

/**
 * A folder for files that only root can read and that may be lost with the machine's power. Paths
 * are relative to it, as `a/b/c`. Methods reject with an Error that names the path and the reason.
 */
export interface Shelf {
  /** Empty if there is no such folder. */
  list(folder: string): Promise<readonly ShelfEntry[]>;
  /** Creates the file and its folders if they are missing. */
  append(path: string, data: Uint8Array): Promise<void>;
  /** Ends at once if there is no such file. `from`: the first byte. */
  read(path: string, from?: number): AsyncIterable<Uint8Array>;
  truncate(path: string, bytes: number): Promise<void>;
  /** In one step, within a folder. The file then survives a loss of power. */
  rename(path: string, to: string): Promise<void>;
  /** With everything in it. Succeeds if it does not exist. */
  remove(path: string): Promise<void>;
  /** Of the disk. */
  freeBytes(): Promise<number>;
}

/** Empty if there is no such file. */
export async function readWhole(shelf: Shelf, path: string, from?: number): Promise<Buffer> {
  const all: Uint8Array[] = [];
  for await (const chunk of shelf.read(path, from)) all.push(chunk);
  return Buffer.concat(all);
}

/** The names that become parts of paths have no dots and no slashes. */
export function isPlain(name: string): boolean {
  return /^[A-Za-z0-9][A-Za-z0-9-]{0,127}$/.test(name);
}
