import { Resolver } from "node:dns/promises";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { consulVoters } from "../lab/consul-voters";
import { withLab, type Lab } from "../lab/lab";
import { synthesizeExample, terraform } from "../lab/lab-example";
import type { LabHost } from "../lab/lab-host";
import { waitFor } from "../wait";
import type { Figure } from "./figure";
import { HostContainers, type Moved } from "./host-containers";
import { withScratch } from "./scratch";
import { Swarm } from "./swarm";

const hosts = 5;
const tasksOfOne = 10;
/** Four hosts run ten tasks each; the fifth was killed last, is back, and is empty. */
const instances = tasksOfOne * (hosts - 1);
const webName = "web.service.consul";
const agentsName = "covey.service.consul";
const movedWithinMs = 60_000;
/**
 * An answer with all instances costs 9 ms of CPU. Asking every 50 ms would take a seventh of a core
 * that the starting tasks need.
 */
const healthyLookMs = 250;

/**
 * Swarm's rounds take longer, so it gets one for ten of Covey's. A worker is its best case, and the
 * leader its worst.
 */
const swarmVictims = ["h4", "h1"];
const roundsForOneOfSwarm = 10;

interface Kill extends Moved {
  readonly goneMs: number;
  readonly healthyMs: number;
}

/**
 * A lab of five hosts with a cluster installed over SSH. A host with ten tasks dies as in a power
 * cut; voters and the master get their turn too. The time runs until Consul's DNS at another host
 * no longer names it, until the last of the ten tasks has started elsewhere (by the engines' own
 * clock), and until all are healthy in DNS. Then the host boots, and an apply restores its node.
 * Afterwards the same is done to a Docker Swarm on new hosts.
 */
export function runNodeKillBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (signal) => {
    const folder = join(process.env["TMPDIR"] ?? "/tmp", "node-kill");
    mkdirSync(folder);
    const kills = await withLab(hosts, signal, (lab) => killAll(lab, { folder, rounds, signal }));
    const swarmKills = await withLab(hosts, signal, async (lab) => {
      const swarm = await Swarm.on(lab, instances, signal);
      await swarm.empty(lab.host(`h${hosts}`));
      const moves: Moved[] = [];
      for (const name of swarmVictims.slice(0, Math.ceil(rounds / roundsForOneOfSwarm)))
        moves.push(await swarm.killHost(lab.host(name)));
      return moves;
    });
    return figuresOf(kills, swarmKills);
  });
}

interface Kills {
  readonly folder: string;
  readonly rounds: number;
  readonly signal: AbortSignal;
}

async function killAll(lab: Lab, { folder, rounds, signal }: Kills): Promise<readonly Kill[]> {
  await synthesizeExample(folder, lab.folder, instances);
  keepReturnedHostsEmpty(join(folder, "main.tf.json"));
  await terraform(folder, signal, "init");
  await terraform(folder, signal, "apply", "-auto-approve");
  const kill = (victim: LabHost): Promise<Kill> => killAndBoot(lab, victim, folder, signal);
  // At first each host has eight; after one has died, each of the others has ten.
  await kill(lab.host(`h${hosts}`));
  const kills: Kill[] = [];
  for (let round = 1; round <= rounds; round++) {
    kills.push(await kill(lab.host(`h${((round - 1) % hosts) + 1}`)));
    console.error(`round ${round}: ${JSON.stringify(kills.at(-1))}`);
  }
  return kills;
}

/**
 * Instances would begin to move to a host ten seconds after its return. The next victim would have
 * fewer than ten tasks, and a move would count as a restart that its death has caused.
 */
function keepReturnedHostsEmpty(file: string): void {
  const program = JSON.parse(readFileSync(file, "utf8")) as {
    readonly resource: { readonly covey_service: Record<string, { rebalance?: boolean }> };
  };
  for (const service of Object.values(program.resource.covey_service)) service.rebalance = false;
  writeFileSync(file, JSON.stringify(program));
}

async function killAndBoot(
  lab: Lab,
  victim: LabHost,
  folder: string,
  signal: AbortSignal,
): Promise<Kill> {
  const others = lab.hosts.filter((host) => host.name !== victim.name);
  const before = await HostContainers.of(others, "covey.task");
  const killedAt = Date.now();
  await victim.silence();
  const options = { deadlineMs: movedWithinMs, everyMs: 50, signal };
  const [server] = others;
  if (!server) throw new Error("there is no other host");
  const names = namesAt(server);
  await waitFor({ ...options, what: `${victim.name} to be gone from DNS` }, async () =>
    (await names.resolve4(webName)).includes(victim.address) ? undefined : true,
  );
  const goneMs = Date.now() - killedAt;
  const healthy = { ...options, everyMs: healthyLookMs, what: "all tasks to be healthy" };
  await waitFor(healthy, async () => (await names.resolveSrv(webName)).length === instances);
  const healthyMs = Date.now() - killedAt;
  const moved = await before.since(killedAt);
  await victim.kill();
  await lab.boot(victim.name, signal);
  await terraform(folder, signal, "apply", "-auto-approve");
  await waitFor(
    { ...options, what: "every agent to be in DNS" },
    async () => (await namesAt(victim).resolve4(agentsName)).length === hosts,
  );
  await waitFor(
    { ...options, what: "Consul to have its three voters" },
    async () => (await consulVoters(server)) === 3,
  );
  return { goneMs, healthyMs, ...moved };
}

/**
 * Asks from this process: twenty `dig` processes a second would take a third of a core from the
 * measurement.
 */
function namesAt(server: LabHost): Resolver {
  const resolver = new Resolver({ timeout: 1000, tries: 1 });
  resolver.setServers([`${server.address}:53`]);
  return resolver;
}

function figuresOf(kills: readonly Kill[], swarm: readonly Moved[]): Figure[] {
  const running = {
    unit: "ms",
    samples: kills.map(({ runningMs }) => runningMs),
    peer: { name: "Docker Swarm", samples: swarm.map(({ runningMs }) => runningMs) },
  };
  const gone = { unit: "ms", samples: kills.map(({ goneMs }) => goneMs) };
  return [
    { ...running, name: "ten tasks running elsewhere: p50", goal: 4500 },
    { ...running, name: "ten tasks running elsewhere: p90", quantile: 0.9 },
    {
      name: "of that, until the first container is created",
      unit: "ms",
      samples: kills.map(({ createdMs }) => createdMs),
    },
    { ...gone, name: "dead host gone from DNS: p50", goal: 4000 },
    { ...gone, name: "dead host gone from DNS: p90", quantile: 0.9 },
    { name: "all healthy in DNS: p50", unit: "ms", samples: kills.map((one) => one.healthyMs) },
    {
      name: "other tasks restarted: most",
      unit: "",
      samples: kills.map(({ restarted }) => restarted),
      quantile: 1,
      goal: 1,
    },
  ];
}
