/**
 * A new master of a working cluster: from the start of its term until all agents have attached, the
 * kernel, allocator and services framework know every task, and none was launched again or killed.
 * The agents are simulated in its process, without streams.
 */
import type { TaskRecord } from "../../agent/src/model/task/task";
import type { Cluster, Failover, Size } from "./cluster-at-work";
import { clusterOf, failoverFigures, runningOn } from "./cluster-at-work";
import { CoreClock } from "./core-clock";
import { Fleet } from "./fleet";
import { measureSizes } from "./measure-sizes";
import { coreMs } from "./mesh/core-time";
import { newTerm } from "./term-world";

const sizes: readonly Size[] = [
  { count: 1000, tasks: 10_000 },
  { count: 10_000, tasks: 100_000, goal: 5000 },
];

async function failOver(
  { nodes, services, tasks }: Cluster,
  running: ReadonlyMap<string, readonly TaskRecord[]>,
): Promise<Failover> {
  // Cloned, as if they came over the network: nothing is shared with the old master.
  const listings = nodes.map(({ name }) => structuredClone(running.get(name) ?? []));
  const before = { wallMs: performance.now(), coreMs: coreMs() };
  const clock = new CoreClock();
  const stored = Object.fromEntries(services.map((spec) => [spec.name, spec]));
  const term = newTerm(nodes, stored, clock);
  const fleet = new Fleet(term);
  term.start();
  await term.writer.settled();
  for (const [index, node] of nodes.entries()) {
    clock.pass();
    fleet.attach(node, listings[index]);
  }
  const taken = { wallMs: performance.now() - before.wallMs, coreMs: coreMs() - before.coreMs };
  const known = term.kernel.tasks().filter(({ status }) => status.state === "TASK_RUNNING").length;
  if (term.kernel.recovering || known !== tasks || fleet.launched + fleet.killed > 0)
    throw new Error(
      `${known} of ${tasks} tasks are known, ${fleet.launched} were launched anew, ${fleet.killed} killed`,
    );
  fleet.dismissed = true;
  term.stop("its turn is over");
  return taken;
}

void measureSizes(sizes, async (size, rounds) => {
  const cluster = clusterOf(size);
  const running = await runningOn(cluster);
  return failoverFigures("in process", size, rounds, () => failOver(cluster, running));
});
