/**
 * The rules for users' data that concern restores and backups, by their numbers in
 * docs/decisions/0050. As those in volume-rules.ts, they are held against what containers and disks do.
 */
import type { Volume } from "../../src/model/volume/record";
import { runVariables } from "../../src/model/volume/run-variables";

/** A container's use of one copy. */
type Use = Readonly<Record<"volume" | "task" | "key" | "source", string>>;

export class RestoreRules {
  /** Copies that an operator has asked to delete. */
  readonly dismissed = new Set<string>();
  /** By the volume and the task of a restore job that has run to its end: the rows that it wrote. */
  private readonly filled = new Map<string, number>();
  /** Copies that restic has filled. */
  private readonly restored = new Set<string>();
  /** Copies that a refresh has filled. The next refresh may delete them. */
  private readonly refreshed = new Set<string>();
  /** Restores on whose data a task has started. */
  private readonly begun = new Set<string>();
  /** Copies that a task has had. */
  private readonly served = new Set<string>();
  /** Copies whose tasks a restore has ended. */
  private readonly replaced = new Set<string>();

  constructor(
    private readonly broken: string[],
    private readonly volumeOf: (name: string) => Volume | undefined,
  ) {}

  /** A restore to a time is proven only by its replay, and a drill never replaces any data. */
  runSucceeded(
    { volume, task, source }: Use,
    env: Readonly<Record<string, string>>,
    rows: number,
  ): void {
    const isCheck = runVariables.check in env;
    if (this.served.has(source))
      this.broken.push(`data rule 1: ${task} changes copy ${source}, which a service has had`);
    if (isCheck && !this.restored.has(source))
      this.broken.push(`data rule 4: ${task} checks copy ${source}, which restic has not filled`);
    this.restored.add(source);
    if (task.startsWith("refresh-")) this.refreshed.add(source);
    if (runVariables.drill in env || (runVariables.time in env && !isCheck)) return;
    this.filled.set(`${volume} ${task}`, rows);
  }

  /** Returns whether the task is the first on restored data. */
  writerStarts({ volume, task, key, source }: Use, rows: number): boolean {
    const restore = this.restoreOf(volume);
    const isKnown = this.served.has(source);
    this.served.add(source);
    if (
      restore === undefined ||
      this.begun.has(`${volume} ${restore}`) ||
      this.isRetired(volume, source)
    )
      return false;
    if (key !== `${volume}/0`) {
      if (!isKnown)
        this.broken.push(`data rule 1: ${task} starts empty before the restored member`);
      return false;
    }
    this.begun.add(`${volume} ${restore}`);
    const restored = this.rowsOf(volume, restore);
    if (restored !== undefined && rows !== restored)
      this.broken.push(`data rule 4: ${task} finds ${rows} of the ${restored} restored rows`);
    return restored !== undefined;
  }

  writerStops({ volume, task, source }: Use): void {
    if (!this.isRetired(volume, source)) return;
    this.replaced.add(source);
    if (this.rowsOf(volume, this.restoreOf(volume) ?? "none") === undefined)
      this.broken.push(`data rule 1: ${task} is stopped before its replacement is proven`);
  }

  removed(source: string): void {
    if (this.replaced.has(source) && !this.dismissed.has(source) && !this.refreshed.has(source))
      this.broken.push(`data rule 1: copy ${source} is removed, so its restore cannot be undone`);
  }

  /** `hadRows`: some task has written to the volume. */
  backedUp({ task }: Use, rows: number, hadRows: boolean): void {
    if (hadRows && !(rows > 0)) this.broken.push(`data rule 2: ${task} saves an empty copy`);
  }

  /** Whether a restore has put other data in its place. */
  isRetired(volume: string, source: string): boolean {
    return (this.volumeOf(volume)?.states ?? []).some(({ old }) =>
      old.some(({ id, restoreId }) => id === source && restoreId !== undefined),
    );
  }

  private restoreOf(volume: string): string | undefined {
    return this.volumeOf(volume)?.states[0]?.restoreId;
  }

  /** The id of a restore is part of the id of its first run. The volumes of a refresh share it. */
  private rowsOf(volume: string, restore: string): number | undefined {
    return [...this.filled].findLast(
      ([key]) => key.startsWith(`${volume} `) && key.includes(restore),
    )?.[1];
  }
}
