import type { FoundLine } from "../../contract";

export interface PassageLine extends Omit<FoundLine, "before" | "after"> {
  readonly isMatch: boolean;
}

/**
 * Joins the matches of a task whose contexts touch, as grep does. Lines and passages have the
 * oldest first, so that a traceback reads as it was written.
 */
export function passagesOf(newestFirst: readonly FoundLine[]): PassageLine[][] {
  const passages: Map<string, PassageLine>[] = [];
  const lastOfTask = new Map<string, { match: FoundLine; lines: Map<string, PassageLine> }>();
  for (const match of newestFirst.toReversed()) {
    const { before = [], after = [], task, node } = match;
    const last = lastOfTask.get(task);
    const lines = last && touch(last.match, match) ? last.lines : new Map<string, PassageLine>();
    if (lines.size === 0) passages.push(lines);
    for (const line of [...before, match, ...after])
      if (line === match || !lines.has(line.time))
        lines.set(line.time, { ...line, task, node, isMatch: line === match });
    lastOfTask.set(task, { match, lines });
  }
  return passages.map((lines) => [...lines.values()]);
}

/** A context stops at the next match, so two matches in a row have none between them. */
function touch(earlier: FoundLine, later: FoundLine): boolean {
  const [end, start] = [earlier.after?.at(-1), later.before?.[0]];
  return end && start ? start.time <= end.time : end === start;
}

const excerptLength = 600;

/** Shortens a long line to the part around its first match, which begins at `matchAt`. */
export function excerptOf(text: string, matchAt: number): string {
  const from = Math.max(0, Math.min(matchAt - excerptLength / 2, text.length - excerptLength));
  const to = from + excerptLength;
  return `${from > 0 ? "…" : ""}${text.slice(from, to)}${to < text.length ? "…" : ""}`;
}
