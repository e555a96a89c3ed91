/**
 * The form of a copy. It is text that people can read on the node, and resembles the logs of
 * Kubernetes' containers. Each line has a time, the stream, a tag and what the task wrote:
 *
 *     2026-01-01T02:00:00.123456789Z stdout F hello
 *
 * Tag `P` means that the next line continues this one. Two kinds of lines are Covey's own: `gap`,
 * where output is missing, and `end` with the exit code.
 */
import type { OutputLine } from "../../ports/task-output";

export interface CopyLine {
  readonly time: string;
  readonly kind: OutputLine["stream"] | "gap" | "end";
  readonly text: Uint8Array;
  readonly isEnd: boolean;
}

export const newline = 10;
/** Precede the text of each line that a task wrote. */
export const headBytes = "2026-01-01T02:00:00.123456789Z stdout F ".length;
const space = 32;
const kinds = ["stdout", "stderr", "gap", "end"] as const;
const nothing = new Uint8Array();

export function encodeLines(lines: readonly CopyLine[]): Uint8Array {
  const heads = lines.map(({ time, kind, isEnd }) => `${time} ${kind} ${isEnd ? "F" : "P"} `);
  const bytes = lines.reduce(
    (sum, { text }, index) => sum + (heads[index]?.length ?? 0) + text.length + 1,
    0,
  );
  const all = Buffer.allocUnsafe(bytes);
  let at = 0;
  for (const [index, { text }] of lines.entries()) {
    at += all.write(heads[index] ?? "", at, "latin1");
    all.set(text, at);
    at += text.length;
    all[at++] = newline;
  }
  return all;
}

export function ofTask({ time, stream, text, isEnd }: OutputLine): CopyLine {
  return { time, kind: stream, text, isEnd };
}

/** Stands where output is missing. */
export function gapAt(time: string): CopyLine {
  return { time, kind: "gap", text: nothing, isEnd: true };
}

export function endAt(time: string, exitCode: number): CopyLine {
  return { time, kind: "end", text: Buffer.from(String(exitCode)), isEnd: true };
}

/**
 * Reads a copy, also from its middle. A line that a crash or a damaged disk has spoilt is skipped,
 * and so is one without its end.
 */
export async function* decodeLines(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<readonly CopyLine[]> {
  let rest: Uint8Array = nothing;
  for await (const chunk of chunks) {
    const data = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    const lines: CopyLine[] = [];
    let begin = 0;
    for (let end = data.indexOf(newline); end !== -1; end = data.indexOf(newline, begin)) {
      const line = readLine(data.subarray(begin, end));
      if (line) lines.push(line);
      begin = end + 1;
    }
    rest = data.subarray(begin);
    if (lines.length > 0) yield lines;
  }
}

function readLine(line: Uint8Array): CopyLine | undefined {
  const first = line.indexOf(space);
  const second = line.indexOf(space, first + 1);
  if (first !== timeLength || second === -1 || line[second + 2] !== space) return undefined;
  const [time = "", word, tag] = Buffer.from(line.subarray(0, second + 2))
    .toString("latin1")
    .split(" ");
  const kind = kinds.find((one) => one === word);
  if (!kind || !isTime(time)) return undefined;
  return { time, kind, text: line.subarray(second + 3), isEnd: tag === "F" };
}

const timeLength = "2026-01-01T02:00:00.123456789Z".length;

/** The time of the line that begins at this offset. */
export function timeAt(data: Buffer, offset: number): string {
  return data.toString("latin1", offset, offset + timeLength);
}

function isTime(text: string): boolean {
  return /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z$/.test(text);
}
