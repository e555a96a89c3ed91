/**
 * Four tenants on 96 nodes, after section 6.1 of the Mesos paper (NSDI 2011): first each on its own 24
 * nodes, then all on all. The master is real, and the agents and the time are simulated.
 */
import { jobSchema, toJobSpec } from "../../../agent/src/contract/index";
import type { JobsCommands } from "../../../agent/src/frameworks/jobs/commands";
import { balancerStatus } from "../../../agent/src/model/rollout";
import type { ServiceSpec } from "../../../agent/src/model/service";
import { noResources } from "../../../agent/src/model/sharing/resources";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { inOwnTurn, VirtualClock } from "../../../agent/test/fakes/virtual-clock";
import { nodeInfo, serviceSpec } from "../../../agent/test/samples/specs";
import type { Figure } from "../figure";
import { newTerm } from "../term-world";
import { type Container, SimulatedNodes } from "./nodes";
import { Batch, Elastic, Web } from "./tenants";
import { balancerEnv } from "../../../agent/src/model/balancer/balancer";

const seconds = 3600;
const owners = ["web", "small", "large", "rigid"];
const resources = {
  ...noResources,
  cpus: 4,
  memMiB: 15_000,
  ports: [{ begin: 31_000, end: 32_000 }],
};
const nodes = Array.from({ length: 96 }, (_, index) =>
  nodeInfo(`node${index}`, { resources, attributes: { owner: owners[index % 4] ?? "" } }),
);
const allCpus = nodes.length * resources.cpus;
const mean = (all: readonly number[]): number =>
  all.reduce((sum, one) => sum + one, 0) / all.length;

const addresses = new Map(nodes.map(({ name, address }) => [name, address]));
const addressOf = ({ link, spec }: Container): string =>
  `${addresses.get(link.node) ?? ""}:${spec.ports[0]?.hostPort ?? 0}`;

/** The size and the place of one task of a tenant. */
const taskOf = (owner: string, cpus: number, isShared: boolean) => ({
  cpus,
  memMiB: cpus * 3000,
  constraints: isShared ? [] : [{ attribute: "owner", operator: "LIKE", value: owner } as const],
});

function servicesOf(isShared: boolean): Record<string, ServiceSpec> {
  const ports = [
    { name: balancerStatus.port, containerPort: 80, hostPort: undefined, protocol: "tcp" } as const,
  ];
  const tasks = {
    kind: "report",
    service: "front",
    path: "/tasks",
    each: Elastic.slotsEach,
  } as const;
  return {
    front: serviceSpec("front", {
      ...taskOf("web", 1, isShared),
      ports,
      env: balancerEnv({}, { statusToken: "token" }),
    }),
    web: serviceSpec("web", {
      ...taskOf("web", 1, isShared),
      scale: {
        min: 20,
        max: 95,
        on: { kind: "requests", each: Web.scalesAt },
        downAfterMs: 300_000,
      },
    }),
    large: serviceSpec("large", {
      ...taskOf("large", Elastic.slotsEach, isShared),
      scale: { min: 0, max: allCpus / Elastic.slotsEach, on: tasks, downAfterMs: 30_000 },
      ports: [{ name: "work", containerPort: 80, hostPort: undefined, protocol: "tcp" }],
      yields: true,
      killGraceMs: 60_000,
    }),
  };
}

function tenantsOf(random: SeededRandom) {
  const [web, large, arrivals] = [
    new Web(random.fork("web")),
    new Elastic(random.fork("large")),
    random.fork("small"),
  ];
  const small = new Batch({ name: "small", parts: 8, cpus: 1, seconds: 30, rigid: false }, () =>
    arrivals.chance(1 / 7),
  );
  const rigid = new Batch(
    { name: "rigid", parts: 48, cpus: 2, seconds: 300, rigid: true },
    (second) => second % 600 === 100,
  );
  return { web, large, small, rigid };
}

async function simulate(seed: number, isShared: boolean) {
  const [clock, random] = [new VirtualClock(), new SeededRandom(seed)];
  const { web, large, small, rigid } = tenantsOf(random);
  const read = (url: string): Promise<string> =>
    Promise.resolve(
      url.endsWith("/tasks")
        ? large.report(addressOf)
        : `# pxname,svname,stot\nweb.http,BACKEND,${web.total}`,
    );
  const term = newTerm(nodes, servicesOf(isShared), clock, { random: random.fork("master"), read });
  const agents = new SimulatedNodes(term, clock);
  const jobs = term.frameworks.get("jobs")?.commands as JobsCommands;
  term.start();
  for (const node of nodes) agents.attach(node);
  await clock.advanceSettled(10_000);
  for (const {
    terms: { name, parts, cpus },
  } of [small, rigid]) {
    const job = {
      name,
      image: "job:1",
      parallel: parts,
      overlap: "allow",
      ...taskOf(name, cpus, isShared),
    };
    void jobs.putJob(toJobSpec(jobSchema.parse(job), () => ""));
  }
  await clock.advanceSettled(10_000);
  let allocated = 0;
  for (let second = 0; second < seconds; second++)
    await inOwnTurn(() => {
      web.step(second, agents);
      large.step(second, agents);
      for (const one of [small, rigid])
        one.step(second, agents, () => jobs.startRun(one.terms.name, { args: [], env: {} }));
      for (const { spec } of agents.containers.values()) allocated += spec.cpus;
      clock.runSettled(1000);
    });
  term.stop("the bench is over");
  return {
    large: mean(large.tookSeconds),
    small: mean(small.tookSeconds),
    rigid: mean(rigid.tookSeconds),
    allocated: (100 * allocated) / (allCpus * seconds),
    short: (100 * web.shortSeconds) / seconds,
    lost: (100 * large.lostSeconds) / large.workedSeconds,
  };
}

/** The seeds are 1, 2, ..., so every run gives the same figures. */
export async function runSharingBench(seeds: number): Promise<Figure[]> {
  type Outcome = Awaited<ReturnType<typeof simulate>>;
  const pairs: { fixed: Outcome; shared: Outcome }[] = [];
  for (let seed = 1; seed <= seeds; seed++)
    pairs.push({ fixed: await simulate(seed, false), shared: await simulate(seed, true) });
  const figure = (name: string, unit: string, key: keyof Outcome): Figure => ({
    ...{ name, unit, samples: pairs.map(({ shared }) => shared[key]) },
    peer: { name: "partitions", samples: pairs.map(({ fixed }) => fixed[key]) },
  });
  const speedUp = (key: "large" | "small" | "rigid"): Figure => ({
    ...{ name: `${key} jobs: speed-up`, unit: "times" },
    samples: pairs.map(({ fixed, shared }) => fixed[key] / shared[key]),
  });
  return [
    figure("large jobs: time of one", "s", "large"),
    { ...speedUp("large"), least: 2.1 },
    figure("large jobs: work lost", "%", "lost"),
    figure("small jobs: time of one", "s", "small"),
    speedUp("small"),
    figure("rigid jobs: time of one", "s", "rigid"),
    speedUp("rigid"),
    { ...figure("web: time short of instances", "%", "short"), goal: 1 },
    figure("processors allocated", "%", "allocated"),
    {
      name: "processors allocated: gain",
      unit: "points",
      least: 20,
      samples: pairs.map(({ fixed, shared }) => shared.allocated - fixed.allocated),
    },
  ];
}
