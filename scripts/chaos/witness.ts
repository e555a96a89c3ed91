import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** A start of a job's container. */
export interface Start {
  readonly job: string;
  /** The time that its run stands for. */
  readonly timeMs: number;
  readonly task: string;
}

/** A line that its writer has synced to the volume. */
export interface Line {
  readonly number: number;
  readonly writer: string;
}

/** What containers have said about their own work. */
export interface Testimony {
  /** By a random mark of each start. */
  readonly starts: ReadonlyMap<string, Start>;
  readonly lines: readonly Line[];
  /** By calling task: the id of the task that answered each call through the link, or `failed`. */
  readonly calls: ReadonlyMap<string, readonly string[]>;
}

/**
 * A server outside the cluster to which the containers of `programs` report, so that the rules do
 * not depend on Covey's own account.
 */
export class Witness implements Testimony {
  readonly starts = new Map<string, Start>();
  readonly lines: Line[] = [];
  readonly calls = new Map<string, string[]>();
  /** The load that the service `gauge` reports. */
  load = 0;
  readonly #server = createServer((request, answer) => {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://witness");
    this.#hear(pathname, searchParams);
    answer.end(String(this.load));
  });

  /** @returns its URL */
  async listen(address: string): Promise<string> {
    await once(this.#server.listen(0, address), "listening");
    return `http://${address}:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  #hear(path: string, query: URLSearchParams): void {
    const said = (name: string): string => query.get(name) ?? "";
    const task = said("task");
    if (path === "/started")
      this.starts.set(said("mark"), { job: said("job"), timeMs: Date.parse(said("time")), task });
    else if (path === "/synced")
      this.lines.push({ number: Number(said("number")), writer: said("writer") });
    else if (path === "/called")
      this.calls.set(task, [...(this.calls.get(task) ?? []), ...query.getAll("answer")]);
  }
}
