/** Cuts the end out of the lines that the collector reads. Each copy is made of such an end. */
import type { LinePlace, LogNews } from "../../ports/log-search";
import { encodeLines, gapAt, headBytes, newline, ofTask, timeAt } from "./copy-lines";

/** The most that an end holds. */
export interface EndSize {
  readonly lines: number;
  readonly bytes: number;
  /** `bytes` includes the time and the stream of each line. */
  readonly hasHeads: boolean;
}

export interface LogEnd {
  /** Whole lines in the form of `copy-lines.ts`. The first is a gap if earlier ones are missing. */
  readonly data: Buffer;
  /** The place of the last line that was read. undefined: there was none. */
  readonly last: LinePlace | undefined;
}

/** Holds little more than `size` at any time, however much is read. */
export async function cutEnd(news: AsyncIterable<LogNews>, size: EndSize): Promise<LogEnd> {
  const freeBytes = size.hasHeads ? 0 : headBytes + 1;
  const mostBytes = size.bytes + size.lines * freeBytes;
  const parts: Uint8Array[] = [];
  let bytes = 0;
  let last: LinePlace | undefined;
  for await (const some of news) {
    const lines = "dropped" in some ? [gapAt(some.dropped.last)] : some.lines.map(ofTask);
    if ("lines" in some) last = some.lines.at(-1) ?? last;
    const part = encodeLines(lines);
    parts.push(part);
    bytes += part.length;
    while (bytes - (parts[0]?.length ?? 0) > mostBytes) bytes -= parts.shift()?.length ?? 0;
  }
  return {
    data: lastLines(Buffer.concat(parts), size, freeBytes),
    last: last && { time: last.time, stream: last.stream, number: last.number },
  };
}

/** `freeBytes` of each line do not count. */
function lastLines(all: Buffer, size: EndSize, freeBytes: number): Buffer {
  for (let begin = all.length, lines = 1; begin > 0; lines++) {
    const before = all.lastIndexOf(newline, begin - 2) + 1;
    if (lines > size.lines || all.length - before - lines * freeBytes > size.bytes)
      return Buffer.concat([encodeLines([gapAt(timeAt(all, before))]), all.subarray(begin)]);
    begin = before;
  }
  return all;
}
