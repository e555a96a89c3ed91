import { Semaphore } from "../../model/semaphore";
import type { Clock } from "../../ports/clock";
import { weekMs } from "../../ports/history";
import { outputTimeOf } from "../../ports/output-copies";
import { isPlain, readWhole, type Shelf } from "../../ports/shelf";
import { isRow, rowMs, timeOf } from "./usage-rows";

interface KeeperWorld {
  readonly clock: Clock;
  readonly shelf: Shelf;
  /** The limit for the rows of one node on one day. */
  readonly dayBytes: number;
}

/** Keeps rows of figures as `NODE/2026-01-01`: this node's own, and those that others send. */
export class RowKeeper {
  private readonly turns = new Semaphore(1);
  /** By node: the time of its last row. */
  private readonly lastMs = new Map<string, number>();

  constructor(private readonly world: KeeperWorld) {}

  /** Appends the rows that are new, and returns the time of the last one. 0: there is none. */
  async keep(node: string, rows: readonly string[]): Promise<number> {
    if (!isPlain(node)) throw new Error(`'${node}' is not the name of a node`);
    return this.turns.run(async () => {
      const lastMs = await this.lastOf(node);
      const fresh = rows.filter((row) => isRow(row) && timeOf(row) > lastMs);
      for (const day of new Set(fresh.map((row) => dayOf(timeOf(row)))))
        await this.append(
          node,
          day,
          fresh.filter((row) => dayOf(timeOf(row)) === day),
        );
      return this.lastMs.get(node) ?? 0;
    });
  }

  /**
   * The node's rows from this time on, a day at a time.
   * @param open its row that was not on disk yet. It comes last, unless it has been stored since.
   */
  async *rowsOf(node: string, fromMs: number, open: string[] = []): AsyncGenerator<string[]> {
    let lastMs = 0;
    for (const day of (await this.daysOf(node)).filter((one) => one >= dayOf(fromMs))) {
      const rows = (await this.read(node, day)).filter((row) => timeOf(row) >= fromMs);
      lastMs = Math.max(
        lastMs,
        ...rows.map(timeOf).filter((ms) => ms <= this.world.clock.wallMs()),
      );
      yield rows;
    }
    yield open.filter((row) => timeOf(row) > lastMs);
  }

  /** Removes the days that ended more than a week ago. */
  tidy(): Promise<void> {
    const { shelf, clock } = this.world;
    return this.turns.run(async () => {
      for (const node of await this.nodes()) {
        const days = await this.daysOf(node);
        const old = days.filter((day) => day < dayOf(clock.wallMs() - weekMs));
        for (const day of old) await shelf.remove(`${node}/${day}`);
        if (old.length === days.length) await shelf.remove(node);
      }
    });
  }

  private async append(node: string, day: string, rows: readonly string[]): Promise<void> {
    const { shelf, dayBytes } = this.world;
    // The line break comes first, so that a row that a crash has cut off spoils no other.
    const data = Buffer.from(`\n${rows.join("\n")}`);
    const held = (await shelf.list(node)).find(({ name }) => name === day)?.bytes ?? 0;
    if (held + data.length > dayBytes)
      throw new Error(
        `the usage of ${node} on ${day} exceeds ${dayBytes} bytes, so the rest of the day is not kept: run fewer services on that node`,
      );
    await shelf.append(`${node}/${day}`, data);
    this.lastMs.set(node, Math.max(...rows.map(timeOf)));
  }

  /** Ignores rows from the future, so that a clock that was once wrong does not block later ones. */
  private async lastOf(node: string): Promise<number> {
    const latestMs = this.world.clock.wallMs() + rowMs;
    const known = this.lastMs.get(node) ?? Infinity;
    if (known <= latestMs) return known;
    const day = (await this.daysOf(node)).findLast((one) => one <= dayOf(latestMs));
    const times = day === undefined ? [] : (await this.read(node, day)).map(timeOf);
    const lastMs = Math.max(0, ...times.filter((atMs) => atMs <= latestMs));
    this.lastMs.set(node, lastMs);
    return lastMs;
  }

  async nodes(): Promise<string[]> {
    return (await this.world.shelf.list("")).map(({ name }) => name).filter(isPlain);
  }

  private async daysOf(node: string): Promise<string[]> {
    return (await this.world.shelf.list(node)).map(({ name }) => name).sort();
  }

  private async read(node: string, day: string): Promise<string[]> {
    const data = await readWhole(this.world.shelf, `${node}/${day}`);
    return data.toString("latin1").split("\n").filter(isRow);
  }
}

function dayOf(atMs: number): string {
  return outputTimeOf(atMs).slice(0, "2026-01-01".length);
}
