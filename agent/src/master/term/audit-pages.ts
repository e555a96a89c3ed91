/**
 * The audit log's form in the store. `pages/ID` holds consecutive entries, and `index/ID` describes
 * that page, so that the master can search and prune the log without reading it.
 */
import type { AuditEntry, AuditQuery, AuditView } from "../../contract/audit";
import type { AuditReport } from "../../ports/control/watch";

export const dayMs = 86_400_000;

export const auditLimits = {
  ageMs: 400 * dayMs,
  /** Consul's servers keep the whole log in memory. */
  bytes: 50_000_000,
  /** Each new entry rewrites its page, so pages are small. */
  pageBytes: 20_000,
  pagesPerSearch: 20,
} as const;

export interface StoredEntry extends Omit<AuditReport, "atMs"> {
  readonly id: string;
  readonly atMs: number;
}

export interface PageSummary {
  /** The earliest and the latest calendar time of its entries. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
  readonly bytes: number;
  /** How long the cluster's masters had run when the page was begun. */
  readonly ranMs: number;
}

/** By id, the oldest page first. */
export type PageIndex = ReadonlyMap<string, PageSummary>;

/**
 * Sorts after `last`, even if the clock was set back. The time keeps it apart from the pages that a
 * restore brings from another cluster.
 */
export function nextPageId(last: string | undefined, wallMs: number, term: number): string {
  const number = Math.max(Math.floor(wallMs), (Number.parseInt(last ?? "") || 0) + 1);
  return `${String(number).padStart(15, "0")}-${term}`;
}

export function entryId(page: string, position: number): string {
  return `${page}-${String(position).padStart(3, "0")}`;
}

export function pageOf(entry: string): string {
  return entry.slice(0, entry.lastIndexOf("-"));
}

export function emptySummary(ranMs: number): PageSummary {
  return { fromMs: Infinity, toMs: -Infinity, count: 0, bytes: 0, ranMs };
}

export function summaryWith(summary: PageSummary, entry: StoredEntry): PageSummary {
  return {
    fromMs: Math.min(summary.fromMs, entry.atMs),
    toMs: Math.max(summary.toMs, entry.atMs),
    count: summary.count + 1,
    bytes: summary.bytes + new TextEncoder().encode(JSON.stringify(entry)).length,
    ranMs: summary.ranMs,
  };
}

/** A damaged summary matches every search, and its page never counts as old. */
export function readSummary(text: string): PageSummary {
  const found = parsed(text) as Partial<PageSummary> | undefined;
  const { fromMs, toMs, count, bytes, ranMs } = found ?? {};
  return [fromMs, toMs, count, bytes, ranMs].every(Number.isFinite)
    ? (found as PageSummary)
    : { ...emptySummary(0), fromMs: 0, toMs: Infinity };
}

/** A page that cannot be read becomes one entry that says so, so that no export hides the gap. */
export function readPage(id: string, text: string | undefined, atMs: number): StoredEntry[] {
  const found = parsed(text ?? "");
  if (Array.isArray(found) && found.every(isEntry)) return found;
  const gap = { kind: "cluster", name: "", cause: "cluster", outcome: "done" } as const;
  const said = `page ${id} of the audit log is damaged or missing in the store`;
  return [{ ...gap, id: entryId(id, 0), atMs, text: said }];
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isEntry(value: unknown): value is StoredEntry {
  const entry = value as Partial<StoredEntry> | null | undefined;
  return (
    typeof entry?.id === "string" && typeof entry.text === "string" && Number.isFinite(entry.atMs)
  );
}

/**
 * The fewest beginnings of ids that select these newest pages and no other. Each term begins a page,
 * and a new master's first write would otherwise wait for up to a hundred reads.
 */
export function prefixesOf(index: PageIndex, newest: readonly string[]): string[] {
  const older = [...index.keys()].at(-newest.length - 1);
  const prefixOf = (id: string): string => {
    let length = 0;
    while (length < id.length && older?.startsWith(id.slice(0, length))) length++;
    return id.slice(0, length);
  };
  return [...new Set(newest.map(prefixOf))];
}

export function bytesOf(index: PageIndex): number {
  return [...index.values()].reduce((sum, { bytes }) => sum + bytes, 0);
}

/** A page must be old by the calendar and by the masters' running time, which cannot jump. */
export function expiredPages(index: PageIndex, wallMs: number, ranMs: number): string[] {
  return [...index]
    .filter(([, page]) => Math.min(wallMs - page.toMs, ranMs - page.ranMs) > auditLimits.ageMs)
    .map(([id]) => id);
}

/** The oldest pages of a full log: a twentieth of it, so that it is not full again at once. */
export function surplusPages(index: PageIndex): string[] {
  let left = bytesOf(index);
  if (left <= auditLimits.bytes) return [];
  const surplus: string[] = [];
  for (const [id, { bytes }] of index) {
    if (left <= 0.95 * auditLimits.bytes) break;
    surplus.push(id);
    left -= bytes;
  }
  return surplus;
}

/** Reads only pages of the wanted time, and at most `pagesPerSearch` of them. */
export async function search(
  index: PageIndex,
  read: (page: string) => Promise<readonly StoredEntry[]>,
  {
    since: sinceMs = -Infinity,
    until: untilMs = Infinity,
    by,
    cause,
    after = "",
    limit,
  }: AuditQuery,
): Promise<AuditView> {
  const pages = [...index]
    .filter(([id, page]) => id >= pageOf(after) && page.toMs >= sinceMs && page.fromMs < untilMs)
    .map(([id]) => id);
  const scanned = (await Promise.all(pages.slice(0, auditLimits.pagesPerSearch).map(read))).flat();
  const found = scanned
    .filter(({ id, atMs }) => id > after && atMs >= sinceMs && atMs < untilMs)
    .filter((entry) => (by ?? entry.by) === entry.by && (cause ?? entry.cause) === entry.cause)
    .flatMap(shown);
  const entries = found.slice(0, limit);
  if (found.length > limit) return { entries, next: entries.at(-1)?.id };
  return pages.length > auditLimits.pagesPerSearch
    ? { entries, next: scanned.at(-1)?.id }
    : { entries };
}

/** The entry as users see it, or none for a request that changed nothing. */
export function shown(entry: StoredEntry): AuditEntry[] {
  const { id, atMs, cause, by, kind, name, text, role, program, outcome } = entry;
  if (outcome === "unchanged") return [];
  return [{ id, atMs, cause, by, kind, name, text, role, program, outcome }];
}
