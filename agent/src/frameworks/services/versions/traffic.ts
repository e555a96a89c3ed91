/** A load balancer's counters for one server: an instance's address and port. */
export interface ServerFigures {
  /** A later instance takes over the slot with its numbers. */
  readonly slot: string;
  readonly server: string;
  readonly requests: number;
  /** Answers with 5xx, broken answers, refused connections, and what another server had to answer. */
  readonly errors: number;
}

/** Fewer errors than this say nothing. */
const errorsLeast = 5;
/** The new version may have this many times as many errors as the old one. */
const timesWorse = 2;
const shareLeast = 0.02;

/** Reads HAProxy's statistics as CSV. Each row gives its cells by the names of their columns. */
export function csvRows(csv: string): ((column: string) => string)[] {
  const [head = "", ...lines] = csv.split("\n");
  const columns = new Map(
    head
      .replace(/^# /, "")
      .split(",")
      .map((name, index) => [name, index]),
  );
  return lines.map((line) => {
    const cells = line.split(",");
    return (name) => cells[columns.get(name) ?? -1] ?? "";
  });
}

/** Rows that are not about a server are left out. */
export function readServers(csv: string): ServerFigures[] {
  return csvRows(csv).flatMap((cell) => {
    const server = cell("addr");
    if (!/^[0-9.]+:[0-9]+$/.test(server)) return [];
    const sum = (...names: string[]): number =>
      names.reduce((total, name) => total + (Number(cell(name)) || 0), 0);
    const errors = sum("hrsp_5xx", "econ", "eresp", "wretr");
    return [{ slot: `${cell("pxname")}/${cell("svname")}`, server, requests: sum("stot"), errors }];
  });
}

/** Adds up what load balancers have counted since they were first asked. */
export class Traffic {
  private readonly first = new Map<string, ServerFigures>();
  private readonly last = new Map<string, ServerFigures>();

  /** `balancer`: the load balancer's task. */
  take(balancer: string, figures: readonly ServerFigures[]): void {
    for (const one of figures) {
      const key = `${balancer} ${one.slot} ${one.server}`;
      if (!this.first.has(key)) this.first.set(key, one);
      this.last.set(key, one);
    }
  }

  of(servers: ReadonlySet<string>): { readonly requests: number; readonly errors: number } {
    let [requests, errors] = [0, 0];
    for (const [key, { server, ...last }] of this.last) {
      const first = this.first.get(key);
      if (!first || !servers.has(server)) continue;
      requests += last.requests - first.requests;
      errors += last.errors - first.errors;
    }
    return { requests, errors };
  }
}

/** Why the new version is worse than the old one. undefined: it is not, as far as can be told. */
export function compareTraffic(
  traffic: Traffic,
  canary: ReadonlySet<string>,
  old: ReadonlySet<string>,
): string | undefined {
  const [fresh, before] = [traffic.of(canary), traffic.of(old)];
  const shareOf = ({ requests, errors }: typeof fresh): number => errors / Math.max(1, requests);
  const allowed = Math.max(shareLeast, shareOf(before) * timesWorse);
  if (fresh.errors < errorsLeast || shareOf(fresh) <= allowed) return undefined;
  return `${fresh.errors} of ${fresh.requests} requests to the canary failed, and ${before.errors} of ${before.requests} to the old version`;
}
