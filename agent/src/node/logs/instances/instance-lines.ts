/** Cuts the end of an instance's output to a copy, and reads that copy. */
import type { ContainerLog, InstanceCopy } from "../../../ports/history";
import { outputTimeOf } from "../../../ports/output-copies";
import type { OutputLine, OutputQuery } from "../../../ports/task-output";
import { type CopyLine, decodeLines, encodeLines, gapAt, ofTask } from "../copy-lines";

export interface CopySize {
  readonly lines: number;
  /** Without the times. */
  readonly bytes: number;
}

/** As `InstanceCopy.data`. It begins with a gap if earlier lines did not fit. */
export async function lastLines(log: Pick<ContainerLog, "tail">, size: CopySize): Promise<string> {
  const kept: CopyLine[] = [];
  let bytes = 0;
  let cut: CopyLine | undefined;
  for await (const lines of log.tail(size.lines + 1))
    for (const line of lines) {
      kept.push(ofTask(line));
      bytes += line.text.length;
      while (kept.length > size.lines || bytes > size.bytes) {
        cut = kept.shift();
        bytes -= cut?.text.length ?? 0;
      }
    }
  return Buffer.from(encodeLines(cut ? [gapAt(cut.time), ...kept] : kept)).toString("base64");
}

/** The lines that the query asks for, with a notice at each end where some are missing. */
export async function linesIn(copy: InstanceCopy, query: OutputQuery): Promise<OutputLine[]> {
  const all: CopyLine[] = [];
  for await (const some of decodeLines([Buffer.from(copy.data, "base64")])) all.push(...some);
  const since = outputTimeOf(query.sinceMs ?? 0);
  const notice = (time: string, text: string): OutputLine => ({
    time,
    stream: "stderr",
    text: Buffer.from(`(${text})`),
    isEnd: true,
  });
  const wanted = all.flatMap(({ kind, ...line }): OutputLine[] => {
    if (line.time < since || kind === "end") return [];
    if (kind === "gap")
      return [notice(line.time, "earlier output is missing: only the end was kept")];
    return query.stream === "both" || query.stream === kind ? [{ ...line, stream: kind }] : [];
  });
  const shown = wanted.slice(Math.max(0, wanted.length - (query.tail ?? Infinity)));
  if (copy.outcome !== "lost") return shown;
  const copied = outputTimeOf(copy.atMs).replace(/\.\d+/, "");
  const end = `any output after ${copied} is missing: node '${copy.node}' sent no later copy`;
  return [
    ...shown.map((line) => (line === shown.at(-1) ? { ...line, isEnd: true } : line)),
    notice(all.at(-1)?.time ?? outputTimeOf(copy.atMs), end),
  ];
}
