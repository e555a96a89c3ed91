import type { ActivityView } from "../../contract/console";
import type { Clock, Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { Deed, Doer } from "../../ports/control/watch";
import { recordLimits, type Records } from "../../ports/framework";

export const activityKept = 500;
/** The pause between two writes, so that a flood of changes does not become a flood of writes. */
const pauseMs = 250;
const retryMs = 5000;
const textLengthMax = 500;

interface World {
  readonly clock: Clock;
  readonly records: Records;
  /** Whether the store answers. While it is unavailable, entries wait in memory. */
  hasStore(): boolean;
}

/**
 * What happened in the cluster, as one term knows it. Each entry is a record in the store, which
 * agents of 0.1.0 never read. Nothing waits for the log: a master that dies takes the entries of
 * its last moment with it.
 */
export class ActivityLog {
  /** Grows with each change of the entries. */
  revision = 0;
  /** Newest first. */
  private entries: readonly ActivityView[] = [];
  /** By id; undefined deletes the record. */
  private readonly unwritten = new Map<string, string | undefined>();
  /** Ids of this term's entries that no write has carried yet. */
  private readonly unsent = new Set<string>();
  private count = 0;
  private isRead = false;
  /** Why the store last refused, for example because Consul's policy lacks the records. */
  private refusal: ControlError | undefined;
  private isBusy = false;
  private isOver = false;
  private pause: Timer | undefined;

  constructor(
    private readonly term: number,
    private readonly world: World,
  ) {}

  /** Throws ControlError until the entries of earlier terms have been read. */
  all(): readonly ActivityView[] {
    if (this.isRead) return this.entries;
    if (this.refusal) throw this.refusal;
    throw new ControlError(
      "recovering",
      "the master has just changed and is still reading the activity: ask again in a moment",
    );
  }

  note(deed: Deed, doer: Doer): void {
    this.count += 1;
    const entry: ActivityView = {
      id: `${padded(this.term)}-${padded(this.count)}`,
      atMs: this.world.clock.wallMs(),
      ...doer,
      ...deed,
      text: shortened(deed.text),
    };
    this.unwritten.set(entry.id, JSON.stringify(entry));
    this.unsent.add(entry.id);
    this.keep([entry, ...this.entries]);
    this.resume();
  }

  /** Reads and writes what is due, if the store answers. */
  resume(): void {
    const isDue = !this.isRead || this.unwritten.size > 0;
    if (!isDue || this.isBusy || this.isOver || !this.world.hasStore()) return;
    this.isBusy = true;
    const work = this.isRead ? this.write().then(() => pauseMs) : this.read().then(() => 0);
    work.then(
      (delayMs) => this.resumeAfter(delayMs),
      (error: unknown) => {
        if (error instanceof ControlError) this.refusal = error;
        this.resumeAfter(retryMs);
      },
    );
  }

  stop(): void {
    this.isOver = true;
    this.pause?.cancel();
  }

  private resumeAfter(delayMs: number): void {
    if (this.isOver) return;
    this.pause = this.world.clock.after(delayMs, () => {
      this.isBusy = false;
      this.resume();
    });
  }

  private async read(): Promise<void> {
    const earlier: ActivityView[] = [];
    for (const [id, text] of await this.world.records.read("")) {
      const entry = readEntry(id, text);
      if (entry) earlier.push(entry);
      else this.unwritten.set(id, undefined);
    }
    earlier.sort((a, b) => (a.id < b.id ? 1 : -1));
    this.isRead = true;
    this.keep([...this.entries, ...earlier]);
  }

  private async write(): Promise<void> {
    const batch = new Map([...this.unwritten].slice(0, recordLimits.changes));
    for (const id of batch.keys()) this.unsent.delete(id);
    await this.world.records.write(batch);
    for (const [id, text] of batch) if (this.unwritten.get(id) === text) this.unwritten.delete(id);
  }

  private keep(entries: readonly ActivityView[]): void {
    this.entries = entries.slice(0, activityKept);
    for (const { id } of entries.slice(activityKept))
      if (this.unsent.delete(id)) this.unwritten.delete(id);
      else this.unwritten.set(id, undefined);
    this.revision += 1;
  }
}

function padded(number: number): string {
  return String(number).padStart(10, "0");
}

function shortened(text: string): string {
  return text.length <= textLengthMax ? text : `${text.slice(0, textLengthMax)}...`;
}

/** undefined: the record is damaged. */
function readEntry(id: string, text: string): ActivityView | undefined {
  try {
    const entry = JSON.parse(text) as Partial<ActivityView> | null;
    const isWhole =
      entry?.id === id && typeof entry.text === "string" && typeof entry.atMs === "number";
    return isWhole ? (entry as ActivityView) : undefined;
  } catch {
    return undefined;
  }
}
