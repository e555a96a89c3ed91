/** Reads the answers of the sources of load. */
import { serviceOfServer } from "../../../model/routes";
import { csvRows } from "../versions/traffic";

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

/** The open requests of one server of a load balancer. */
export interface OpenRequests {
  /** `ADDRESS:PORT` */
  readonly server: string;
  /** Requests, streams and connections that are open. */
  readonly open: number;
  /** How many of them are short requests, on average. */
  readonly short: number;
}

/** A request that is answered within this time ends within an instance's usual grace period. */
const shortMs = 1000;

/** By service. Servers without anything open are left out. */
export function readOpen(csv: string): Map<string, OpenRequests[]> {
  const found = new Map<string, OpenRequests[]>();
  for (const cell of csvRows(csv)) {
    const [ofBackend = ""] = cell("pxname").split(".");
    const service = serviceOfServer(cell("svname")) ?? ofBackend;
    const [server, open, answerMs] = [cell("addr"), Number(cell("scur")), Number(cell("rtime"))];
    if (server === "" || !(open > 0)) continue;
    // Little's law. A stream counts in `rtime` only until its headers have come.
    const short = answerMs < shortMs ? (Number(cell("rate")) * answerMs) / 1000 || 0 : 0;
    found.set(service, [...(found.get(service) ?? []), { server, open, short }]);
  }
  return found;
}

/**
 * The servers that may have a stream or a slow request. HAProxy does not tell the age of requests,
 * so a server counts until it is seen with none open. A very busy one never is, so it need only fall
 * to two standard deviations below its mean number of short requests, which it soon does by chance.
 */
export function withStreams(all: readonly OpenRequests[]): string[] {
  const sums = new Map<string, { open: number; short: number }>();
  for (const { server, open, short } of all) {
    const sum = sums.get(server) ?? { open: 0, short: 0 };
    sums.set(server, { open: sum.open + open, short: sum.short + short });
  }
  return [...sums].flatMap(([server, { open, short }]) =>
    open > short - 2 * Math.sqrt(short) ? server : [],
  );
}

/** By service: the requests or connections that a load balancer has passed on since its start. */
export function readTotals(csv: string): Map<string, number> {
  const totals = new Map<string, number>();
  for (const cell of csvRows(csv)) {
    // The backend of a service is named `SERVICE.MODE...`.
    const [, ofBackend] = (cell("svname") === "BACKEND" && /^([^.]+)\./.exec(cell("pxname"))) || [];
    // The backends of domains serve one service after the other, so their servers count.
    const service = ofBackend ?? serviceOfServer(cell("svname"));
    const total = Number(cell("stot"));
    if (service !== undefined && Number.isFinite(total))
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
