import type { AuditEntry, AuditQuery, AuditView } from "../../contract/audit";
import type { RaisedProblem } from "../../contract/index";
import { everyRole } from "../../model/principal";
import { type Clock, every, type Timer, sleep } from "../../ports/clock";
import { ControlError, RecordsForbidden } from "../../ports/control";
import { type AuditReport, byCluster, type Deed, shortened } from "../../ports/control/watch";
import { recordLimits, type Records } from "../../ports/framework";
import * as pages from "./audit-pages";
import { auditLimits, dayMs, type PageSummary, type StoredEntry } from "./audit-pages";
import type { DesiredWriter } from "./desired-writer";

export const activityKept = 500;
/** The most stored pages in memory. */
const pagesKept = 100;
/** Stays within `recordLimits`, even if each page ends with the largest entry. */
const pagesPerWrite = 8;
/** The most events that wait for an unavailable store. Users' changes are refused meanwhile. */
const eventsWaitingMax = 10_000;
const retryMs = 5000;
const gathering = { fromQueue: 8, perChangeMs: 2 } as const;

interface Waiting {
  readonly report: AuditReport & { readonly atMs: number };
  readonly resolve?: () => void;
  readonly reject?: (error: unknown) => void;
}

/**
 * The audit log, as one term writes it. Reports that arrive during a write share the next one. The
 * term keeps only the index and the newest pages, from which it also answers the activity.
 */
export class AuditLog {
  /** Grows with each change of the entries. */
  revision = 0;
  private readonly records: Records;
  private index = new Map<string, PageSummary>();
  /** By id, the oldest first. */
  private readonly recent = new Map<string, StoredEntry[]>();
  private readonly byKey = new Map<string, StoredEntry>();
  private readonly unwritten = new Set<string>();
  /** The page that takes new entries. */
  private open: string | undefined;
  private waiting: Waiting[] = [];
  private eventsWaiting = 0;
  private newest: readonly AuditEntry[] | undefined;
  /** Added to the monotonic time, it gives the running time of all masters so far. */
  private ranOffsetMs = 0;
  private isRead = false;
  private isPruneDue = false;
  private isBusy = false;
  /** Why the last round failed. */
  private refusal: Error | undefined;
  private retry: Timer | undefined;
  private readonly daily: Timer;

  constructor(
    private readonly term: number,
    private readonly clock: Clock,
    private readonly writer: Pick<DesiredWriter, "records" | "isHeld" | "settled" | "figures">,
  ) {
    this.records = writer.records("audit");
    this.daily = every(clock, dayMs, () => {
      this.isPruneDue = true;
      this.resume();
    });
  }

  /** What has succeeded lately, newest first. Throws ControlError until the log has been read. */
  activity(): readonly AuditEntry[] {
    this.refuseUnread();
    this.newest ??= [...this.recent.values()]
      .flat()
      .filter(({ outcome }) => outcome === "done")
      .slice(-activityKept)
      .flatMap(pages.shown)
      .reverse();
    return this.newest;
  }

  async search(query: AuditQuery): Promise<AuditView> {
    await this.writer.settled();
    this.refuseUnread();
    return pages.search(this.index, async (id) => this.recent.get(id) ?? this.readPage(id), query);
  }

  /** As `WatchControl.record`. */
  async record(report: AuditReport): Promise<void> {
    await this.writer.settled();
    await new Promise<void>((resolve, reject) => {
      this.waiting.push({ report: this.dated(report), resolve, reject });
      void this.work();
    });
  }

  /** Adds an event that nobody asked for. Nothing waits for it, and it waits for the store. */
  note(deed: Deed): void {
    if (++this.eventsWaiting > eventsWaitingMax) return;
    const report = this.dated({ ...deed, ...byCluster, outcome: "done" });
    if (this.isRead) this.place(report);
    else this.waiting.push({ report });
    this.resume();
  }

