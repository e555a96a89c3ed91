import type { HistoryCalls } from "../../ports/history";
import type { Neighbours } from "../kit/neighbours";
import type { RowKeeper } from "./row-keeper";

/** Keeps a message small, also where a row has hundreds of services. */
const rowsAtOnce = 24;

/** Stores this node's rows here and on its neighbour. */
export class RowWriter {
  /** The neighbour that has all rows but `unsent`. */
  private supplied: string | undefined;
  private unsent: string[] = [];

  constructor(
    private readonly keeper: RowKeeper,
    private readonly neighbours: Neighbours<HistoryCalls>,
    private readonly call: "keepUsage" | "keepRequests",
  ) {}

  /** Returns the time of the last stored row. */
  write(rows: readonly string[]): Promise<number> {
    this.unsent.push(...rows);
    return this.keeper.keep(this.neighbours.self, rows);
  }

  /** Sends the neighbour the rows that it lacks. */
  async share(): Promise<void> {
    const { keeper, neighbours, supplied, unsent } = this;
    const to = neighbours.next();
    this.supplied = undefined;
    this.unsent = [];
    if (to === undefined) return;
    const send = (rows: readonly string[]) => neighbours.ask(to, this.call, { rows });
    if (to !== supplied) {
      const { lastMs } = await send([]);
      for await (const rows of keeper.rowsOf(neighbours.self, lastMs + 1))
        while (rows.length > 0) await send(rows.splice(0, rowsAtOnce));
    }
    if (unsent.length > 0) await send(unsent);
    this.supplied = to;
  }
}
