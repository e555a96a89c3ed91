import type { DataSource, LocalCopy } from "../../src/model/volume/order";
import type { Changes } from "../../src/model/volume/standby";
import type { StandbyDriver } from "../../src/ports/volumes";
import type { MemoryVolumes } from "./memory-volumes";

type Arguments<Name extends keyof StandbyDriver> = Parameters<StandbyDriver[Name]>;

export interface StandbyAround {
  readonly disk: MemoryVolumes;
  /** Takes this long, and rejects if the disk is full. */
  write(takesMs: number): Promise<void>;
  alone(id: string, work: () => Promise<void>): Promise<void>;
  /** With `round`, the rows that its cut has set aside. Rejects if the source cannot be reached. */
  read(from: DataSource, round?: string): Promise<number>;
  broken(rule: string): void;
}

/** Each step that writes leaves half-copied rows if the power fails meanwhile. */
export class MemoryStandbyDriver implements StandbyDriver {
  private readonly disk: MemoryVolumes;

  constructor(private readonly around: StandbyAround) {
    this.disk = around.disk;
  }

  lack = (): Promise<string | undefined> => Promise.resolve(this.disk.lack);
  isCramped = (): Promise<boolean> => Promise.resolve(this.disk.isCramped);
  endRound = (): Promise<void> => Promise.resolve();

  async scan({ id }: LocalCopy, _round: string, base = ""): Promise<Changes> {
    await this.around.write(20);
    const rows = this.rowsOf(id);
    const { cuts, scanMs } = this.disk;
    for (const key of cuts.keys())
      if (key.startsWith(id) && key !== `${id}/${base}`) cuts.delete(key);
    return { ...(cuts.get(`${id}/${base}`) === rows ? { changedKiB: 0 } : changed(rows)), scanMs };
  }

  async cut(...[copies, round, still]: Arguments<"cut">): Promise<Changes[]> {
    let rows: number[] = [];
    await still(async () => {
      rows = copies.map(({ id }) => this.rowsOf(id));
      await this.around.write(this.disk.cutMs);
      // A task that starts meanwhile fails the cut afterwards.
      rows = copies.map(({ id }, index) =>
        this.rowsOf(id) === rows[index] ? this.rowsOf(id) : NaN,
      );
    });
    if (rows.some(Number.isNaN))
      this.around.broken(`the cut of round ${round} is not of one moment`);
    for (const [index, { id }] of copies.entries())
      this.disk.cuts.set(`${id}/${round}`, rows[index] ?? NaN);
    return rows.map(changed);
  }

  prepare({ id }: LocalCopy, isFirst: boolean): Promise<void> {
    if (isFirst) this.disk.touching("overwritten", id);
    (isFirst ? this.disk.data : this.disk.incoming).set(id, NaN);
    return Promise.resolve();
  }

  fetch(...[{ id }, from, { round, isCut, isFirst }]: Arguments<"fetch">): Promise<void> {
    return this.around.alone(id, async () => {
      await this.around.write(isFirst && !isCut ? 2000 : 200);
      const rows = await this.around.read(from, isCut ? round : undefined);
      if (isCut) (isFirst ? this.disk.data : this.disk.incoming).set(id, rows);
    });
  }

  apply({ id }: LocalCopy): Promise<void> {
    return this.around.alone(id, async () => {
      this.disk.touching("overwritten", id);
      this.disk.data.set(id, NaN);
      await this.around.write(200);
      this.disk.data.set(id, this.disk.incoming.get(id) ?? NaN);
    });
  }

  clear({ id }: LocalCopy): Promise<void> {
    this.disk.incoming.delete(id);
    return Promise.resolve();
  }

  async isEqual({ id }: LocalCopy, from: DataSource): Promise<boolean> {
    await this.around.write(1000);
    return (await this.around.read(from)) === this.disk.data.get(id);
  }

  private rowsOf(id: string): number {
    const rows = this.disk.data.get(id);
    if (rows === undefined) throw new Error("its data is missing");
    return rows;
  }
}

function changed(rows: number): Changes {
  return { amount: { files: Math.min(rows, 1), kiB: rows }, changedKiB: 1 };
}
