import type { Clock } from "../../ports/clock";
import type { Neighbours, UsageFigures } from "../../ports/history";
import type { UsageKeeper } from "./usage-keeper";
import { Means, rowMs, rowOf } from "./usage-rows";

interface RecorderWorld {
  readonly clock: Clock;
  readonly keeper: UsageKeeper;
  readonly neighbours: Neighbours;
}

/** Gathers this node's samples into rows, and stores each row here and on the neighbour. */
export class UsageRecorder {
  private means = new Means();
  private sampledMs = 0;
  /** The neighbour that has all rows but `unsent`. */
  private supplied: string | undefined;
  private unsent: string[] = [];

  constructor(private readonly world: RecorderWorld) {}

  /** The row that still takes samples, if it has any. */
  openRows(): string[] {
    return this.means.samples === 0 ? [] : [rowOf(this.sampledMs, this.means)];
  }

  async add(sample: ReadonlyMap<string, UsageFigures>): Promise<void> {
    if (sample.size === 0) return;
    const nowMs = this.world.clock.wallMs();
    const isNewRow = Math.floor(nowMs / rowMs) !== Math.floor(this.sampledMs / rowMs);
    const stored = isNewRow ? this.closeRow() : undefined;
    this.means.add(sample);
    this.sampledMs = nowMs;
    await stored;
  }

  async closeRow(): Promise<void> {
    const { keeper, neighbours } = this.world;
    const rows = this.openRows();
    this.means = new Means();
    this.unsent.push(...rows);
    await keeper.keep(neighbours.self, rows);
  }

  /** Sends the neighbour the rows that it lacks. */
  async share(): Promise<void> {
    const { keeper, neighbours } = this.world;
    const { supplied, unsent } = this;
    const to = neighbours.next();
    this.supplied = undefined;
    this.unsent = [];
    if (to === undefined) return;
    const send = (rows: readonly string[]) => neighbours.ask(to, "keepUsage", { rows });
    if (to !== supplied) {
      const { lastMs } = await send([]);
      for await (const rows of keeper.rowsOf(neighbours.self, lastMs + 1)) await send(rows);
    }
    if (unsent.length > 0) await send(unsent);
    this.supplied = to;
  }
}