  problems(): RaisedProblem[] {
    const about = { kind: "store", name: "audit", severity: "warning", role: everyRole } as const;
    if (this.refusal instanceof RecordsForbidden) {
      const message = `the audit log cannot be written: ${this.refusal.message}`;
      return [{ ...about, cause: "audit-forbidden", message }];
    }
    if (pages.bytesOf(this.index) < 0.9 * auditLimits.bytes) return [];
    const message = `the audit log is nearly full, and drops its oldest entries at ${auditLimits.bytes / 1e6} MB: export them with 'covey audit --json'`;
    return [{ ...about, cause: "audit-full", message }];
  }

  /** Reads and writes what is due, if the store answers. */
  resume(): void {
    if (this.writer.isHeld) void this.work();
  }

  stop(): void {
    this.daily.cancel();
    this.retry?.cancel();
  }

  private refuseUnread(): void {
    if (this.isRead) return;
    const reading =
      "the master has just changed and is still reading the audit log: ask again in a moment";
    throw this.refusal ?? new ControlError("recovering", reading);
  }

  private dated(report: AuditReport): Waiting["report"] {
    return { ...shortened(report), atMs: report.atMs ?? this.clock.wallMs() };
  }

  private ranMs(): number {
    return Math.round(this.ranOffsetMs + this.clock.nowMs());
  }

  private async work(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    let batch: Waiting[] = [];
    try {
      if (!this.isRead) await this.read();
      do {
        await this.gather();
        batch = this.waiting.splice(0);
        for (const { report } of batch) this.place(report);
        await this.write();
        for (const { resolve } of batch) resolve?.();
        await this.prune();
      } while (this.waiting.length + this.unwritten.size > 0);
      this.refusal = undefined;
    } catch (error) {
      this.failed(error as Error, batch);
    }
    this.isBusy = false;
  }

  /**
   * The store writes changes one after the other. While many queue there, a pause costs no
   * throughput, and keeps the log from adding a write to each of them.
   */
  private async gather(): Promise<void> {
    const queue = this.writer.figures().waiting;
    if (queue < gathering.fromQueue) return;
    await sleep(this.clock, queue * gathering.perChangeMs);
  }

  private failed(error: Error, batch: readonly Waiting[]): void {
    this.refusal = error;
    // The failed write may still arrive, and must not replace a page that has grown since.
    if (!(error instanceof RecordsForbidden)) this.open = undefined;
    for (const { reject } of [...batch, ...this.waiting]) reject?.(error);
    this.waiting = this.waiting.filter(({ reject }) => !reject);
    this.retry?.cancel();
    if (this.writer.isHeld) this.retry = this.clock.after(retryMs, () => this.resume());
  }

  private async read(): Promise<void> {
    const [summaries, ran] = await Promise.all([
      this.records.read("index/"),
      this.records.read("ran"),
    ]);
    const sorted = [...summaries].sort(([a], [b]) => (a < b ? -1 : 1));
    this.index = new Map(
      sorted.map(([name, text]) => [name.slice("index/".length), pages.readSummary(text)]),
    );
    const ranMs = [...this.index.values()].reduce(
      (most, page) => Math.max(most, page.ranMs),
      Number(ran.get("ran")) || 0,
    );
    this.ranOffsetMs = ranMs - this.clock.nowMs();
    const ids = this.newestPages();
    const reads = pages.prefixesOf(this.index, ids).map((one) => this.records.read(`pages/${one}`));
    const texts = new Map((await Promise.all(reads)).flatMap((found) => [...found]));
    for (const id of ids) {
      const entries = this.pageIn(texts, id);
      this.recent.set(id, entries);
      for (const entry of entries) this.changed(entry);
    }
    this.isRead = true;
  }

  private async readPage(id: string): Promise<StoredEntry[]> {
    return this.pageIn(await this.records.read(`pages/${id}`), id);
  }

  private pageIn(texts: ReadonlyMap<string, string>, id: string): StoredEntry[] {
    return pages.readPage(id, texts.get(`pages/${id}`), this.index.get(id)?.fromMs ?? 0);
  }

