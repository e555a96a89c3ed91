/** Decides which copies of instances' output a node keeps. */
import { instanceNameOf } from "../../../model/task/output-copies";
import { dayMs, weekMs } from "../../../ports/history";
import type { EndedInstance } from "../../../ports/instance-copies";

const kept = { newest: 10, firstOfDay: 3, afterSteadyRun: 10 } as const;
const steadyMs = 10 * 60_000;

/**
 * The failures that may have begun a crash loop: the first ones of each version and day, and those
 * of instances that had run steadily. Later failures do not change the choice, so it needs no record.
 */
function firstCauses<Copy extends EndedInstance>(oldestFirst: readonly Copy[]): Set<Copy> {
  const failed = oldestFirst.filter(({ outcome }) => outcome === "failed");
  const counts = new Map<string, number>();
  const first = failed.filter(({ task, atMs }) => {
    const group = `${instanceNameOf(task)?.version ?? ""} ${Math.floor(atMs / dayMs)}`;
    const count = (counts.get(group) ?? 0) + 1;
    counts.set(group, count);
    return count <= kept.firstOfDay;
  });
  const steady = failed.filter(({ ranMs }) => ranMs >= steadyMs);
  return new Set([...first, ...steady.slice(-kept.afterSteadyRun)]);
}

/** The copies of one service that stay, the most dispensable first. */
export function keptCopies<Copy extends EndedInstance>(
  copies: readonly Copy[],
  nowMs: number,
): Copy[] {
  const recent = copies.filter(({ atMs }) => nowMs - atMs < weekMs).sort((a, b) => a.atMs - b.atMs);
  const causes = firstCauses(recent);
  const that = (outcome: EndedInstance["outcome"]): Copy[] =>
    recent.filter((one) => one.outcome === outcome);
  return [
    ...that("stopped").slice(-kept.newest),
    ...that("failed")
      .slice(-kept.newest)
      .filter((one) => !causes.has(one)),
    ...that("lost"),
    ...recent.filter((one) => causes.has(one)),
  ];
}

/**
 * The copies to remove so that the others fit. The service that holds the most gives first, so none
 * pushes out the output of a smaller one. Each list is in the order of `keptCopies`.
 */
export function copiesBeyond<Copy extends { readonly bytes: number }>(
  services: readonly (readonly Copy[])[],
  limitBytes: number,
): Copy[] {
  const held = services.map((copies) => ({ copies: [...copies], bytes: bytesOf(copies) }));
  const spent: Copy[] = [];
  for (let left = bytesOf(held); left > limitBytes;) {
    const largest = held.reduce((one, other) => (other.bytes > one.bytes ? other : one));
    const copy = largest.copies.shift();
    if (!copy) break;
    largest.bytes -= copy.bytes;
    left -= copy.bytes;
    spent.push(copy);
  }
  return spent;
}

export function bytesOf(all: readonly { readonly bytes: number }[]): number {
  return all.reduce((sum, { bytes }) => sum + bytes, 0);
}
