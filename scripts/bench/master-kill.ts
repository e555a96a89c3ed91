import { setTimeout as sleep } from "node:timers/promises";
import { buildTestImage } from "../../agent/test/docker/engine";
import type { ApiClient, ServiceInput } from "../../agent/src/contract/index";
import { withLab } from "../lab/lab";
import { missingForLab } from "../lab/lab-programs";
import { LocalAgents } from "../lab/local-agents";
import { waitFor } from "../wait";
import type { Figure } from "./figure";
import { withScratch } from "./scratch";
import { Swarm } from "./swarm";

const image = "covey-test-busybox:1";
const tasks = 6;
const settledWithinMs = 60_000;
const acceptedWithinMs = 30_000;
const tryEveryMs = 10;
/** The same delay as a node's supervisor. */
const restartAfterMs = 1000;
/** One round with Swarm takes half a minute. */
const mostSwarmRounds = 8;

interface Kills {
  readonly tookMs: readonly number[];
  /** Number of tasks restarted after each kill. */
  readonly restarted: readonly number[];
}

/**
 * Three real agents on this machine, each with a Consul server. The master is killed (SIGKILL), and
 * the time runs until another agent has accepted a write: stored in Consul, fenced, answered with
 * 200. The killed agent is restarted as by its supervisor, and every container must still be the
 * same. Then the same happens to the leader of a Docker Swarm on three hosts of a lab, in as many
 * rounds but at most eight.
 */
export function runMasterKillBench(rounds: number): Promise<Figure[]> {
  buildTestImage();
  return withScratch(async (signal) =>
    figuresOf(await killMasters(rounds, signal), await killSwarmLeaders(rounds, signal)),
  );
}

/** undefined: Swarm cannot run here, and the reason has been printed. */
async function killSwarmLeaders(
  rounds: number,
  signal: AbortSignal,
): Promise<number[] | undefined> {
  const missing = missingForLab();
  if (missing !== undefined) {
    console.log(`Docker Swarm is left out: ${missing}`);
    return undefined;
  }
  return withLab(3, signal, async (lab) => {
    const swarm = await Swarm.on(lab, tasks, signal);
    const tookMs: number[] = [];
    while (tookMs.length < Math.min(rounds, mostSwarmRounds))
      tookMs.push(await swarm.killLeader(restartAfterMs));
    return tookMs;
  });
}

async function killMasters(rounds: number, signal: AbortSignal): Promise<Kills> {
  const net = `127.89.${100 + (process.pid % 100)}`;
  const cluster = new LocalAgents({ title: "bench-kill", net });
  try {
    await cluster.startAll();
    await runTasks(cluster);
    const before = cluster.containers();
    const tookMs: number[] = [];
    const restarted: number[] = [];
    for (let round = 1; round <= rounds; round++) {
      signal.throwIfAborted();
      tookMs.push(await killMaster(cluster, round));
      const after = new Set(cluster.containers());
      restarted.push(before.filter((container) => !after.has(container)).length);
    }
    return { tookMs, restarted };
  } finally {
    await cluster.close();
  }
}

function figuresOf({ tookMs, restarted }: Kills, swarmMs: readonly number[] | undefined): Figure[] {
  const again = { unit: "ms", samples: tookMs };
  const p50 = { ...again, name: "write accepted again: p50", goal: 1500 };
  const p99 = { ...again, name: "write accepted again: p99", quantile: 0.99, goal: 4000 };
  const most = {
    name: "tasks restarted: most",
    unit: "",
    samples: restarted,
    quantile: 1,
    goal: 1,
  };
  if (!swarmMs) return [p50, p99, most];
  const name = `Docker Swarm's write accepted again, ${swarmMs.length} rounds: p50`;
  return [
    { ...p50, peer: { name: "Docker Swarm", samples: swarmMs } },
    p99,
    most,
    { name, unit: "ms", samples: swarmMs },
  ];
}

async function runTasks(cluster: LocalAgents): Promise<void> {
  const spec = { name: "web", image, instances: tasks, command: ["sleep", "100000"] };
  await cluster.withClient(async (client) => {
    // A new Consul may refuse the first write, because one of its servers does not know the
    // cluster's token yet.
    await waitFor({ what: "the first write", deadlineMs: settledWithinMs, everyMs: 100 }, () =>
      client.putService({ ...spec, cpus: 0.1, memMiB: 16 }),
    );
    await waitFor({ what: "the tasks", deadlineMs: settledWithinMs, everyMs: 100 }, async () => {
      const [service] = await client.services();
      return service?.running === tasks;
    });
  });
}

async function killMaster(cluster: LocalAgents, round: number): Promise<number> {
  const master = await cluster.master();
  const others = cluster.agents.map(({ name }) => name).filter((name) => name !== master.name);
  const client = cluster.client(...others);
  try {
    // Opens the client's connections, like those of a working client.
    await client.status();
    const killedAt = performance.now();
    await cluster.kill(master.name);
    const restarted = sleep(restartAfterMs).then(() => cluster.start(master.name));
    await writeAccepted(client, round);
    const tookMs = performance.now() - killedAt;
    await restarted;
    await settled(cluster);
    return tookMs;
  } finally {
    client.close();
  }
}

/** Writes a service without instances, with another value each time, so that nothing is started. */
async function writeAccepted(client: ApiClient, round: number): Promise<void> {
  const probe: ServiceInput = { name: "probe", image, instances: 0, cpus: 0.1, memMiB: 16 + round };
  const what = "a write to be accepted";
  await waitFor({ what, deadlineMs: acceptedWithinMs, everyMs: tryEveryMs }, () =>
    client.putService(probe),
  );
}

/**
 * Waits until all agents are attached to one master, and for longer than a voter withholds its vote
 * after its start.
 */
async function settled(cluster: LocalAgents): Promise<void> {
  const what = "all agents to be attached again";
  await cluster.withClient((client) =>
    waitFor({ what, deadlineMs: settledWithinMs, everyMs: 50 }, async () => {
      const nodes = await client.nodes();
      return nodes.every(({ attached }) => attached);
    }),
  );
  await sleep(2000);
}
