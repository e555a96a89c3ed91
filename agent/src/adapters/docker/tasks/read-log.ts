/**
 * Reads a container's log without losing lines in silence. The engine's own `follow` drops lines at
 * a rotation and may end or stall there, whereas a plain read sees all files at once. So a followed
 * stream only tells when there is news, and plain reads fetch the lines after the last one shown.
 */
import type { LinePlace, LogNews, PlacedLine } from "../../../ports/log-search";
import { fullLogNotice, type OutputLine } from "../../../ports/task-output";

type Lines = readonly OutputLine[];
type Placed = readonly PlacedLine[];

export interface LogPart {
  /** The number of last lines. undefined: all. */
  readonly tail?: number | undefined;
  /** Seconds since 1970, with a fraction. */
  readonly since?: string | undefined;
}

/** One container's log as the engine serves it, with both streams. */
export interface EngineLog {
  open(
    part: LogPart & { readonly follow: boolean },
    signal: AbortSignal,
  ): Promise<AsyncIterable<Lines>>;
  isRunning(): Promise<boolean>;
  /** The pause between two reads. */
  rest(): Promise<void>;
  /** Calls `then` once a silent stream may have stalled. Returns a function that cancels the call. */
  afterSilence(then: () => void): () => void;
  /** A log of this size may have dropped its oldest file. */
  readonly fullBytes: number;
}

/** The engine has failed to read its own files, and has ended the stream with the reason. */
export class EngineReadError extends Error {}

/** The engine reads a tail from the end of the log, so a short one is cheap. */
const [shortTail, ...longerTails] = [128, 1024, 8192, 65_536] as const;
/** The engine stores each line as JSON, with its stream and time. */
const overheadBytes = 72;

const gapText = Buffer.from(
  "(output is missing here: the container wrote more than its log keeps)",
);

/** `stream` chooses the container's lines. A line that tells of a gap comes in each stream. */
export async function* readLog(
  log: EngineLog,
  query: LogPart & { readonly follow: boolean; readonly stream: "stdout" | "stderr" | "both" },
  signal: AbortSignal,
): AsyncGenerator<Lines> {
  const { follow, stream } = query;
  const reader = new LogReader(log, query, stream === "stdout" ? "stdout" : "stderr", signal);
  const chosen = async function* (): AsyncGenerator<Lines> {
    for await (const all of reader.news()) {
      const lines = stream === "both" ? all : all.filter((line) => line.stream === stream);
      if (lines.length > 0) yield lines;
    }
  };
  while (follow && (await log.isRunning())) {
    const over = new AbortController();
    try {
      // The last line arrives once the engine has begun to follow, so no line falls in between.
      const either = AbortSignal.any([signal, over.signal]);
      const bell = new Bell(await log.open({ follow, tail: 1 }, either));
      do yield* chosen();
      while (await bell.rings(log));
    } finally {
      over.abort();
    }
  }
  yield* chosen();
}

export interface NewsQuery {
  readonly last: LinePlace | undefined;
  readonly created: string;
  /** Only this many last lines are read. undefined: as many as it takes. */
  readonly most?: number | undefined;
}

/** The lines after `last`, or all lines of a container that was made at `created`. */
export async function* readNews(
  log: EngineLog,
  { last, created, most }: NewsQuery,
  signal: AbortSignal,
): AsyncGenerator<LogNews> {
  const reader = new LogReader(log, { tail: most }, "stderr", signal);
  reader.last = last;
  reader.most = most;
  let first: string | undefined;
  let hasDropped = false;
  for await (const lines of reader.news()) {
    const isNotice = lines[0]?.number === 0;
    if (isNotice) hasDropped = true;
    else first ??= lines[0]?.time;
    if (hasDropped && first !== undefined) {
      hasDropped = false;
      yield { dropped: { first: (last ?? { time: created }).time, last: first } };
    }
    if (!isNotice) yield { lines };
  }
}

/** Drains a followed log, and remembers only that something has arrived. */
class Bell {
  private hasRung = false;
  private isOver = false;
  private wake: () => void = () => undefined;
  private readonly drained: Promise<void>;

  constructor(stream: AsyncIterable<Lines>) {
    this.drained = this.drain(stream);
    // The failure is thrown by `rings`, unless the reader has left.
    this.drained.catch(() => undefined);
  }

  /** Resolves with true when there is news, and with false when the stream has ended or stalled. */
  async rings(log: EngineLog): Promise<boolean> {
    await log.rest();
    if (!this.hasRung && !this.isOver && !(await this.wakes(log))) return false;
    this.hasRung = false;
    if (this.isOver) await this.drained;
    return !this.isOver;
  }

  private wakes(log: EngineLog): Promise<boolean> {
    return new Promise((resolve) => {
      const cancel = log.afterSilence(() => resolve(false));
      this.wake = () => {
        cancel();
        resolve(true);
      };
    });
  }

