import type { Clock } from "../../src/ports/clock";
import type { Disk } from "../../src/ports/disk";

/**
 * How long a lying disk keeps writes in its cache. Shorter than the time for which a restarted
 * voter stays silent, see `runtime/vote-file.ts`.
 */
const liesForMs = 600;

/**
 * Survives its node. `failing`: writes throw. `lies`: the most recent writes are lost when the
 * power fails.
 */
export class MemoryDisk implements Disk {
  failing = false;
  lies = false;
  private boots = 1;
  private readonly files = new Map<string, string>();
  private unwritten: { atMs: number; name: string; before: string | undefined }[] = [];

  constructor(private readonly clock: Clock) {}

  get boot(): string {
    return `boot-${this.boots}`;
  }

  losePower(): void {
    this.boots++;
    const lost = this.lies ? this.young() : [];
    for (const { name, before } of lost.reverse())
      if (before === undefined) this.files.delete(name);
      else this.files.set(name, before);
    this.unwritten = [];
  }

  erase(): void {
    this.files.clear();
  }

  remove(name: string): void {
    this.files.delete(name);
  }

  read(name: string): unknown {
    const text = this.files.get(name);
    return text === undefined ? undefined : JSON.parse(text);
  }

  write(name: string, value: unknown): void {
    if (this.failing) throw new Error("disk full");
    const atMs = this.clock.nowMs();
    this.unwritten = [...this.young(), { atMs, name, before: this.files.get(name) }];
    this.files.set(name, JSON.stringify(value));
  }

  writeBehind(name: string, value: unknown): Promise<void> {
    return new Promise((resolve) => {
      this.write(name, value);
      resolve();
    });
  }

  private young(): typeof this.unwritten {
    return this.unwritten.filter(({ atMs }) => this.clock.nowMs() - atMs < liesForMs);
  }
}
