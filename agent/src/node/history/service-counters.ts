import { type RequestReport, sumOf, type Tally } from "../../model/requests";
import { sharedRuns } from "../../model/shared-runs";
import { serviceOf } from "../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import { type Clock, withinMs } from "../../ports/clock";
import { type Meters, type ServiceTotals, weekMs } from "../../ports/history";
import { instancesAmong } from "./usage-sampler";

interface CountersWorld {
  readonly clock: Clock;
  readonly meters: Meters;
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

interface Counted {
  seenMs: number;
  cpuMs?: number;
  restarts?: number;
  requests?: Tally;
}

/** An engine that hangs must not cost Prometheus the other metrics. */
const measureWithinMs = 2000;

/** What each service has done on this node since the agent's start, for Prometheus. */
export class ServiceCounters {
  private readonly counted = new Map<string, Counted>();
  private readonly live = new Set<string>();
  /** The last processor time of each container. undefined: nothing has been measured yet. */
  private cpuMs: Map<string, number | undefined> | undefined;

  constructor(private readonly world: CountersWorld) {}

  heard({ spec, status: { state } }: TaskRecord): void {
    const service = serviceOf(spec);
    if (service === undefined) return;
    const one = this.of(service);
    one.restarts ??= 0;
    if (!isTerminal(state)) this.live.add(spec.id);
    else if (this.live.delete(spec.id) && state !== "TASK_KILLED") one.restarts++;
  }

  add(report: RequestReport): void {
    const one = this.of(report.service);
    one.requests = sumOf([one.requests, report]);
  }

  async totals(): Promise<ServiceTotals[]> {
    let memMiB = new Map<string, number>();
    const measured = this.measure().then((found) => (memMiB = found));
    await withinMs(this.world.clock, measureWithinMs, measured);
    return Array.from(this.counted, ([service, { cpuMs, restarts, requests }]) => {
      return { service, cpuMs, restarts, requests, memMiB: memMiB.get(service) };
    });
  }

  /** Forgets the services that have had no instance and no request here for a week. */
  tidy(): void {
    for (const { name } of instancesAmong(this.world.tasks() ?? [])) this.of(name);
    for (const [service, { seenMs }] of this.counted)
      if (this.world.clock.nowMs() - seenMs > weekMs) this.counted.delete(service);
  }

  /** Counts the processor time since the last call, and resolves to each service's memory. */
  private readonly measure = sharedRuns(async () => {
    const [memMiB, tasks, before] = [new Map<string, number>(), this.world.tasks(), this.cpuMs];
    if (!tasks) return memMiB;
    const instances = instancesAmong(tasks);
    const readings = await this.world.meters.containers(instances.map(({ id }) => id));
    this.cpuMs = new Map();
    for (const { name, id } of instances) {
      // An earlier agent has counted the past of the containers that this one finds at first.
      const [reading, earlierMs] = [
        readings.get(id),
        before?.has(id) === false ? 0 : before?.get(id),
      ];
      this.cpuMs.set(id, reading ? reading.cpuMs : earlierMs);
      if (!reading) continue;
      const one = this.of(name);
      one.cpuMs = (one.cpuMs ?? 0) + Math.max(0, reading.cpuMs - (earlierMs ?? Infinity));
      memMiB.set(name, (memMiB.get(name) ?? 0) + reading.memMiB);
    }
    return memMiB;
  });

  private of(service: string): Counted {
    const one = this.counted.get(service) ?? { seenMs: 0 };
    one.seenMs = this.world.clock.nowMs();
    this.counted.set(service, one);
    return one;
  }
}
