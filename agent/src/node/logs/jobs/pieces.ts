/** Decides what to send to a node that keeps a copy. All data has the form of `copy-lines.ts`. */
import type { CopyState } from "../../../ports/output-copies";
import { encodeLines, gapAt, newline, timeAt } from "../copy-lines";

/**
 * The lines that follow those of a copy, or all after a gap if the copy ends before them. Counting
 * the copy's last lines is exact even if stdout and stderr were recorded out of order.
 */
export function lackedBy(last: CopyState["last"], data: Buffer): Buffer {
  if (last.length === 0 || data.length === 0) return data;
  // Each line of `data` begins where this text has a newline.
  const text = Buffer.concat([Buffer.of(newline), data]);
  const ends = last.map(({ time, lines }) => {
    let end = 0;
    for (let left = lines; left > 0; left--) {
      const begin = text.indexOf(`\n${time} std`, end);
      if (begin !== -1) end = data.indexOf(newline, begin) + 1;
    }
    return end;
  });
  const known = Math.max(...ends);
  if (known > 0) return data.subarray(known);
  const gap = encodeLines([gapAt(timeAt(data, 0))]);
  return data.subarray(0, gap.length).equals(gap) ? data : Buffer.concat([gap, data]);
}

/** Each piece ends with the line that fills it. */
export function* piecesOf(data: Buffer, bytes: number): Generator<Buffer> {
  for (let begin = 0; begin < data.length;) {
    const end = data.indexOf(newline, begin + bytes - 1) + 1 || data.length;
    yield data.subarray(begin, end);
    begin = end;
  }
}
