import { totalmem } from "node:os";
import type { TaskSpec } from "../../model/task/task";

const mebibyte = 1024 * 1024;
/** The highest `oom_score_adj` of a task that cannot exceed its share. */
const withinShare = 200;

/**
 * A task's `oom_score_adj`. The kernel kills the process with the most of: its memory, plus this many
 * thousandths of the machine's (mm/oom_kill.c). With the share taken off, as kubelet does it, that is the
 * process farthest beyond its task's share. Every task comes before the agent and Consul, which have 0.
 *
 * The kernel sees single processes, so a task of many small ones looks modest. The share of a task with
 * volumes therefore counts twice.
 */
export function oomScoreAdjOf(
  {
    memMiB,
    memLimitMiB = memMiB,
    volumes = [],
  }: Pick<TaskSpec, "memMiB" | "memLimitMiB" | "volumes">,
  machineMiB = machineMemoryMiB(),
): number {
  const shareMiB = volumes.length > 0 ? 2 * memMiB : memMiB;
  const score = Math.round(1000 - (1000 * shareMiB) / machineMiB);
  return Math.max(1, Math.min(score, memLimitMiB > memMiB ? 999 : withinShare));
}

/** A node in a container has only that container's memory. */
function machineMemoryMiB(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Infinity) / mebibyte;
}
