import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { waitFor } from "../../../scripts/wait";
import { patience } from "./ceph-lab";

/** A line that ceph-writer.sh has synced. */
interface Synced {
  readonly service: string;
  readonly node: string;
  readonly task: string;
  readonly line: string;
  readonly atMs: number;
}

/** Hears from the writers, so that their word outlives their hosts. */
export class Ledger {
  readonly #all: Synced[] = [];
  readonly #server = createServer((request, response) => {
    const [, service = "", node = "", task = "", number = ""] = (request.url ?? "").split("/");
    this.#all.push({ service, node, task, line: `${task} ${number}`, atMs: performance.now() });
    response.end();
  });

  get url(): string {
    const { address, port } = this.#server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  async listen(address: string): Promise<void> {
    await once(this.#server.listen(0, address), "listening");
  }

  stop(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** The first line of the service from now on that `isAwaited` accepts. */
  next(service: string, isAwaited: (one: Synced) => boolean = () => true): Promise<Synced> {
    const from = this.#all.length;
    return waitFor(`a line of '${service}'`, { ...patience, everyMs: 100 }, () =>
      this.#all.slice(from).find((one) => one.service === service && isAwaited(one)),
    );
  }

  lines(service: string): string[] {
    return this.#all.filter((one) => one.service === service).map(({ line }) => line);
  }

  /** The longest time in which this task has synced nothing, since `sinceMs`. */
  longestPauseMs(task: string, sinceMs: number): number {
    const later = this.#all.filter((one) => one.task === task && one.atMs > sinceMs);
    const times = [sinceMs, ...later.map(({ atMs }) => atMs), performance.now()];
    return Math.max(...times.map((atMs, index) => atMs - (times[index - 1] ?? atMs)));
  }
}

/** The lines that show two writers: a damaged one, or one of a task after its successor's. */
export function intruders(lines: readonly string[]): string[] {
  const tasks: string[] = [];
  return lines.filter((line) => {
    const [, task] = /^([\w.-]+) \d+$/.exec(line) ?? [];
    if (task !== undefined && !tasks.includes(task)) tasks.push(task);
    return task === undefined || task !== tasks.at(-1);
  });
}