  private async drain(stream: AsyncIterable<Lines>): Promise<void> {
    try {
      for await (const lines of stream) {
        this.hasRung ||= lines.length > 0;
        this.wake();
      }
    } catch (error) {
      // Following fails when a file rotates away. A lasting fault also fails the next plain read.
      if (!(error instanceof EngineReadError)) throw error;
    } finally {
      this.isOver = true;
      this.wake();
    }
  }
}

/** Gives the lines of one read their places. */
function placer(): (line: OutputLine) => PlacedLine {
  const last: Partial<Record<OutputLine["stream"], PlacedLine>> = {};
  return ({ time, stream, text, isEnd }) => {
    const before = last[stream];
    const number = before?.time === time ? before.number + 1 : 1;
    return (last[stream] = { time, stream, text, isEnd, number });
  };
}

class LogReader {
  /** The last line that was read. undefined: there has been none. */
  last: LinePlace | undefined;
  /** The longest tail in which `last` is sought. undefined: the whole log. */
  most: number | undefined;
  private hasWarned = false;

  constructor(
    private readonly log: EngineLog,
    private first: LogPart,
    private readonly gapStream: OutputLine["stream"],
    private readonly signal: AbortSignal,
  ) {}

  /** The lines that earlier calls have not returned. */
  async *news(): AsyncGenerator<Placed> {
    const { last, first } = this;
    if (last) {
      if (yield* this.seek(last)) return;
      this.hasWarned = true;
      yield [notice(last.time, this.gapStream, gapText)];
      yield* this.read({ tail: this.most });
      return;
    }
    this.first = { since: first.since };
    // Without a last line, the next read would not know where the new ones begin.
    if (first.tail === 0) yield* this.read({ ...first, tail: 1 }, () => false);
    else yield* this.read(first);
  }

  /** Yields the lines after `last`. Returns false if no tail has it. */
  private async *seek(last: LinePlace): AsyncGenerator<Placed, boolean> {
    const { most } = this;
    const open = (tail: number | undefined) => this.log.open({ follow: false, tail }, this.signal);
    // A log that is shorter than this tail is whole, so it needs no further request.
    const short: Lines[] = [];
    for await (const lines of await open(shortTail)) short.push(lines);
    if (yield* this.after(last, short, short.flat().length < shortTail)) return true;
    for (const tail of longerTails.filter((lines) => lines < (most ?? Infinity)))
      if (yield* this.after(last, await open(tail), false)) return true;
    return yield* this.after(last, await open(most), true);
  }

  /** Returns false if this tail lacks `last`. The longest is searched, as its times may be out of order. */
  private async *after(
    last: LinePlace,
    tail: AsyncIterable<Lines> | Iterable<Lines>,
    isLongest: boolean,
  ): AsyncGenerator<Placed, boolean> {
    const placeOf = placer();
    let oldest: string | undefined;
    let isFound = false;
    let bytes = 0;
    for await (const lines of tail) {
      oldest ??= lines[0]?.time;
      if (!isLongest && !reaches(oldest, last)) return false;
      bytes += sizeOf(lines);
      const fresh: PlacedLine[] = [];
      for (const line of lines) {
        const place = placeOf(line);
        if (isFound) {
          fresh.push(place);
          this.last = place;
        } else isFound = isSame(place, last);
      }
      yield fresh;
    }
    // If the log begins amid the parts of the last line, some parts may have gone uncounted.
    if (isFound && oldest === last.time) yield this.warning(bytes);
    return isFound;
  }

  private async *read(part: LogPart, isShown = (): boolean => true): AsyncGenerator<Placed> {
    const placeOf = placer();
    let bytes = 0;
    let count = 0;
    for await (const lines of await this.log.open({ ...part, follow: false }, this.signal)) {
      const placed = lines.map(placeOf);
      this.last = placed.at(-1) ?? this.last;
      bytes += sizeOf(lines);
      count += lines.length;
      if (isShown()) yield placed;
    }
    if (count < (part.tail ?? Infinity)) yield this.warning(bytes);
  }

  /** The engine does not say whether it has dropped a file. A doubt must not spoil stdout. */
  private warning(bytes: number): Placed {
    if (this.hasWarned || !this.last || bytes < this.log.fullBytes) return [];
    this.hasWarned = true;
    return [notice(this.last.time, "stderr", fullLogNotice)];
  }
}

/** A tail that begins at the time of `last` may begin amid its parts. */
function reaches(oldest: string | undefined, last: LinePlace): boolean {
  return oldest === undefined || oldest < last.time;
}

function isSame(a: LinePlace, b: LinePlace): boolean {
  return a.time === b.time && a.stream === b.stream && a.number === b.number;
}

function sizeOf(lines: Lines): number {
  return lines.reduce((sum, { text }) => sum + text.length + overheadBytes, 0);
}

/** Its number is 0, because it has no place in the log. */
function notice(time: string, stream: OutputLine["stream"], text: Uint8Array): PlacedLine {
  return { time, stream, text, isEnd: true, number: 0 };
}
