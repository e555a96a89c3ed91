/** Reads the answers of the sources of load. */
import type { Row } from "../traffic/counters";

export interface LoadReport {
  readonly load: number;
  /** Instances without work, as `ADDRESS` or `ADDRESS:PORT`. */
  readonly idle: readonly string[];
}

const shownCharacters = 80;

/** Throws unless the text is a number, or JSON such as `{ "load": 7, "idle": ["10.0.0.3:31004"] }`. */
export function readReport(text: string): LoadReport {
  const value = parsed(text);
  const { load, idle = [] } = (
    typeof value === "object" && value !== null ? value : { load: value }
  ) as Record<string, unknown>;
  const isList = Array.isArray(idle) && idle.every((one) => typeof one === "string");
  if (typeof load === "number" && Number.isFinite(load) && load >= 0 && isList)
    return { load, idle };
  const shown =
    JSON.stringify(text.slice(0, shownCharacters)) +
    (text.length > shownCharacters ? " (cut)" : "");
  throw new Error(`it answers ${shown}, but must give a number from 0 up, or {"load": NUMBER}`);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * The servers that may have a stream or a slow request. HAProxy does not tell the age of requests,
 * so a server counts until it is seen with none open. A very busy one never is, so it need only fall
 * to two standard deviations below its mean number of short requests, which it soon does by chance.
 */
export function withStreams(all: readonly Row[]): string[] {
  const sums = new Map<string, { open: number; short: number }>();
  for (const { server, open, short } of all) {
    if (server === undefined || open === 0) continue;
    const sum = sums.get(server) ?? { open: 0, short: 0 };
    sums.set(server, { open: sum.open + open, short: sum.short + short });
  }
  return [...sums].flatMap(([server, { open, short }]) =>
    open > short - 2 * Math.sqrt(short) ? server : [],
  );
}

/** Turns running totals into rates a second. */
export class Rates {
  private last = new Map<string, { readonly total: number; readonly atMs: number }>();
  private seen = new Set<string>();

  /** undefined: it is the counter's first value, or the counter has restarted. */
  of(counter: string, total: number, atMs: number): number | undefined {
    const before = this.last.get(counter);
    this.last.set(counter, { total, atMs });
    this.seen.add(counter);
    if (!before || total < before.total || atMs <= before.atMs) return undefined;
    return ((total - before.total) * 1000) / (atMs - before.atMs);
  }

  /** Forgets the counters that nobody has read since the last call. */
  sweep(): void {
    this.last = new Map([...this.last].filter(([counter]) => this.seen.has(counter)));
    this.seen = new Set();
  }
}
