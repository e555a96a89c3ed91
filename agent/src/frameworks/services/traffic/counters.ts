/** The one reader of HAProxy's statistics. Canaries and autoscaling both judge by its differences. */
import { grouped } from "../../../model/groups";
import { serviceOfServer } from "../../../model/routes";

interface Counted {
  readonly requests: number;
  /** Answers with 5xx, broken answers, refused connections, and what another server had to answer. */
  readonly errors: number;
}

/** A load balancer's counts for one server or backend, since its start. */
export interface Row extends Counted {
  /** A later instance or service may take over a slot, with its numbers. */
  readonly slot: string;
  readonly service: string;
  /**
   * `ADDRESS:PORT`. undefined: the row is a backend's. It also counts the requests that found no
   * server, and those of servers that have left.
   */
  readonly server: string | undefined;
  /** Requests, streams and connections that are open. */
  readonly open: number;
  /** How many of them are short requests, on average. */
  readonly short: number;
}

/** A request that is answered within this time ends within an instance's usual grace period. */
const shortMs = 1000;

/** Reads HAProxy's CSV. Rows that belong to no service are left out. */
export function readRows(csv: string): Row[] {
  const [head = "", ...lines] = csv.split("\n");
  const names = head.replace(/^# /, "").split(",");
  const columns = new Map(names.map((name, at) => [name, at]));
  const all = lines.map((line) => {
    const cells = line.split(",");
    return (name: string): string => cells[columns.get(name) ?? -1] ?? "";
  });
  return [...grouped(all, (cell) => cell("pxname"))].flatMap(([backend, rows]) => {
    // The backend of a rule is named `SERVICE.MODE`. That of a domain is lent to its servers' service.
    const service =
      /^([^.]+)\./.exec(backend)?.[1] ??
      rows.map((cell) => serviceOfServer(cell("svname"))).find(Boolean);
    return service === undefined ? [] : rows.flatMap((cell) => rowOf(service, cell));
  });
}

function rowOf(service: string, cell: (name: string) => string): Row | [] {
  const server = cell("svname") === "BACKEND" ? undefined : cell("addr");
  const sum = (...names: string[]): number =>
    names.reduce((total, name) => total + (Number(cell(name)) || 0), 0);
  // A free slot has no address.
  if (server === "" || !/^\d+$/.test(cell("stot"))) return [];
  return {
    slot: `${cell("pxname")}/${cell("svname")}`,
    service,
    server,
    requests: sum("stot"),
    errors: sum("hrsp_5xx", "econ", "eresp", "wretr"),
    open: sum("scur"),
    // Little's law. A stream counts in `rtime` only until its headers have come.
    short: sum("rtime") < shortMs ? (sum("rate") * sum("rtime")) / 1000 : 0,
  };
}

/** A row's counts since it was last seen. */
export interface Growth extends Counted, Pick<Row, "server"> {
  readonly tookMs: number;
}

/** HAProxy hides a server that is not ready. When it returns within this time, it counts on. */
const keptMs = 60_000;

/** Takes differences for each row, because a sum would jump whenever a row comes or goes. */
export class Counters {
  private readonly last = new Map<string, Counted & { readonly atMs: number }>();

  /**
   * A row that is new, or has begun anew, has no growth yet.
   * @param balancer the load balancer's task
   */
  take(balancer: string, rows: readonly Row[], atMs: number): Growth[] {
    for (const [key, seen] of this.last) if (atMs - seen.atMs > keptMs) this.last.delete(key);
    return rows.flatMap(({ slot, service, server, requests, errors }) => {
      const key = [balancer, slot, service, server].join(" ");
      const before = this.last.get(key);
      this.last.set(key, { requests, errors, atMs });
      if (!before || requests < before.requests) return [];
      const tookMs = atMs - before.atMs;
      return {
        server,
        tookMs,
        requests: requests - before.requests,
        errors: errors - before.errors,
      };
    });
  }
}
