import { readdirSync, readFileSync } from "node:fs";

/** The unit in which Linux reports a process' time, whatever the kernel's own (man 5 proc). */
const ticksPerSecond = 100;

/** CPU time that the process has used so far, in user mode and in the kernel. */
export function processorMs(pid: number): number {
  return sumOfTimesMs(pid, 2);
}

/** As `processorMs`, with the time of the children that it has reaped. */
export function processorMsWithChildren(pid: number): number {
  return sumOfTimesMs(pid, 4);
}

function sumOfTimesMs(pid: number, count: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // The fields after the name, which may contain spaces: utime, stime, cutime and cstime are the
  // 14th to 17th of all.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const ticks = fields.slice(11, 11 + count).reduce((sum, one) => sum + Number(one), 0);
  return (ticks / ticksPerSecond) * 1000;
}

/** Resident memory in MB (10^6 bytes). */
export function residentMb(pid: number): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return (Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1]) * 1024) / 1e6;
}

/**
 * CPU time of the living threads, by the scheduler's own count. `processorMs` counts in steps of
 * 10 ms, which is too coarse for a process that is almost idle.
 */
export function exactProcessorMs(pid: number): number {
  return readdirSync(`/proc/${pid}/task`)
    .map((thread) => parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8")) / 1e6)
    .reduce((sum, ms) => sum + ms, 0);
}

/** The process' share of memory in MB: a page that n processes use counts 1/n (PSS). */
export function proportionalMb(pid: number): number {
  const rollup = readFileSync(`/proc/${pid}/smaps_rollup`, "utf8");
  return (Number(/^Pss:\s+(\d+) kB/m.exec(rollup)?.[1]) * 1024) / 1e6;
}
