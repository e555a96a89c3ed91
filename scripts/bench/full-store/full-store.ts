import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { ApiClient } from "../../../agent/src/contract/index";
import { coveyText } from "../../covey";
import { LocalAgents } from "../../lab/local-agents";
import { waitFor, waitToPass } from "../../wait";
import type { Figure } from "../figure";
import { JobCluster } from "../jobs/job-cluster";
import { jobCount } from "../jobs/timetable";
import { withScratch } from "../scratch";
import { dueRuns, filler, fullAuditLog, jobs, services, tooLargeJobs } from "./contents";

const withinMs = 120_000;
/** A third of the master's lease. */
const longestHoldMs = 200;
const killsWhileWaiting = 2;
const longest = { unit: "ms", quantile: 1 };

interface Stage {
  readonly masters: number;
  readonly heldMs: readonly number[];
}

interface Pause {
  readonly pausedMs: number;
  readonly heldMs: number;
  /** Its end by the calendar, and since the start of the process. */
  readonly atMs: number;
  readonly ageMs: number;
}

/**
 * Three real voters with Consul hold 10,000 jobs, 1000 services and a full audit log. The master is
 * killed again and again, while simulated agents run the tasks and a user reads and writes. Those
 * agents are not in the mesh, so a new master does not wait for them, and also replaces instances.
 */
export function runFullStoreBench(kills: number): Promise<Figure[]> {
  return withScratch(async (signal) => {
    const preload = join(__dirname, "report-pauses.cjs");
    const options = { title: "bench-full", net: "127.79.6", logLevel: "info", preload } as const;
    const agents = new LocalAgents({
      ...options,
      preset: "lan",
      detached: true,
      apiTimeoutMs: withinMs,
    });
    let cluster: JobCluster | undefined;
    try {
      await agents.startAll();
      cluster = await JobCluster.join(agents, signal);
      return await measure(agents, cluster, kills);
    } finally {
      cluster?.hangUp();
      await agents.close();
    }
  });
}

async function measure(agents: LocalAgents, cluster: JobCluster, kills: number): Promise<Figure[]> {
  const firstMs = Math.floor(Date.now() / 60_000) * 60_000;
  await cluster.storeRecords(fullAuditLog(firstMs - 3_600_000));
  await cluster.store(services().map((spec) => ({ kind: "put-service", spec })));
  await cluster.define(jobs(firstMs));
  await missingRuns(cluster, firstMs);
  const before = mastersOf(agents);
  const writeMs: number[] = [];
  while (writeMs.length < kills) writeMs.push(await killMaster(agents, cluster));
  const lost = await missingRuns(cluster, firstMs);
  const backup = await agents.withClient((client) => client.backUp());
  const launched = launchedRuns(cluster);
  const pauses = pausesOf(agents);
  const masters = mastersOf(agents) - before;
  const waiting = await watching(agents, () => killWhileAllWait(agents, cluster));
  const restoring = await watching(agents, () => restore(agents, cluster, backup.id));
  return [
    count("changes of master", masters, kills),
    count("runs lost", lost),
    count("runs doubled", launched.length - new Set(launched).size),
    { name: "runs launched", unit: "", samples: [launched.length] },
    { name: "write accepted again", unit: "ms", samples: writeMs, goal: 2000 },
    {
      ...longest,
      name: "longest hold of an event loop",
      samples: pauses.map(({ heldMs }) => heldMs),
      goal: longestHoldMs,
    },
    {
      ...longest,
      name: "the same with the wait for a processor",
      samples: pauses.map(({ pausedMs }) => pausedMs),
    },
    ...figuresOf("while no job finds a node", waiting, killsWhileWaiting),
    // A restore ends the term on purpose.
    ...figuresOf("a restore of all jobs", restoring, 1),
  ];
}

function count(name: string, value: number, most = 0): Figure {
  return { name, unit: "", samples: [value], goal: most + 1 };
}

function figuresOf(name: string, { masters, heldMs }: Stage, expected: number): Figure[] {
  return [
    count(`${name}: changes of master`, masters, expected),
    { ...longest, name: `${name}: longest hold`, samples: heldMs, goal: longestHoldMs },
  ];
}

async function watching(agents: LocalAgents, work: () => Promise<unknown>): Promise<Stage> {
  const [beganMs, before] = [Date.now(), mastersOf(agents)];
  await work();
  const pauses = pausesOf(agents).filter(({ atMs }) => atMs >= beganMs);
  return { masters: mastersOf(agents) - before, heldMs: pauses.map(({ heldMs }) => heldMs) };
}

