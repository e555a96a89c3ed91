/**
 * A real master's term (kernel, allocator, services framework, and the loop between them) with a
 * store and agents that answer at once. Measures from the new services through offers, accepts and
 * launch messages to the acknowledgement of the running task.
 */
import { setImmediate } from "node:timers/promises";
import type { NodeInfo } from "../../agent/src/model/node/node-info";
import type { Resources } from "../../agent/src/model/sharing/resources";
import { noResources } from "../../agent/src/model/sharing/resources";
import type { ServiceSpec } from "../../agent/src/model/service";
import { nodeInfo, serviceSpec } from "../../agent/test/samples/specs";
import type { Term } from "../../agent/src/master/term/term";
import { CoreClock } from "./core-clock";
import type { Figure } from "./figure";
import { Fleet } from "./fleet";
import { measureSizes, residentFigure } from "./measure-sizes";
import { coreMs } from "./mesh/core-time";
import { newTerm } from "./term-world";

interface Size {
  readonly nodes: number;
  readonly tasks: number;
  readonly services: number;
  /** How many times services are added; all are placed before the next time. */
  readonly waves: number;
  /** Microseconds that a placement may take, in wall clock and core time. */
  readonly goal?: number;
}

const sizes: readonly Size[] = [
  { nodes: 1000, tasks: 100_000, services: 500, waves: 5 },
  // 50,000 a second.
  { nodes: 5000, tasks: 1_000_000, services: 1000, waves: 10, goal: 20 },
];

/** Three shapes of machines, the same as in the allocator's bench. */
const shapes: readonly Pick<Resources, "cpus" | "memMiB" | "diskMiB">[] = [
  { cpus: 16, memMiB: 64_000, diskMiB: 500_000 },
  { cpus: 48, memMiB: 256_000, diskMiB: 2_000_000 },
  { cpus: 96, memMiB: 384_000, diskMiB: 4_000_000 },
];
const ports = [{ begin: 31_000, end: 32_000 }];
/** The part of the cluster's CPUs and memory that all services request together. */
const wantedPart = 0.95;

function machine(index: number): NodeInfo {
  const shape = shapes[index % shapes.length] ?? { cpus: 0, memMiB: 0, diskMiB: 0 };
  const attributes = { rack: `r${index % 40}` };
  return nodeInfo(`node${index}`, { resources: { ...noResources, ...shape, ports }, attributes });
}

/** Large and small services, each with a port. */
function serviceOf(index: number, size: Size): ServiceSpec {
  const parts = 1 + (index % 3);
  const mean = { cpus: 0, memMiB: 0 };
  for (const { cpus, memMiB } of shapes) {
    mean.cpus += (cpus * size.nodes * wantedPart) / shapes.length / size.tasks;
    mean.memMiB += (memMiB * size.nodes * wantedPart) / shapes.length / size.tasks;
  }
  return serviceSpec(`service${String(index).padStart(4, "0")}`, {
    instances: size.tasks / size.services,
    cpus: Math.round((mean.cpus * parts * 1000) / 2) / 1000,
    memMiB: Math.floor((mean.memMiB * parts) / 2),
    ports: [{ name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" }],
  });
}

async function measure(size: Size): Promise<Figure[]> {
  const nodes = Array.from({ length: size.nodes }, (_, index) => machine(index));
  const clock = new CoreClock();
  const term = newTerm(nodes, {}, clock);
  const fleet = await Fleet.attached(term, nodes);
  const times: { coreUs: number[]; wallUs: number[] } = { coreUs: [], wallUs: [] };
  const perWave = size.services / size.waves;
  for (let wave = 0; wave < size.waves; wave++) {
    const specs = Array.from({ length: perWave }, (_, n) => serviceOf(wave * perWave + n, size));
    // Reads of records that end during the wave would use up its only round of offers.
    await setImmediate();
    clock.pass();
    const before = { launched: fleet.launched, coreMs: coreMs(), wallMs: performance.now() };
    await term.writer.commit(specs.map((spec) => ({ kind: "put-service", spec })));
    fleet.work();
    const placed = fleet.launched - before.launched;
    if (placed === 0) throw new Error(`wave ${wave + 1} has placed nothing, so it has no time`);
    times.coreUs.push(((coreMs() - before.coreMs) * 1000) / placed);
    times.wallUs.push(((performance.now() - before.wallMs) * 1000) / placed);
  }
  if (fleet.acknowledged !== fleet.launched)
    throw new Error(`of ${fleet.launched} launched only ${fleet.acknowledged} were acknowledged`);
  const name = `${size.tasks} tasks, ${size.services} services, ${size.nodes} nodes`;
  const { coreUs, wallUs } = times;
  const { goal } = size;
  const perSecond = wallUs.map((us) => 1e6 / us);
  const placed = (fleet.launched / size.tasks) * 100;
  return [
    { name: `${name}: a placement`, unit: "us", samples: wallUs, goal },
    { name: `${name}: of cores, with the collector's`, unit: "us", samples: coreUs, goal },
    { name: `${name}: decided in a second of the wall`, unit: "", samples: perSecond },
    { name: `${name}: placed of wanted`, unit: "%", samples: [placed] },
    { name: `${name}: cpus in use`, unit: "%", samples: [percentUsed(term, nodes, "cpus")] },
    { name: `${name}: memory in use`, unit: "%", samples: [percentUsed(term, nodes, "memMiB")] },
    residentFigure(`${name}: resident`),
  ];
}

function percentUsed(term: Term, nodes: readonly NodeInfo[], kind: "cpus" | "memMiB"): number {
  const used = nodes.reduce((sum, { name }) => sum + (term.kernel.usedOn(name)?.[kind] ?? 0), 0);
  return (100 * used) / nodes.reduce((sum, { resources }) => sum + resources[kind], 0);
}

void measureSizes(sizes, measure);
