import { outputTimeOf } from "../../../ports/output-copies";
import type { OutputQuery } from "../../../ports/task-output";
import type { CopyLine } from "../copy-lines";

/** Reads the lines of a copy from their beginning. */
type Open = () => AsyncIterable<readonly CopyLine[]>;

const newline = Buffer.from("\n");
const gap = Buffer.from("(output is missing here: it came faster than it was copied)\n");

/**
 * The text of a copy, as the task wrote it. If the copy lacks the end, its last line says so.
 * `node`: where the task ran.
 */
export async function* readCopy(
  open: Open,
  query: Omit<OutputQuery, "follow">,
  node: string,
): AsyncGenerator<Uint8Array> {
  const isWanted = wantedBy(query);
  const { tail } = query;
  const skipped = tail === undefined ? 0 : (await countLines(open(), isWanted)) - tail;
  const text = new CopyText(isWanted, skipped);
  for await (const lines of open()) {
    const parts = lines.flatMap((line) => text.partsOf(line));
    if (parts.length > 0) yield Buffer.concat(parts);
  }
  if (text.isComplete) return;
  const end = `(the rest of the output was lost with node '${node}')\n`;
  yield Buffer.from(text.isInLine ? `\n${end}` : end);
}

/** Turns lines back into what the task wrote. */
class CopyText {
  isComplete = false;
  /** The text ends in the middle of a line. */
  isInLine = false;

  constructor(
    private readonly isWanted: (line: CopyLine) => boolean,
    /** The lines to skip first. */
    private skipped: number,
  ) {}

  partsOf(line: CopyLine): Uint8Array[] {
    this.isComplete = line.kind === "end";
    const isShown = this.skipped <= 0;
    if (line.kind === "gap" && isShown) return this.isInLine ? [newline, gap] : [gap];
    if (!this.isWanted(line)) return [];
    if (line.isEnd) this.skipped--;
    if (!isShown) return [];
    this.isInLine = !line.isEnd;
    return line.isEnd ? [line.text, newline] : [line.text];
  }
}

function wantedBy({ sinceMs, stream }: Pick<OutputQuery, "sinceMs" | "stream">) {
  const since = sinceMs === undefined ? "" : outputTimeOf(sinceMs);
  return ({ time, kind }: CopyLine): boolean => {
    const isOutput = kind === "stdout" || kind === "stderr";
    return isOutput && time >= since && (stream === "both" || kind === stream);
  };
}

/** A last line without its end counts too. */
async function countLines(
  copy: AsyncIterable<readonly CopyLine[]>,
  isWanted: (line: CopyLine) => boolean,
): Promise<number> {
  let count = 0;
  let isInLine = false;
  for await (const lines of copy)
    for (const line of lines.filter(isWanted)) {
      if (line.isEnd) count++;
      isInLine = !line.isEnd;
    }
  return isInLine ? count + 1 : count;
}
