import type { CopyState } from "../../../ports/output-copies";
import type { OutputLine } from "../../../ports/task-output";

/**
 * The last lines of a copy, by their times. The engine returns them again when reading goes on
 * there. Counting them is exact even if stdout and stderr were recorded in another order than that
 * of their times.
 */
export class KnownLines {
  /** The oldest of them. undefined: the copy is empty. */
  readonly since: string | undefined;
  private readonly left: Map<string, number>;
  private isFound = false;

  constructor(last: CopyState["last"]) {
    this.left = new Map(last.map(({ time, lines }) => [time, lines]));
    this.since = last.map(({ time }) => time).sort()[0];
  }

  /** The lines that the copy lacks. */
  lacked(lines: readonly OutputLine[]): readonly OutputLine[] {
    return this.left.size === 0 ? lines : lines.filter(({ time }) => !this.has(time));
  }

  /** Whether output is missing between the copy and the lines that `lacked` was given first. */
  get isGap(): boolean {
    return this.since !== undefined && !this.isFound;
  }

  private has(time: string): boolean {
    const lines = this.left.get(time);
    const isKnown = lines !== undefined || (this.since !== undefined && time < this.since);
    this.isFound ||= isKnown;
    if (lines === 1) this.left.delete(time);
    else if (lines !== undefined) this.left.set(time, lines - 1);
    return isKnown;
  }
}