  /** The pages of the activity, with as many entries again for those that have not succeeded. */
  private newestPages(): string[] {
    const ids: string[] = [];
    let count = 0;
    for (const [id, page] of [...this.index].slice(-pagesKept).reverse()) {
      if (count >= 2 * activityKept) break;
      ids.unshift(id);
      count += page.count;
    }
    return ids;
  }

  /** A report with a known key only settles the outcome of its entry. */
  private place(report: Waiting["report"]): void {
    const known = report.key === undefined ? undefined : this.byKey.get(report.key);
    if (known && known.outcome !== "unknown") return;
    const page = known ? pages.pageOf(known.id) : this.openPage();
    const entries = this.recent.get(page) ?? [];
    const position = known ? entries.indexOf(known) : entries.length;
    const id = pages.entryId(page, position);
    const entry = { ...(known ?? report), id, outcome: report.outcome };
    this.recent.set(page, entries.toSpliced(position, 1, entry));
    const summary = this.index.get(page) ?? pages.emptySummary(this.ranMs());
    if (!known) this.index.set(page, pages.summaryWith(summary, entry));
    this.unwritten.add(page);
    this.changed(entry);
  }

  /** A page covers a day at most, because it expires as a whole. */
  private openPage(): string {
    const page = this.index.get(this.open ?? "");
    if (!page || page.bytes >= auditLimits.pageBytes || this.ranMs() - page.ranMs >= dayMs)
      this.open = undefined;
    this.open ??= pages.nextPageId([...this.index.keys()].at(-1), this.clock.wallMs(), this.term);
    return this.open;
  }

  private changed(entry?: StoredEntry): void {
    if (entry?.key !== undefined) this.byKey.set(entry.key, entry);
    this.newest = undefined;
    this.revision += 1;
  }

  private async write(): Promise<void> {
    for (const ids of chunks([...this.unwritten], pagesPerWrite)) {
      const sent = ids.map((id) => [id, this.recent.get(id)] as const);
      const changes = sent.flatMap(([id, entries]): [string, string][] => [
        [`pages/${id}`, JSON.stringify(entries)],
        [`index/${id}`, JSON.stringify(this.index.get(id))],
      ]);
      await this.records.write(new Map(changes));
      for (const [id, entries] of sent)
        if (this.recent.get(id) === entries) this.unwritten.delete(id);
    }
    this.eventsWaiting = 0;
    for (const id of [...this.recent.keys()].slice(0, -pagesKept))
      if (!this.unwritten.has(id)) this.forget(id);
  }

  private forget(page: string): void {
    for (const { key = "" } of this.recent.get(page) ?? []) this.byKey.delete(key);
    if (this.recent.delete(page)) this.changed();
  }

  private async prune(): Promise<void> {
    if (this.isPruneDue) {
      await this.records.write(new Map([["ran", String(this.ranMs())]]));
      await this.remove(pages.expiredPages(this.index, this.clock.wallMs(), this.ranMs()));
      this.isPruneDue = false;
    }
    const surplus = pages.surplusPages(this.index);
    if (surplus.length === 0) return;
    const count = surplus.reduce((sum, id) => sum + (this.index.get(id)?.count ?? 0), 0);
    const text = `the audit log was full, and dropped its oldest ${count} entries`;
    this.note({ kind: "cluster", name: "", text });
    await this.remove(surplus);
  }

  private async remove(all: readonly string[]): Promise<void> {
    for (const ids of chunks(all, recordLimits.changes / 2)) {
      await this.records.write(deletionOf(ids.flatMap((id) => [`pages/${id}`, `index/${id}`])));
      for (const id of ids) {
        this.index.delete(id);
        this.forget(id);
      }
    }
  }
}

function deletionOf(names: readonly string[]): Map<string, undefined> {
  return new Map(names.map((name) => [name, undefined]));
}

function* chunks<T>(all: readonly T[], size: number): Generator<T[]> {
  for (let start = 0; start < all.length; start += size) yield all.slice(start, start + size);
}
