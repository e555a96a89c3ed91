/** How much of a container's processors and memory Spark may plan with. */
import { Fn, Op, Token } from "../../engine";
import { checked, isLate } from "../../kit";
import type { Size } from "../../kit";

/** Cores and heap that a worker offers, or an executor takes. */
export interface Share {
  readonly cores: number;
  readonly heapMib: number;
}

/** The part of the memory that becomes heap. Python's processes and buffers need the rest. */
const heapShare = 0.75;

/** The memory that a Java process takes beside its heap. */
const jvmMib = 256;

/** Spark starts no driver and no executor with much less. */
export const leastHeapMib = 512;

/** A worker's container holds two Java processes: the worker itself, and an executor. */
const needs = {
  master: { reservedMib: jvmMib, leastMib: 512 },
  "history server": { reservedMib: jvmMib, leastMib: 512 },
  driver: { reservedMib: jvmMib, leastMib: 1024 },
  worker: { reservedMib: 2 * jvmMib, leastMib: 1280 },
} as const;

/**
 * The heap of a master, driver or history server, or of all executors of a worker.
 * @throws RangeError that begins with `prop` if the memory is too small
 */
export function heapMibOf(role: keyof typeof needs, memory: Size, prop: string): number {
  const { reservedMib, leastMib } = needs[role];
  const mib = checked(
    memory.toMebibytes(),
    (known) => known >= leastMib,
    () =>
      new RangeError(
        `${prop} is ${memory.toString()}, but a ${role} of Spark needs ${leastMib} MiB or more`,
      ),
  );
  return isLate(mib)
    ? Fn.floor(Token.asNumber(Op.mul(Op.sub(mib, reservedMib), heapShare)))
    : Math.floor((mib - reservedMib) * heapShare);
}

/** Spark counts whole cores, one for each task that runs. */
export function coresOf(cpus: number): number {
  return isLate(cpus) ? Fn.ceil(cpus) : Math.ceil(cpus);
}
