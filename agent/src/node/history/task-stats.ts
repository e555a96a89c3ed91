import { isTerminal, type TaskRecord } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { type Clock, sleep, withinMs } from "../../ports/clock";
import type { Meters, TaskStats } from "../../ports/history";

interface World {
  readonly self: string;
  readonly clock: Clock;
  readonly meters: Meters;
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

/** Processors are averaged over this time. */
const spanMs = 1000;
/** The node that asks waits for 4 s. */
const limitMs = 3500;

/** Measures this node's tasks, or those of one service, in the same second. One that hangs is left out. */
export async function taskStats(world: World, service: string | undefined): Promise<TaskStats[]> {
  const found: TaskStats[] = [];
  const measured = (world.tasks() ?? [])
    .filter(({ spec }) => service === undefined || spec.labels[taskLabels.service] === service)
    .map(async (task) => found.push(...(await measure(world, task))));
  await withinMs(world.clock, limitMs, Promise.allSettled(measured));
  return [...found];
}

async function measure(
  { self: node, clock, meters }: World,
  { spec, status: { state, containerId: id } }: TaskRecord,
): Promise<TaskStats[]> {
  if (id === undefined || isTerminal(state)) return [];
  const read = async () => ({
    reading: (await meters.containers([id])).get(id),
    atMs: clock.nowMs(),
  });
  const before = await read();
  await sleep(clock, spanMs);
  const { reading, atMs } = await read();
  if (!reading || !before.reading) return [];
  const { cpuMs, memMiB, memLimitMiB = 0, pids = 0 } = reading;
  const cpus = Math.max(0, cpuMs - before.reading.cpuMs) / (atMs - before.atMs);
  const role = spec.role ?? spec.framework;
  return [{ task: spec.id, node, role, cpus, memMiB, memLimitMiB, pids }];
}
