/** A real master's term with agents that answer at once. It predicts the death of each node in turn. */
import { setImmediate } from "node:timers/promises";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { type WhatIfCommands, whatIfFramework } from "../../agent/src/frameworks/what-if/commands";
import type { ServiceSpec } from "../../agent/src/model/service";
import { noResources } from "../../agent/src/model/sharing/resources";
import { nodeInfo, serviceSpec } from "../../agent/test/samples/specs";
import { waitFor } from "../wait";
import type { Figure } from "./figure";
import { Fleet } from "./fleet";
import { measureSizes } from "./measure-sizes";
import { newTerm } from "./term-world";

const nodeCount = 100;
const taskCount = 5000;
const resources = { ...noResources, cpus: 16, memMiB: 16_000, diskMiB: 500_000 };
/** A third of the master's lease. */
const longestTurnMs = 100;
/** The launches come before the measurement, and a busy machine must not fail them. */
const launchedWithinMs = 300_000;

interface Size {
  readonly services: number;
  /** The part of the memory that the tasks take. */
  readonly percent: number;
}

const sizes: readonly Size[] = [
  { services: 100, percent: 80 },
  { services: 1000, percent: 80 },
  { services: 5000, percent: 80 },
  { services: 1000, percent: 99 },
];

const nameOf = (index: number): string => `service${index}`;

/** Each has a port. Nine of ten use another service, and every fifth is spread over racks. */
function serviceOf(index: number, { services, percent }: Size): ServiceSpec {
  const meanMiB = (resources.memMiB * nodeCount * percent) / 100 / taskCount;
  return serviceSpec(nameOf(index), {
    instances: taskCount / services,
    memMiB: Math.floor((meanMiB * (1 + (index % 3))) / 2),
    ports: [{ name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" }],
    links: index % 10 === 0 ? {} : { db: nameOf(index - (index % 10)) },
    constraints: index % 5 === 1 ? [{ attribute: "rack", operator: "MAX_PER", value: "20" }] : [],
  });
}

/** Resolves to the whole time, and to the longest that the event loop had to wait. */
async function timed(work: () => Promise<unknown>): Promise<{ wholeMs: number; turnMs: number }> {
  const beganMs = performance.now();
  const progress = { isDone: false };
  const done = work().finally(() => (progress.isDone = true));
  let turnMs = 0;
  for (let lastMs = beganMs; ; lastMs = performance.now()) {
    await setImmediate();
    turnMs = Math.max(turnMs, performance.now() - lastMs);
    if (progress.isDone) break;
  }
  await done;
  return { wholeMs: performance.now() - beganMs, turnMs };
}

async function measure(size: Size, rounds: number): Promise<Figure[]> {
  const nodes = Array.from({ length: nodeCount }, (_, index) =>
    nodeInfo(`node${index}`, {
      resources: { ...resources, ports: [{ begin: 31_000, end: 32_000 }] },
      attributes: { rack: `r${index % 10}` },
    }),
  );
  const term = newTerm(nodes, {}, systemClock);
  const fleet = await Fleet.attached(term, nodes);
  const specs = Array.from({ length: size.services }, (_, index) => serviceOf(index, size));
  await term.writer.commit(specs.map((spec) => ({ kind: "put-service", spec })));
  await waitFor("the tasks", launchedWithinMs, () => {
    fleet.work();
    return fleet.acknowledged >= taskCount * 0.99;
  });
  const commands = term.frameworks.get(whatIfFramework.name)?.commands as WhatIfCommands;
  const [answers, verdicts] = [[], []] as [Timed[], Timed[]];
  for (let round = 0; round < rounds; round++) {
    answers.push(await timed(async () => JSON.stringify(await commands.whatIf())));
    verdicts.push(await timed(() => commands.judgeSurvival()));
  }
  const name = `${size.services} services, ${size.percent} % full`;
  const of = (all: Timed[], part: keyof Timed) => ({
    unit: "ms",
    samples: all.map((one) => one[part]),
  });
  return [
    { name: `${name}: all nodes in turn`, ...of(answers, "wholeMs"), goal: 1000 },
    { name: `${name}: the promise`, ...of(verdicts, "wholeMs"), goal: 1000 },
    {
      name: `${name}: the master's longest turn`,
      ...of([...answers, ...verdicts], "turnMs"),
      goal: longestTurnMs,
    },
  ];
}

type Timed = Awaited<ReturnType<typeof timed>>;

void measureSizes(sizes, measure);
