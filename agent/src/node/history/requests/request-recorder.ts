import { addTo, type RequestReport, type Tally } from "../../../model/requests";
import { Semaphore } from "../../../model/semaphore";
import type { Clock } from "../../../ports/clock";
import type { RequestSeries, UsageQuestion } from "../../../ports/history";
import { readWhole, type Shelf } from "../../../ports/shelf";
import type { RowKeeper } from "../row-keeper";
import type { RowWriter } from "../row-writer";
import { isRow, rowMs, timeOf } from "../usage-rows";
import { rowOf, talliesIn, tallyIn } from "./request-rows";

interface RecorderWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly shelf: Shelf;
  readonly keeper: RowKeeper;
  readonly writer: RowWriter;
}

/** The reports of the open row, so that an agent that is killed loses none. No node has this name. */
const journal = "open.row";

/** Gathers the reports of this node's load balancers into rows. */
export class RequestRecorder {
  private open = new Map<string, Tally>();
  private openMs = 0;
  private readonly turns = new Semaphore(1);

  constructor(private readonly world: RecorderWorld) {}

  /** Continues the row of the agent's last run. */
  recover(): Promise<void> {
    return this.turns.run(async () => {
      const { shelf, writer } = this.world;
      const rows = (await readWhole(shelf, journal)).toString("latin1").split("\n").filter(isRow);
      const storedMs = await writer.write([]);
      for (const row of rows) if (timeOf(row) > storedMs) this.gather(timeOf(row), talliesIn(row));
    });
  }

  add(reports: readonly RequestReport[]): Promise<void> {
    const tallies = new Map<string, Tally>();
    for (const report of reports) addTo(tallies, report.service, report);
    return this.turns.run(async () => {
      const atMs = this.world.clock.wallMs();
      await this.closeBefore(atMs).finally(() => this.gather(atMs, tallies));
      await this.world.shelf.append(journal, Buffer.from(`\n${rowOf(atMs, tallies)}`));
    });
  }

  /** Stores the open row, unless `atMs` is still within its five minutes. */
  closeRow(atMs: number): Promise<void> {
    return this.turns.run(() => this.closeBefore(atMs));
  }

  /** The service's requests on this node, and on the nodes whose rows it keeps. */
  async series({ name, fromMs, toMs, stepMs }: UsageQuestion): Promise<RequestSeries[]> {
    const { self, keeper } = this.world;
    const open = await this.turns.run(() => Promise.resolve(this.openRows()));
    const all: RequestSeries[] = [];
    for (const node of new Set([self, ...(await keeper.nodes())])) {
      const steps = new Map<number, Tally>();
      for await (const rows of keeper.rowsOf(node, fromMs, node === self ? open : []))
        for (const row of rows) {
          const [atMs, tally] = [timeOf(row), tallyIn(row, name)];
          if (tally && atMs < toMs) addTo(steps, atMs - (atMs % stepMs), tally);
        }
      all.push({ node, steps: Array.from(steps, ([atMs, tally]) => ({ atMs, ...tally })) });
    }
    return all;
  }

  private openRows(): string[] {
    return this.open.size === 0 ? [] : [rowOf(this.openMs, this.open)];
  }

  private gather(atMs: number, tallies: ReadonlyMap<string, Tally>): void {
    for (const [service, tally] of tallies) addTo(this.open, service, tally);
    this.openMs = atMs;
  }

  private async closeBefore(atMs: number): Promise<void> {
    if (this.open.size === 0 || Math.floor(atMs / rowMs) === Math.floor(this.openMs / rowMs))
      return;
    const rows = this.openRows();
    this.open = new Map();
    await this.world.writer.write(rows).finally(() => this.world.shelf.remove(journal));
  }
}
