import type { OutputLine } from "../../../ports/task-output";
import { EngineReadError } from "./read-log";

const headerBytes = 8;
const newline = 10;
/** The engine reports its own failure in a frame of this stream, without a time. */
const failureStream = 3;
/** `2026-01-01T02:00:00.123456789Z ` */
const timeBytes = 31;

/**
 * Reads the engine's log with times (`timestamps=true`). Each frame is one entry: a time, a space,
 * and a line or a part of a long one. All lines that have arrived together come together.
 */
export async function* readTimedFrames(
  source: AsyncIterable<Buffer>,
): AsyncGenerator<readonly OutputLine[]> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of source) {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    const lines: OutputLine[] = [];
    while (rest.length >= headerBytes) {
      const end = headerBytes + rest.readUInt32BE(4);
      if (rest.length < end) break;
      const entry = rest.subarray(headerBytes, end);
      if (rest[0] === failureStream) {
        yield lines;
        throw new EngineReadError(`Docker cannot read the log: ${entry.toString().trim()}`);
      }
      lines.push(lineIn(entry, rest[0] === 2 ? "stderr" : "stdout"));
      rest = rest.subarray(end);
    }
    if (lines.length > 0) yield lines;
  }
}

function lineIn(entry: Buffer, stream: OutputLine["stream"]): OutputLine {
  const cut = entry.indexOf(" ");
  const isEnd = entry.at(-1) === newline;
  const time = entry.toString("latin1", 0, cut);
  return {
    time: cut === timeBytes - 1 && time.endsWith("Z") ? time : fullTime(time),
    stream,
    text: entry.subarray(cut + 1, isEnd ? -1 : undefined),
    isEnd,
  };
}

/** The engine shortens some times, and gives others in its own zone. */
export function fullTime(text: string): string {
  const [, fraction = ""] = /\.(\d+)/.exec(text) ?? [];
  const second = new Date(Date.parse(text.replace(/\.\d+/, ""))).toISOString().slice(0, 19);
  return `${second}.${fraction.padEnd(9, "0")}Z`;
}
