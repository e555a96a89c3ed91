import { listOf, text } from "../../../model/option-readers";
import { type RecordHost, type RecordKind, RecordReader } from "../../kit/record-reader";
import { shapeOf } from "../../kit/record-shape";
import { RetryLoop } from "../../kit/retry-loop";
import { frameworkName } from "../placement/task";
import { without } from "../reconcile/homes";
import type { HomesKnown } from "../state/sight";

const againMs = 1000;

interface Stored {
  readonly nodes: readonly string[];
}

const homeRecords: RecordKind<Stored> = {
  framework: frameworkName,
  folder: "homes/",
  read: shapeOf<Stored>({ nodes: listOf(text) }),
  effect: "an instance of that service may start with an empty Docker volume on another node",
};

/** Keeps the homes of services (see `reconcile/homes.ts`) for the next master. */
export class HomeRecords implements HomesKnown {
  areRead = false;
  private readonly homes = new Map<string, readonly string[]>();
  private readonly unwritten = new Set<string>();
  private readonly writes: RetryLoop;
  private readonly reads: RetryLoop;
  /** The services that have asked before the records were read. */
  private readonly needing = new Set<string>();
  private isWriting = false;

  constructor(
    private readonly host: RecordHost,
    onRead: (services: readonly string[]) => void,
  ) {
    this.writes = new RetryLoop(host, {
      name: "writing the homes",
      pauseMs: againMs,
      attempt: () => this.write(),
    });
    const reader = new RecordReader(host, homeRecords);
    const attempt = async (): Promise<void> => {
      for (const [name, { nodes }] of (await reader.read()).found) {
        const seen = this.of(name);
        const all = [...seen, ...without(nodes, seen)];
        this.homes.set(name, all);
        if (all.join() === nodes.join()) this.unwritten.delete(name);
      }
      this.areRead = true;
      this.writes.now();
      onRead([...this.needing]);
    };
    this.reads = new RetryLoop(host, { name: "reading the homes", pauseMs: againMs, attempt });
  }

  of(service: string): readonly string[] {
    return this.homes.get(service) ?? [];
  }

  /** The first call reads the records, which most clusters never need. */
  note(service: string, nodes: readonly string[]): void {
    if (this.needing.size === 0) this.reads.now();
    if (!this.areRead) this.needing.add(service);
    this.set(service, nodes);
  }

  /** The service is no longer wanted. */
  forget(service: string): void {
    this.set(service, []);
  }

  private set(service: string, nodes: readonly string[]): void {
    if (nodes.join() === this.of(service).join()) return;
    if (nodes.length === 0) this.homes.delete(service);
    else this.homes.set(service, nodes);
    this.unwritten.add(service);
    this.writes.now();
  }

  private async write(): Promise<void> {
    if (!this.areRead || this.isWriting) return;
    this.isWriting = true;
    try {
      for (const name of this.unwritten) {
        const nodes = this.homes.get(name);
        const value = nodes && JSON.stringify({ nodes });
        await this.host.records.write(new Map([[homeRecords.folder + name, value]]));
        // A name that is added anew comes up again in this loop.
        this.unwritten.delete(name);
        if (this.homes.get(name) !== nodes) this.unwritten.add(name);
      }
    } finally {
      this.isWriting = false;
    }
  }
}
