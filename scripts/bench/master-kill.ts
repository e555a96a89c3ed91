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
  readonly afterElectionMs: readonly number[];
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
  const cluster = new LocalAgents({ title: "bench-kill", net, logLevel: "info" });
  try {
    await cluster.startAll();
    await runTasks(cluster);
    const before = cluster.containers();
    const tookMs: number[] = [];
    const afterElectionMs: number[] = [];
    const restarted: number[] = [];
    for (let round = 1; round <= rounds; round++) {
      signal.throwIfAborted();
      const { killedMs, writtenMs } = await killMaster(cluster, round);
      tookMs.push(writtenMs - killedMs);
      afterElectionMs.push(writtenMs - electionBefore(cluster, writtenMs));
      const after = new Set(cluster.containers());
      restarted.push(before.filter((container) => !after.has(container)).length);
    }
    return { tookMs, afterElectionMs, restarted };
  } finally {
    await cluster.close();
  }
}

/** The end of the last election before that time, by the agents' logs. */
function electionBefore(cluster: LocalAgents, wallMs: number): number {
  const logs = cluster.agents.map(({ name }) => cluster.log(name)).join("\n");
  const elections = Array.from(logs.matchAll(/"time":"([^"]+)".*"elected master"/g));
  return Math.max(
    ...elections.map(([, time = ""]) => Date.parse(time)).filter((ms) => ms <= wallMs),
  );
}

function figuresOf(kills: Kills, swarmMs: readonly number[] | undefined): Figure[] {
  const { tookMs, afterElectionMs, restarted } = kills;
  const name = "from the election's end to that write";
  const ready = { name, unit: "ms", samples: afterElectionMs, goal: 250 };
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
  if (!swarmMs) return [p50, p99, ready, most];
  const ofSwarm = `Docker Swarm's write accepted again, ${swarmMs.length} rounds: p50`;
  return [
    { ...p50, peer: { name: "Docker Swarm", samples: swarmMs } },
    p99,
    ready,
    most,
    { name: ofSwarm, unit: "ms", samples: swarmMs },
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

/** Returns times of the calendar, as the agents' logs have them. */
async function killMaster(
  cluster: LocalAgents,
  round: number,
): Promise<{ killedMs: number; writtenMs: number }> {
  const master = await cluster.master();
  const others = cluster.agents.map(({ name }) => name).filter((name) => name !== master.name);
  const client = cluster.client(...others);
  try {
    // Opens the client's connections, like those of a working client.
    await client.status();
    const killedMs = Date.now();
    await cluster.kill(master.name);
    const restarted = sleep(restartAfterMs).then(() => cluster.start(master.name));
    await writeAccepted(client, round);
    const writtenMs = Date.now();
    await restarted;
    await settled(cluster);
    return { killedMs, writtenMs };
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
