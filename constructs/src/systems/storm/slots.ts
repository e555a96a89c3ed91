import { isLate } from "../../kit";
import type { Size } from "../../kit";

export const supervisorHeapMib = 192;
const supervisorMib = 384;
const workerLeastMib = 384;
/** Java itself, and the second JVM that Storm starts beside each worker for its output. */
const workerOverheadMib = 192;
/** A task has 32 ports, and the supervisor needs one. */
const slotsMost = 31;

/** The workers that one supervisor has room for. */
export interface Slots {
  readonly count: number;
  readonly heapMib: number;
}

/** @throws RangeError if no worker fits, or too many */
export function slotsOf(title: string, memory: Size, workerMemory: Size): Slots {
  const workerMib = mebibytesOf(`${title}: workerMemory`, workerMemory, workerLeastMib);
  const mib = mebibytesOf(`${title}: memory`, memory, supervisorMib + workerMib);
  const count = Math.floor((mib - supervisorMib) / workerMib);
  if (count > slotsMost)
    throw new RangeError(
      `${title}: memory has room for ${count} workers, but a supervisor has at most ${slotsMost} slots; raise workerMemory, or run more supervisors with less memory`,
    );
  return { count, heapMib: Math.floor((workerMib - workerOverheadMib) * 0.75) };
}

/** @throws Error that begins with `what` if the size is late or below `least` */
export function mebibytesOf(what: string, size: Size, least: number): number {
  const mib = size.toMebibytes();
  if (isLate(mib))
    throw new Error(
      `${what} is known only later, but heaps and slots follow from it; write it out`,
    );
  if (mib < least) throw new RangeError(`${what} is ${mib} MiB, must be ${least} MiB or more`);
  return mib;
}
