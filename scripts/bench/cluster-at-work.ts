import { setImmediate } from "node:timers/promises";
import type { NodeInfo } from "../../agent/src/model/node/node-info";
import { noResources } from "../../agent/src/model/sharing/resources";
import type { ServiceSpec } from "../../agent/src/model/service";
import type { TaskRecord } from "../../agent/src/model/task/task";
import { nodeInfo, serviceSpec } from "../../agent/test/samples/specs";
import { CoreClock } from "./core-clock";
import type { Figure } from "./figure";
import { Fleet } from "./fleet";
import { residentFigure } from "./measure-sizes";
import { newTerm } from "./term-world";

/** A cluster whose master will change. */
export interface Cluster {
  readonly nodes: readonly NodeInfo[];
  readonly services: readonly ServiceSpec[];
  readonly tasks: number;
}

export interface Size {
  readonly count: number;
  readonly tasks: number;
  /** Milliseconds of the new master's core time until its state is complete. */
  readonly goal?: number;
}

/** From the start of a term until every task is known and offers may be made. */
export interface Failover {
  readonly wallMs: number;
  readonly coreMs: number;
}

const instances = 1000;

export function clusterOf({ count, tasks }: Size): Cluster {
  const ports = [{ begin: 31_000, end: 32_000 }];
  const resources = { ...noResources, cpus: 16, memMiB: 64_000, diskMiB: 500_000, ports };
  const nodes = Array.from({ length: count }, (_, index) =>
    nodeInfo(`node${index}`, { resources }),
  );
  const port = { name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" } as const;
  const terms = { instances, cpus: 0.1, memMiB: 64, ports: [port] };
  const services = Array.from({ length: tasks / instances }, (_, index) =>
    serviceSpec(`service${index}`, terms),
  );
  return { nodes, services, tasks };
}

/** The tasks that each agent runs after a first master has placed everything. */
export async function runningOn({
  nodes,
  services,
  tasks,
}: Cluster): Promise<Map<string, TaskRecord[]>> {
  const clock = new CoreClock();
  const term = newTerm(nodes, {}, clock);
  const fleet = await Fleet.attached(term, nodes);
  // Reads of records that end later would use up the only round of offers.
  await setImmediate();
  // Otherwise the services would belong to the burst of attaching agents, whose next offers come
  // later.
  clock.pass();
  await term.writer.commit(services.map((spec) => ({ kind: "put-service", spec })));
  fleet.work();
  if (fleet.acknowledged !== tasks)
    throw new Error(`of ${tasks} tasks ${fleet.acknowledged} run: the cluster is too small`);
  const running = new Map<string, TaskRecord[]>(nodes.map(({ name }) => [name, []]));
  for (const { node, spec, status } of term.kernel.tasks())
    running.get(node)?.push({ spec, status });
  fleet.dismissed = true;
  term.stop("its master has died");
  return running;
}

export async function failoverFigures(
  how: string,
  { count, tasks, goal }: Size,
  rounds: number,
  failOver: () => Promise<Failover>,
): Promise<Figure[]> {
  const all: Failover[] = [];
  while (all.length < rounds) all.push(await failOver());
  const name = `${how}, ${count} agents with ${tasks} tasks`;
  const samples = all.map(({ coreMs }) => coreMs);
  return [
    { name: `${name}: complete picture, of the master's cores`, unit: "ms", samples, goal },
    { name: `${name}: the same on the wall`, unit: "ms", samples: all.map(({ wallMs }) => wallMs) },
    residentFigure(`${name}: resident`),
  ];
}
