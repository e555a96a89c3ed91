import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { every } from "../../ports/clock";
import { systemClock } from "./clock";

type HeapAim = "size" | "speed";

/**
 * For size, V8 keeps its young generation small and collects often, on one thread. With a large
 * state such collections take half of a master's time, and cost it its lease.
 */
const flags: Readonly<Record<HeapAim, string>> = {
  size: "--optimize-for-size --no-parallel-scavenge",
  speed: "--no-optimize-for-size --parallel-scavenge",
};

/** An idle agent's heap has about 25 MB. The gap keeps the aim from changing at each collection. */
const largeAboveMb = 48;
const smallBelowMb = 32;
const lookEveryMs = 1000;

export function aimFor(heapMb: number, before: HeapAim): HeapAim {
  if (heapMb > largeAboveMb) return "speed";
  return heapMb < smallBelowMb ? "size" : before;
}

/**
 * Makes V8 save memory while the heap is small, and time while it is large. On the command line
 * `--optimize-for-size` would limit the young generation for good.
 */
export function tuneHeap(): void {
  let aim: HeapAim = "size";
  setFlagsFromString(flags[aim]);
  every(systemClock, lookEveryMs, () => {
    const next = aimFor(getHeapStatistics().used_heap_size / 1e6, aim);
    if (next !== aim) setFlagsFromString(flags[next]);
    aim = next;
  });
}
