import { ofOwner } from "../../model/task/owner-in-words";
import type { TaskSpec } from "../../model/task/task";
import type { OwnFiles } from "../../ports/gauges";

const named = 3;

export function lackOfMemory(node: string, spec: TaskSpec, usedMiB: number): string {
  return (
    `node ${node} ran short of memory, and task ${spec.id} was farthest beyond its share: ` +
    `it used ${Math.round(usedMiB)} MiB, and ${spec.memMiB} MiB are reserved. Raise 'memory'${ofOwner(spec)}`
  );
}

export function lackOfDisk(node: string, spec: TaskSpec, files: OwnFiles): string {
  const share = spec.diskMiB ? `${spec.diskMiB} MiB are` : "nothing is";
  return (
    `node ${node} ran short of disk, and task ${spec.id} had written the most into its container: ` +
    `${amountOf(files)}, and ${share} reserved. Write less, or into one of the 'volumes'${ofOwner(spec)}`
  );
}

/** undefined: no container is worth naming. */
export function largestOf(all: readonly OwnFiles[]): string | undefined {
  const large = all.filter(({ mebibytes }) => mebibytes >= 1);
  const largest = large.toSorted((a, b) => b.mebibytes - a.mebibytes).slice(0, named);
  return largest.map((one) => `${one.taskId} (${amountOf(one)})`).join(", ") || undefined;
}

function amountOf({ mebibytes, inodes }: OwnFiles): string {
  return `${Math.round(mebibytes)} MiB${inodes >= 1000 ? ` in ${inodes} files` : ""}`;
}
