/** Reads the answers of the sources of load. */
import { csvRows } from "../traffic";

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

/** By service: the requests or connections that a load balancer has passed on since its start. */
export function readTotals(csv: string): Map<string, number> {
  const totals = new Map<string, number>();
  for (const cell of csvRows(csv)) {
    // The backend of a service is named `SERVICE.MODE...`.
    const [service = "", mode] = cell("pxname").split(".");
    const total = Number(cell("stot"));
    if (cell("svname") === "BACKEND" && mode !== undefined && Number.isFinite(total))
      totals.set(service, (totals.get(service) ?? 0) + total);
  }
  return totals;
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
