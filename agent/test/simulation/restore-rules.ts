/**
 * The rules for users' data (docs/decisions) that concern restores and backups. As those in
 * volume-rules.ts, they are held against what containers and disks do.
 */
import type { Volume } from "../../src/model/volume/record";

/** A container's use of one copy. */
type Use = Readonly<Record<"volume" | "task" | "key" | "source", string>>;

export class RestoreRules {
  /** Copies that an operator has asked to delete. */
  readonly dismissed = new Set<string>();
  /** Copies that a restore job has filled to its end, and that no task has had yet. */
  private readonly filled = new Set<string>();
  /** Copies that a task has had. */
  private readonly served = new Set<string>();
  /** Copies whose tasks a restore has ended. */
  private readonly replaced = new Set<string>();

  constructor(
    private readonly broken: string[],
    private readonly volumeOf: (name: string) => Volume | undefined,
  ) {}

  jobFilled(source: string): void {
    this.filled.add(source);
  }

  /** Returns whether the task is the first on restored data. */
  writerStarts({ volume, task, key, source }: Use): boolean {
    const [first] = this.volumeOf(volume)?.states ?? [];
    const isAwaited = first?.restore !== undefined || this.filled.has(first?.copy?.id ?? "");
    if (
      isAwaited &&
      key !== `${volume}/0` &&
      !this.served.has(source) &&
      !this.isRetired(volume, source)
    )
      this.broken.push(`data rule 1: ${task} starts empty before the restored member`);
    this.served.add(source);
    return this.filled.delete(source);
  }

  writerStops({ volume, task, source }: Use): void {
    if (!this.isRetired(volume, source)) return;
    this.replaced.add(source);
    const { id = "" } = this.volumeOf(volume)?.states[0]?.copy ?? {};
    if (!this.filled.has(id) && !this.served.has(id))
      this.broken.push(`data rule 1: ${task} is stopped before its replacement is proven`);
  }

  removed(source: string): void {
    if (this.replaced.has(source) && !this.dismissed.has(source))
      this.broken.push(`data rule 1: copy ${source} is removed, so its restore cannot be undone`);
  }

  /** `copy`: the copy whose snapshot the job has saved. */
  backedUp({ task }: Use, copy: string, hadRows: boolean): void {
    if (hadRows && !this.served.has(copy) && !this.filled.has(copy))
      this.broken.push(`data rule 2: ${task} saves a copy that never held the volume's data`);
  }

  /** Whether a restore has put other data in its place. */
  isRetired(volume: string, source: string): boolean {
    return (this.volumeOf(volume)?.states ?? []).some(({ old }) =>
      old.some(({ id, restoreId }) => id === source && restoreId !== undefined),
    );
  }
}
