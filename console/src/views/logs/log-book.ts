import type { LogLine } from "../../contract";
import { withoutEscapes } from "../../text/words";

export const linesKept = 10_000;
const lineCharactersMax = 4000;

export interface KeptLine extends Pick<LogLine, "text"> {
  /** Rises in the order of arrival. */
  readonly number: number;
  /** undefined: the line is of plain output, which has only its text. */
  readonly origin?: Omit<LogLine, "text"> | undefined;
}

/** The newest lines of several tasks, in the order of their times. */
export class LogBook {
  private kept: readonly KeptLine[] = [];
  private count = 0;
  private known = new Map<string, number>();

  get lines(): readonly KeptLine[] {
    return this.kept;
  }

  /** A new connection repeats the tail of each task. Lines that the book has are then left out. */
  expectRepeats(): void {
    this.known = new Map();
    for (const { origin, text } of this.kept) {
      const key = keyOf(origin, text);
      this.known.set(key, (this.known.get(key) ?? 0) + 1);
    }
  }

  add(lines: readonly LogLine[]): void {
    const fresh = lines
      .map(({ text, ...origin }) => this.lineOf(text, origin))
      .filter((line) => !this.takeRepeat(line));
    // The sort is stable, so lines of one millisecond keep their order.
    this.keep([...this.kept, ...fresh].sort((a, b) => timeOf(a) - timeOf(b)));
  }

  addText(texts: readonly string[]): void {
    this.keep([...this.kept, ...texts.map((text) => this.lineOf(text))]);
  }

  private keep(lines: readonly KeptLine[]): void {
    this.kept = lines.slice(-linesKept);
  }

  private lineOf(raw: string, origin?: KeptLine["origin"]): KeptLine {
    const text = withoutEscapes(raw);
    const shown = text.length > lineCharactersMax ? `${text.slice(0, lineCharactersMax)}…` : text;
    return { number: this.count++, text: shown, origin };
  }

  private takeRepeat({ origin, text }: KeptLine): boolean {
    const key = keyOf(origin, text);
    const left = this.known.get(key) ?? 0;
    if (left > 0) this.known.set(key, left - 1);
    return left > 0;
  }
}

function keyOf(origin: KeptLine["origin"], text: string): string {
  return `${origin?.task ?? ""} ${origin?.atMs ?? 0} ${text}`;
}

function timeOf({ origin }: KeptLine): number {
  return origin?.atMs ?? 0;
}

interface LogFilter {
  /** An exact text in any case, as in the search of the last week. */
  readonly text: string;
  /** '': of every task, and of both streams. */
  readonly task: string;
  readonly stream: string;
}

export function filterLines(lines: readonly KeptLine[], filter: LogFilter): KeptLine[] {
  const wanted = filter.text.toLowerCase();
  return lines.filter(
    ({ text, origin }) =>
      (filter.task === "" || origin?.task === filter.task) &&
      (filter.stream === "" || origin?.stream === filter.stream) &&
      (wanted === "" || text.toLowerCase().includes(wanted)),
  );
}

/** Finds and captures the text, letter for letter. */
export function patternOf(text: string, flags: "i" | ""): RegExp {
  return new RegExp(`(${text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&")})`, flags);
}

/** Covers clocks that differ between nodes, and lines that were still on their way. */
const overlapMs = 10_000;
const resumedTail = 1000;

/** After a break, asks for what was written meanwhile, which may be more than the first tail. */
export function resumedPath(path: string, { lines }: LogBook): string {
  const lastMs = lines.at(-1)?.origin?.atMs;
  if (lastMs === undefined) return path;
  const since = new Date(lastMs - overlapMs).toISOString();
  const query = new URLSearchParams({ tail: String(resumedTail), since });
  return `${path.replace(/\?.*/, "")}?${query.toString()}`;
}
