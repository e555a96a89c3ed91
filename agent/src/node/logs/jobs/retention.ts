/** Decides what a node keeps of the copies that it has been sent. */
import type { ShelfEntry } from "../../../ports/shelf";

/** A file of a copy: the bytes from `offset` on. Its name has the offset, the node and the container. */
export interface Segment {
  readonly name: string;
  readonly offset: number;
  readonly bytes: number;
  /** The node that ran the task. */
  readonly node: string;
  readonly container: string;
}

/** The space that a small file or folder takes on most disks. */
export const entryBytes = 4096;
const offsetDigits = 15;

export function segmentName({
  offset,
  node,
  container,
}: Pick<Segment, "offset" | "node" | "container">): string {
  return `${String(offset).padStart(offsetDigits, "0")}.${node}.${container}`;
}

/** In the order of the output. Other files are skipped. */
export function segmentsIn(files: readonly ShelfEntry[]): readonly Segment[] {
  return files
    .flatMap(({ name, bytes }) => {
      const [, offset, node, container] = /^(\d{15})\.([^.]+)\.([^.]+)$/.exec(name) ?? [];
      return node !== undefined && container !== undefined
        ? [{ name, bytes, offset: Number(offset), node, container }]
        : [];
    })
    .sort((a, b) => a.offset - b.offset);
}

const leastSegmentBytes = 64 * 1024;

/** Whether the next piece begins another file. A copy takes a quarter more than it must keep. */
export function isFilled({ bytes }: Segment, keepBytes: number): boolean {
  return bytes >= Math.max(leastSegmentBytes, keepBytes / 4);
}

/** The oldest files, without which the rest still has `keepBytes`. */
export function spentSegments(segments: readonly Segment[], keepBytes: number): readonly Segment[] {
  const spent: Segment[] = [];
  let left = segments.reduce((sum, { bytes }) => sum + bytes, 0);
  for (const segment of segments) {
    left -= segment.bytes;
    if (left < keepBytes) break;
    spent.push(segment);
  }
  return spent;
}

/** All but the newest runs of a job. */
export function spentRuns(runs: readonly ShelfEntry[], keep: number): readonly ShelfEntry[] {
  return [...runs].sort((a, b) => b.changedMs - a.changedMs).slice(keep);
}

export interface HeldRun {
  /** `JOB/RUN` */
  readonly folder: string;
  readonly bytes: number;
  readonly changedMs: number;
}

/** Cleaning goes on below the limit, so that it is not needed again at once. */
const lowShare = 0.9;

/** The oldest runs, until the others take clearly less than the limit. */
export function runsBeyond(runs: readonly HeldRun[], limitBytes: number): readonly HeldRun[] {
  const spent: HeldRun[] = [];
  let left = runs.reduce((sum, { bytes }) => sum + bytes, 0);
  if (left <= limitBytes) return spent;
  for (const run of [...runs].sort((a, b) => a.changedMs - b.changedMs)) {
    if (left <= limitBytes * lowShare) break;
    left -= run.bytes;
    spent.push(run);
  }
  return spent;
}

/**
 * All copies of a node together. A gibibyte holds the whole output of a thousand attempts, and that
 * of many more that write little. Tasks need the disk more than old output does, so copies take at
 * most a twentieth of what would be free without them.
 */
const mostBytes = 1024 ** 3;
const freeShare = 1 / 20;

export function limitOf({
  heldBytes,
  freeBytes,
}: {
  heldBytes: number;
  freeBytes: number;
}): number {
  return Math.min(mostBytes, (heldBytes + freeBytes) * freeShare);
}
