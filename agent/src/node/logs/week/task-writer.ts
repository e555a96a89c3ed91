import type { GrowingLog, LinePlace, PlacedLine } from "../../../ports/log-search";
import { outputTimeOf, wallMsOf } from "../../../ports/output-copies";
import { type CopyLine, encodeLines, headBytes } from "../copy-lines";
import { folderOf, type LogFile } from "./log-files";
import type { LogStore } from "./log-store";

/** A search holds one file's text at a time. Above a million bytes, Node.js frees a string late. */
const fileBytes = 768 * 1024;
/** The engine cuts lines into parts of 16 KiB. They are joined up to this size. */
const lineBytes = 128 * 1024;
/** The engine records the two streams slightly out of order. A larger step back is the clock's. */
const disorderMs = 1000;

interface Piece {
  readonly first: string;
  last: string;
  place: LinePlace;
  bytes: number;
  readonly encoded: Uint8Array[];
}

/** Copies one container's new lines into the files of its task. */
export class TaskWriter {
  /** The file with the last line that was stored. */
  private newest: LogFile | undefined;
  /** A file of an earlier agent is never continued, because nobody has checked its end. */
  private open: LogFile | undefined;
  private piece: Piece | undefined;
  private unencoded: CopyLine[] = [];

  constructor(
    private readonly store: LogStore,
    private readonly task: string,
  ) {}

  /** After a failure, the next call goes on behind the last line that was stored. One at a time. */
  async copy(log: Pick<GrowingLog, "after">): Promise<void> {
    const { store, task } = this;
    this.newest ??= (await store.list()).files
      .filter((file) => file.task === task)
      .sort((a, b) => b.number - a.number)[0];
    this.piece = undefined;
    this.unencoded = [];
    let begun: PlacedLine[] = [];
    for await (const news of log.after(this.newest?.place))
      if ("dropped" in news) await this.noteDropped(news.dropped);
      else {
        const lines = joined([...begun, ...news.lines]);
        begun = lines.at(-1)?.isEnd === false ? lines.splice(-1) : [];
        await this.take(lines);
      }
    await this.take(begun);
    await this.commit();
  }

  /** The container is gone, and the end of its log could not be stored. */
  giveUp(now: string): Promise<void> {
    return this.noteDropped({ first: this.newest?.last ?? now, last: now });
  }

  private noteDropped(period: Pick<LogFile, "first" | "last">): Promise<void> {
    const { store, task } = this;
    return store.addLoss({ folder: folderOf(task), task, cause: "rotated", ...period });
  }

  private async take(lines: readonly PlacedLine[]): Promise<void> {
    for (const line of lines) {
      const { stream: kind, text, isEnd } = line;
      const before = (this.piece ?? this.newest)?.last ?? "";
      const time = timeAfter(before, line.time);
      if (this.isFull() || !mayFollow(before, time)) {
        await this.commit();
        this.open = undefined;
      }
      const piece = (this.piece ??= { first: time, last: "", place: line, bytes: 0, encoded: [] });
      piece.last = time;
      piece.place = line;
      piece.bytes += headBytes + text.length + 1;
      this.unencoded.push({ time, kind, text, isEnd });
    }
    this.encode();
  }

  private isFull(): boolean {
    return (this.open?.textBytes ?? 0) + (this.piece?.bytes ?? 0) >= fileBytes;
  }

  private encode(): void {
    this.piece?.encoded.push(encodeLines(this.unencoded.splice(0)));
  }

  private async commit(): Promise<void> {
    this.encode();
    const { piece, open, task } = this;
    if (!piece) return;
    this.piece = this.open = undefined;
    const { first, last, place: line } = piece;
    const place = { time: line.time, stream: line.stream, number: line.number };
    const number = (this.newest?.number ?? 0) + 1;
    const file = { folder: folderOf(task), task, first, last, number, place };
    this.newest = this.open = await this.store.add(file, Buffer.concat(piece.encoded), open);
  }
}

/** A file has the lines of one day, so that it can expire. */
function mayFollow(before: string, time: string): boolean {
  return time > before && time.startsWith(before.slice(0, "2026-01-01".length));
}

/** A joined line has the place of its last part. */
function joined(parts: readonly PlacedLine[]): PlacedLine[] {
  const lines: PlacedLine[] = [];
  for (const part of parts) {
    const begun = lines.at(-1);
    if (begun?.isEnd !== false || begun.stream !== part.stream) lines.push(part);
    // The parts of a line have one time. Docker's driver `local` may leave out the last one's end.
    else if (begun.time !== part.time) lines.splice(-1, 1, { ...begun, isEnd: true }, part);
    else if (begun.text.length < lineBytes)
      lines[lines.length - 1] = { ...part, text: Buffer.concat([begun.text, part.text]) };
    else lines.push(part);
  }
  return lines;
}

/** A line that is not later than the one before gets the next nanosecond, so its time names it. */
function timeAfter(before: string, time: string): string {
  if (time > before) return time;
  const beforeMs = wallMsOf(before);
  if (beforeMs - wallMsOf(time) > disorderMs) return time;
  const nanos = Number(before.slice(-7, -1)) + 1;
  if (nanos === 1e6) return outputTimeOf(beforeMs + 1);
  return `${before.slice(0, -7)}${String(nanos).padStart(6, "0")}Z`;
}
