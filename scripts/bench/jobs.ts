import { setTimeout as sleep } from "node:timers/promises";
import { buildTestImage } from "../../agent/test/docker/engine";
import { LocalAgents } from "../lab/local-agents";
import { waitFor } from "../wait";
import { type Figure, median } from "./figure";
import { JobCluster } from "./jobs/job-cluster";
import { dispatchInNomad, nomadVersion } from "./jobs/nomad";
import { measureRealContainers, type RealSamples } from "./jobs/real-containers";
import type { Launch } from "./jobs/short-runs";
import {
  type Beginnings,
  chains,
  dueAtOnce,
  jobCount,
  numbers,
  steady,
  stepName,
  timetable,
} from "./jobs/timetable";
import { measureInProcess } from "./measure-in-process";
import { processorMs, residentMb } from "./process-cost";
import { withScratch } from "./scratch";

const net = "127.79.4";
/** The pause before an idle process is measured, and how long it is. */
const [restMs, idleMs] = [8000, 10_000];
/** From the definition of the jobs until the first are due: a new master, rest and measurement. */
const aheadMs = 45_000;
/** The master must know the jobs this long before they are due. */
const spareMs = 2000;
const betweenMs = 15_000;
const lastSeconds = 5;
const launchedWithinMs = 60_000;
const goalOfNomad = 0.7;

interface Idle {
  readonly masterMb: number;
  /** Of a core, of an agent that is not the master. */
  readonly agentPercent: number;
}

interface Samples {
  readonly without: Idle;
  readonly with: Idle;
  readonly due: readonly number[];
  readonly steady: readonly number[];
  readonly steadyEnd: readonly number[];
  readonly steps: readonly number[];
  readonly real: RealSamples;
}

/**
 * Three real agents with Consul and 10,000 jobs. Simulated agents run what the master launches, and
 * one of the real agents some containers.
 */
export async function runJobsBench(): Promise<Figure[]> {
  const alone = await measureInProcess(["jobs-measure"]);
  return withScratch(async (signal) => {
    buildTestImage();
    const nomad = await dispatchInNomad(dueAtOnce, signal);
    const resources = { cpus: 64, memMiB: 16_384, ports: [{ begin: 29_000, end: 29_199 }] };
    const agents = new LocalAgents({ title: "bench-jobs", net, resources, logLevel: "info" });
    try {
      await agents.startAll();
      return figuresOf(await measure(agents, signal), alone, nomad);
    } finally {
      await agents.close();
    }
  });
}

async function measure(agents: LocalAgents, signal: AbortSignal): Promise<Samples> {
  const cluster = await JobCluster.join(agents, signal);
  try {
    const without = await measureIdle(agents, signal);
    const begin = beginnings(Date.now());
    await cluster.define(timetable(begin, Date.now()));
    const idle = await measureIdle(agents, signal);
    if (Date.now() > begin.dueMs - spareMs)
      throw new Error("the machine is too busy: the jobs were due before the master was ready");
    const simulated = await launches(cluster, begin);
    cluster.hangUp();
    const real = await agents.withClient((client) =>
      measureRealContainers(client, agents.cluster, signal),
    );
    return { without, with: idle, ...simulated, real };
  } finally {
    cluster.hangUp();
  }
}

function beginnings(nowMs: number): Beginnings {
  const dueMs = Math.ceil((nowMs + aheadMs) / 1000) * 1000;
  const steadyMs = dueMs + betweenMs;
  return { dueMs, steadyMs, chainsMs: steadyMs + steady.seconds * 1000 + betweenMs };
}

async function measureIdle(agents: LocalAgents, signal: AbortSignal): Promise<Idle> {
  const { name: master } = await agents.master();
  const other = agents.agents.find(({ name }) => name !== master)?.name ?? "";
  await sleep(restMs, undefined, { signal });
  const before = { usedMs: processorMs(agents.pid(other)), atMs: performance.now() };
  await sleep(idleMs, undefined, { signal });
  const usedMs = processorMs(agents.pid(other)) - before.usedMs;
  return {
    masterMb: residentMb(agents.pid(master)),
    agentPercent: (usedMs / (performance.now() - before.atMs)) * 100,
  };
}

async function launches(
  cluster: JobCluster,
  begin: Beginnings,
): Promise<Pick<Samples, "due" | "steady" | "steadyEnd" | "steps">> {
  const { work } = cluster;
  const expected = dueAtOnce + steady.perSecond * steady.seconds + chains.count * chains.steps;
  const deadlineMs = begin.chainsMs - Date.now() + launchedWithinMs;
  await waitFor(
    "all jobs to be launched",
    cluster.patience(deadlineMs),
    () => work.launches.length >= expected,
  );
  const of = (kind: string): Launch[] => work.launches.filter(({ job }) => job.startsWith(kind));
  const late = (some: readonly Launch[]): number[] => some.map((one) => one.atMs - one.nominalMs);
  const endMs = begin.steadyMs + (steady.seconds - lastSeconds) * 1000;
  const begunMs = new Map(work.launches.map(({ job, atMs }) => [job, atMs]));
  const steps = numbers(chains.count).flatMap((chain) =>
    numbers(chains.steps - 1).map((step) => {
      const startedMs = begunMs.get(stepName(chain, step + 1)) ?? Number.NaN;
      return startedMs - (work.ended.get(stepName(chain, step)) ?? Number.NaN);
    }),
  );
  return {
    due: late(of("due-")),
    steady: late(of("steady-")),
    steadyEnd: late(of("steady-").filter(({ nominalMs }) => nominalMs >= endMs)),
    steps,
  };
}

function figuresOf(samples: Samples, alone: readonly Figure[], nomad: readonly number[]): Figure[] {
  const { without, with: idle, real } = samples;
  const due = { name: `${dueAtOnce} of ${jobCount} jobs are due at once: launched`, unit: "ms" };
  const rate = `${steady.perSecond} runs a second for ${steady.seconds} s`;
  return [
    {
      ...due,
      samples: samples.due,
      goal: Math.round(median(nomad) * goalOfNomad),
      peer: { name: `Nomad ${nomadVersion}, dispatched`, samples: nomad },
    },
    { ...due, name: `${due.name}, p99`, samples: samples.due, quantile: 0.99, goal: 1000 },
    ...alone,
    { name: `${rate}: launched`, unit: "ms", samples: samples.steady },
    {
      name: `${rate}: the last ${lastSeconds} s, p99`,
      unit: "ms",
      samples: samples.steadyEnd,
      quantile: 0.99,
    },
    { name: "a step ends: the next is launched", unit: "ms", samples: samples.steps, goal: 1000 },
    {
      name: "short containers a second on one node",
      unit: "",
      samples: [real.perSecond],
      peer: { name: "Docker's API alone", samples: [real.plainPerSecond] },
    },
    { name: "the master's memory without jobs", unit: "MB", samples: [without.masterMb] },
    { name: `the same with ${jobCount} jobs`, unit: "MB", samples: [idle.masterMb] },
    {
      name: "an agent's processor without jobs",
      unit: "% of a core",
      samples: [without.agentPercent],
    },
    {
      name: `an agent's processor with ${jobCount} jobs`,
      unit: "% of a core",
      samples: [idle.agentPercent],
    },
  ];
}
