import type { Clock } from "../../ports/clock";
import type { UsageFigures, UsageQuestion, UsageSeries } from "../../ports/history";
import type { RowKeeper } from "./row-keeper";
import type { RowWriter } from "./row-writer";
import { Means, pointsIn, rowMs, rowOf } from "./usage-rows";

interface RecorderWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly keeper: RowKeeper;
  readonly writer: RowWriter;
}

/** Gathers this node's samples into rows. */
export class UsageRecorder {
  private means = new Means();
  private sampledMs = 0;

  constructor(private readonly world: RecorderWorld) {}

  /** The row that still takes samples, if it has any. */
  private openRows(): string[] {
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
    const rows = this.openRows();
    this.means = new Means();
    await this.world.writer.write(rows);
  }

  /** The subject's usage on this node, and on the nodes whose rows it keeps. */
  async series(question: UsageQuestion): Promise<UsageSeries[]> {
    const { self, keeper } = this.world;
    const open = this.openRows();
    const all: UsageSeries[] = [];
    for (const node of new Set([self, ...(await keeper.nodes())])) {
      if (question.kind === "node" && question.name !== node) continue;
      const rows: string[] = [];
      for await (const some of keeper.rowsOf(node, question.fromMs, node === self ? open : []))
        rows.push(...some);
      all.push({ node, points: pointsIn(rows, question) });
    }
    return all;
  }
}
