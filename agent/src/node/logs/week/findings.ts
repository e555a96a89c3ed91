/**
 * A line's position is its time and its task. Positions compare as texts and order all lines of a
 * cluster, so one position tells every node where a search goes on.
 */
import type { FoundLine, KeptLine, NodeQuestion } from "../../../ports/log-search";
import { compare, type Period } from "./log-files";

type Order = NodeQuestion["order"];

/** About what JSON adds to a line. */
const overheadBytes = 120;

export function positionOf({ time, task }: Pick<FoundLine, "time" | "task">): string {
  return `${time} ${task}`;
}

/** Comes before every line. */
export function firstPosition(order: Order): string {
  return order === "newest" ? "9" : "0";
}

/** The positions just before and just after the lines of a period, in the order of the search. */
export function edgesOf({ first, last }: Period, order: Order): [begin: string, end: string] {
  return order === "newest" ? [`${last}!`, first] : [first, `${last}!`];
}

export function sizeOf(line: KeptLine & Pick<FoundLine, "before" | "after">): number {
  const { text, before = [], after = [] } = line;
  return [...before, ...after].reduce((sum, one) => sum + sizeOf(one), text.length + overheadBytes);
}

/** The first matches of several files or nodes, as many as fit one page. */
export class Findings {
  lines: FoundLine[] = [];
  /** Matches beyond this position are left to the next page. undefined: none is. */
  upTo: string | undefined;

  constructor(private readonly page: Pick<NodeQuestion, "order" | "limit" | "limitBytes">) {}

  /** Negative if the search comes to `one` first. */
  compare(one: string, other: string): number {
    return this.page.order === "newest" ? compare(other, one) : compare(one, other);
  }

  isBeyond(position: string): boolean {
    return this.upTo !== undefined && this.compare(position, this.upTo) > 0;
  }

  /** Takes all matches that one source has up to a position, or all that it has. */
  add(lines: readonly FoundLine[], upTo?: string): void {
    if (upTo !== undefined && !this.isBeyond(upTo)) this.upTo = upTo;
    else if (lines.length === 0) return;
    const all = [...this.lines, ...lines].sort(
      (a, b) => this.compare(a.time, b.time) || this.compare(a.task, b.task),
    );
    all.length = all.findLastIndex((line) => !this.isBeyond(positionOf(line))) + 1;
    let bytes = 0;
    const end = all.findIndex((line, index) => this.isFull(index + 1, (bytes += sizeOf(line))));
    const last = all[end];
    if (last) this.upTo = positionOf(last);
    this.lines = last ? all.slice(0, end + 1) : all;
  }

  isFull(lines: number, bytes: number): boolean {
    return lines >= this.page.limit || bytes >= this.page.limitBytes;
  }
}
