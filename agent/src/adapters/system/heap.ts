import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { every } from "../../ports/clock";
import { systemClock } from "./clock";

type HeapAim = "size" | "work" | "speed";

/**
 * For size, V8 keeps its young generation small and collects often, on one thread. With a large
 * state such collections take half of a master's time, and cost it its lease.
 *
 * Buffers count towards a small heap's next full collection, so each few megabytes of an image bring
 * one. During work the heap may grow by half, which saves a quarter of the time. More room saves more,
 * but a search of logs then takes 70 MB instead of 35.
 */
const flags: Readonly<Record<HeapAim, string>> = {
  size: "--optimize-for-size --no-parallel-scavenge --heap-growing-percent=0",
  work: "--optimize-for-size --no-parallel-scavenge --heap-growing-percent=50",
  speed: "--no-optimize-for-size --parallel-scavenge --heap-growing-percent=0",
};

/** An idle agent's heap has about 25 MB. The gap keeps the aim from changing at each collection. */
const largeAboveMb = 48;
const smallBelowMb = 32;
/** The agent copies a flood of output with less, and a larger heap does not help there. */
const worksAboveCores = 0.5;
const lookEveryMs = 1000;

interface Use {
  readonly heapMb: number;
  /** The mean since the last look. */
  readonly cores: number;
}

export function aimFor({ heapMb, cores }: Use, before: HeapAim): HeapAim {
  if (heapMb > (before === "speed" ? smallBelowMb : largeAboveMb)) return "speed";
  return cores > worksAboveCores ? "work" : "size";
}

/**
 * Makes V8 save memory while the heap is small and the agent rests, and time otherwise. On the
 * command line `--optimize-for-size` would limit the young generation for good.
 */
export function tuneHeap(): void {
  let aim: HeapAim = "size";
  let usedMs = processorMs();
  setFlagsFromString(flags[aim]);
  every(systemClock, lookEveryMs, () => {
    const [before, heapMb] = [usedMs, getHeapStatistics().used_heap_size / 1e6];
    usedMs = processorMs();
    const next = aimFor({ heapMb, cores: (usedMs - before) / lookEveryMs }, aim);
    if (next !== aim) setFlagsFromString(flags[next]);
    aim = next;
  });
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