/** Every job differs from the backup. */
function restore(agents: LocalAgents, cluster: JobCluster, backup: string): Promise<unknown> {
  return agents.withClient(async (client) => {
    const wish = { backup, resumeJobs: true, startEmpty: [] };
    const { mark } = await client.planRestore(wish);
    // As `covey restore` does, because a large restore outlasts a request.
    await waitToPass("the restore's decision", cluster.patience(withinMs), () =>
      client.restore({ ...wish, mark, key: "bench" }),
    );
    const isWritten = async (): Promise<boolean> => (await client.backup()).restored === "bench";
    await waitFor("the restore", cluster.patience(withinMs), isWritten);
    await cluster.followMaster();
    await waitFor("all lists", cluster.patience(withinMs), () => readAll(agents, client));
  });
}

/** Each job is due, too large for any node, and a standing problem. Alerts and preemption are on. */
async function killWhileAllWait(agents: LocalAgents, cluster: JobCluster): Promise<void> {
  const receiver = createServer((_request, response) => response.end());
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  const client = agents.client();
  try {
    await client.putNotify({ receivers: [{ url }] });
    await client.putService(filler);
    await cluster.storeJobs(tooLargeJobs(Date.now()));
    for (let kill = 0; kill < killsWhileWaiting; kill++) {
      await killMaster(agents, cluster);
      await waitFor(
        "all problems",
        cluster.patience(withinMs),
        async () => (await client.problems()).length >= jobCount,
      );
    }
  } finally {
    client.close();
    receiver.close();
  }
}

/** Returns the time until another master has accepted a write. */
async function killMaster(agents: LocalAgents, cluster: JobCluster): Promise<number> {
  const { name, term } = await agents.master();
  const patience = { ...cluster.patience(withinMs), everyMs: 100 };
  const killedMs = performance.now();
  await agents.kill(name);
  agents.start(name);
  return agents.withClient(async (client) => {
    const probe = { name: "probe", image: `probe:${term}`, cpus: 0.1, memMiB: 16 };
    await waitFor("a write", patience, () => client.putService({ ...probe, instances: 0 }));
    const tookMs = performance.now() - killedMs;
    await cluster.followMaster();
    await waitFor("a changed job", patience, () => client.putJob(probe));
    await waitFor("all lists", patience, () => readAll(agents, client));
    return tookMs;
  });
}

/** Reads as the command line, the console, Prometheus and a client of Chronos do. */
async function readAll(agents: LocalAgents, client: ApiClient): Promise<true> {
  await client.status();
  await client.jobs();
  await client.services();
  const api = agents.apiOf((await agents.master()).name);
  for (const path of ["/metrics", "/v1/scheduler/jobs"])
    await coveyText(agents, api + path, withinMs);
  await coveyText(agents, `${api}/v1/events`, withinMs, /"problems":/);
  return true;
}

/** Waits for the runs that are due by now. Returns how many are not launched in time. */
async function missingRuns(cluster: JobCluster, firstMs: number): Promise<number> {
  let missing = dueRuns(firstMs, Date.now());
  const patience = cluster.patience(withinMs);
  await waitFor("all runs", patience, async () => {
    await cluster.followMaster();
    const launched = new Set(launchedRuns(cluster));
    missing = missing.filter((run) => !launched.has(run));
    return missing.length === 0;
  }).catch(() => patience.signal?.throwIfAborted());
  return missing.length;
}

function launchedRuns({ work }: JobCluster): string[] {
  return work.launches.map(({ job, nominalMs }) => `${job} ${nominalMs}`);
}

/** A term also passes without a master if the votes split, so the terms cannot tell. */
function mastersOf(agents: LocalAgents): number {
  return agents.agents.flatMap(({ name }) => agents.log(name).match(/"elected master"/g) ?? [])
    .length;
}

/** From each agent's entry into the mesh. Before that it has no vote. */
function pausesOf(agents: LocalAgents): Pause[] {
  const lives = agents.agents.flatMap(({ name }) => agents.log(name).split('"agent starts"'));
  return lives.flatMap((log) => {
    const joinedMs = Date.parse(/"time":"([^"]+)".*"member changed"/.exec(log)?.[1] ?? "");
    return (log.match(/\{"pausedMs".*/g) ?? [])
      .map((line) => JSON.parse(line) as Pause)
      .filter(
        ({ atMs, pausedMs, ageMs }) => atMs - pausedMs >= joinedMs && atMs - ageMs <= joinedMs,
      );
  });
}
