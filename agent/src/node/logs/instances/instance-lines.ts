import type { InstanceCopy } from "../../../ports/instance-copies";
import { outputTimeOf } from "../../../ports/output-copies";
import type { OutputLine, OutputQuery } from "../../../ports/task-output";
import { type CopyLine, decodeLines } from "../copy-lines";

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
