import type { Clock } from "../../src/ports/clock";
import type { Shelf, ShelfEntry } from "../../src/ports/shelf";

/** Files by path. Folders exist as long as something is in them. */
export class MemoryShelf implements Shelf {
  readonly files = new Map<string, { data: Buffer; changedMs: number }>();
  free = 1e12;
  /** Thrown by each `append`. */
  fails: Error | undefined;

  constructor(private readonly clock: Clock) {}

  list(folder: string): Promise<readonly ShelfEntry[]> {
    const found = new Map<string, ShelfEntry>();
    const prefix = folder === "" ? "" : `${folder}/`;
    for (const [path, { data, changedMs }] of this.files) {
      if (!path.startsWith(prefix)) continue;
      const [name = "", inner] = path.slice(prefix.length).split("/");
      const latest = Math.max(changedMs, found.get(name)?.changedMs ?? 0);
      const bytes = inner === undefined ? data.length : 0;
      found.set(name, { name, bytes, changedMs: latest });
    }
    return Promise.resolve([...found.values()]);
  }

  append(path: string, data: Uint8Array): Promise<void> {
    if (this.fails) return Promise.reject(this.fails);
    const before = this.files.get(path);
    const changedMs = before?.changedMs ?? this.clock.wallMs();
    const all = Buffer.concat([before?.data ?? Buffer.alloc(0), data]);
    this.files.set(path, { data: all, changedMs });
    return Promise.resolve();
  }

  async *read(path: string, from = 0): AsyncGenerator<Uint8Array> {
    const data = await Promise.resolve(this.files.get(path)?.data);
    if (data) yield data.subarray(from);
  }

  truncate(path: string, bytes: number): Promise<void> {
    const file = this.files.get(path);
    if (file) file.data = file.data.subarray(0, bytes);
    return Promise.resolve();
  }

  rename(path: string, to: string): Promise<void> {
    const file = this.files.get(path);
    if (!file) return Promise.reject(new Error(`there is no ${path}`));
    this.files.delete(path);
    this.files.set(to, file);
    return Promise.resolve();
  }

  remove(path: string): Promise<void> {
    for (const file of this.files.keys())
      if (file === path || file.startsWith(`${path}/`)) this.files.delete(file);
    return Promise.resolve();
  }

  freeBytes(): Promise<number> {
    return Promise.resolve(this.free);
  }
}
