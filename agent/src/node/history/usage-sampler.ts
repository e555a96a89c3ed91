import { serviceOf } from "../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import type { Clock } from "../../ports/clock";
import type { MeterReading, Meters, UsageFigures } from "../../ports/history";
import { added, machine } from "./usage-rows";

/** The counters are too coarse for a rate over less time. */
const shortestMs = 1000;

/** Turns the counters of the machine and its instances into their use since the last call. */
export class UsageSampler {
  /** Processor time by container. undefined as a value: it ran, but could not be measured. */
  private before: { atMs: number; cpuMs: Map<string, number | undefined> } | undefined;

  constructor(private readonly world: { readonly clock: Clock; readonly meters: Meters }) {}

  /** By service, and for `machine`. The first call returns nothing, because a rate needs two. */
  async sample(tasks: readonly TaskRecord[]): Promise<Map<string, UsageFigures>> {
    const { clock, meters } = this.world;
    const live = tasks.filter(({ status }) => !isTerminal(status.state));
    const instances = instancesAmong(tasks);
    const readings = new Map(await meters.containers(instances.map(({ id }) => id)));
    readings.set(machine, meters.machine());
    const subjects = [{ name: machine, id: machine, covered: live }, ...instances];
    const { before } = this;
    const atMs = clock.nowMs();
    this.before = { atMs, cpuMs: new Map(subjects.map(({ id }) => [id, readings.get(id)?.cpuMs])) };
    const sample = new Map<string, UsageFigures>();
    if (!before || atMs - before.atMs < shortestMs) return sample;
    for (const { name, id, covered } of subjects) {
      const reading = readings.get(id);
      const earlierMs = before.cpuMs.has(id) ? before.cpuMs.get(id) : 0;
      if (!reading || earlierMs === undefined) continue;
      // A counter falls if somebody restarts the container, or takes a processor away.
      const cpus = Math.max(0, reading.cpuMs - earlierMs) / (atMs - before.atMs);
      sample.set(name, added(sample.get(name), figuresOf(cpus, reading, covered)));
    }
    return sample;
  }
}

/** The containers of services that have not ended. `name` is the service's. */
export function instancesAmong(
  tasks: readonly TaskRecord[],
): { name: string; id: string; covered: TaskRecord[] }[] {
  return tasks.flatMap((task) => {
    const [name, id] = [serviceOf(task.spec), task.status.containerId];
    if (name === undefined || id === undefined || isTerminal(task.status.state)) return [];
    return { name, id, covered: [task] };
  });
}

function figuresOf(
  cpus: number,
  { memMiB }: MeterReading,
  tasks: readonly TaskRecord[],
): UsageFigures {
  return {
    cpus,
    memMiB,
    peakMemMiB: memMiB,
    reservedCpus: tasks.reduce((sum, { spec }) => sum + spec.cpus, 0),
    reservedMemMiB: tasks.reduce((sum, { spec }) => sum + spec.memMiB, 0),
    tasks: tasks.length,
  };
}
