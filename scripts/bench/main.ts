/**
 * `npm run bench -- NAME [--json] [--page] [--rounds N] [--against REV] [--turns N]` exits with 0 only
 * if every goal is met and every turn gave figures. `--against` takes turns with the bench of that
 * commit; it may be repeated. `--page` prints a Markdown table. `npm run bench` lists the names.
 */
import { loadavg } from "node:os";
import { parseArgs } from "node:util";
import { commitOf } from "../revision";
import { runScript } from "../script";
import { runBucketBench } from "./bucket";
import { awaitCalm } from "./calm";
import { formatComparison, inTurns } from "./comparison";
import { runConsoleBench } from "./console/console";
import { runDemoBench } from "./demo";
import { runDomainsBench } from "./domains";
import { benchIn, cloneOf } from "./earlier";
import { runEditBench } from "./edit/edit";
import { runElectionBench } from "./election";
import { runEncryptionBench } from "./encryption/encryption";
import { formatPage, formatRows, joined, toRow, type Figure, type FigureRow } from "./figure";
import { runFullStoreBench } from "./full-store/full-store";
import { runJobsBench } from "./jobs";
import { runLogsBench } from "./logs";
import { runMasterKillBench } from "./master-kill";
import { measureInProcess } from "./measure-in-process";
import { runFalsePositivesBench } from "./mesh/false-positives";
import { runScaleBench } from "./mesh/scale";
import { runNetworkBench } from "./network/network";
import { runMariaDbBench } from "./mariadb";
import { runNodeKillBench } from "./node-kill";
import { runManyNodesBench, runNodesBench } from "./nodes/nodes";
import { runOwnCodeBench } from "./own-code/own-code";
import { runPostgresArchiveBench } from "./postgres-archive";
import { runProviderPlanBench } from "./provider-plan";
import { runProviderStartBench } from "./provider-start";
import { runSharingBench } from "./sharing/sharing";
import { runWidthBench } from "./width/width";
import { runAgentCostBench } from "./worker/agent-cost";
import { runDeployBench } from "./worker/deploy-50";
import { runDnsBench } from "./worker/dns";
import { runFrontDoorBench } from "./worker/front-door";
import { runHttpsBench } from "./worker/https";
import { runJobStepsBench } from "./worker/job-steps";
import { runOverloadBench } from "./worker/overload";
import { runRollingUpdateBench } from "./worker/rolling-update";
import { runStandbyBench } from "./worker/standby";
import { runVolumesBench } from "./worker/volumes";

interface Bench {
  readonly name: string;
  /** One line for the list of benches. */
  readonly about: string;
  readonly defaultRounds: number;
  /** Leaves the machine as it was, even when it throws. */
  run(rounds: number): Promise<Figure[]>;
}

const benches: readonly Bench[] = [
  {
    name: "demo",
    about: "the demo's own times",
    defaultRounds: 3,
    run: runDemoBench,
  },
  {
    name: "nodes",
    about:
      "20 real nodes: the deploy, an idle node's cost, elections at a load of 30 for ROUNDS minutes",
    defaultRounds: 10,
    run: runNodesBench,
  },
  {
    name: "many-nodes",
    about:
      "ROUNDS real nodes: the deploy, covey doctor, and the death of the master and ten others",
    defaultRounds: 50,
    run: runManyNodesBench,
  },
  {
    name: "mesh-false-positives",
    about: "Lifeguard's interval experiment in simulated time: false deaths, beside SWIM's",
    defaultRounds: 1,
    run: runFalsePositivesBench,
  },
  {
    name: "mesh-scale",
    about: "load, detection and dissemination from 10 to 5000 members, in simulated time",
    defaultRounds: 1,
    run: runScaleBench,
  },
  {
    name: "provider-start",
    about: "the provider's start to its handshake, beside bare Node",
    defaultRounds: 25,
    run: runProviderStartBench,
  },
  {
    name: "provider-plan",
    about: "a plan of 1000 services, beside Terraform's own",
    defaultRounds: 3,
    run: runProviderPlanBench,
  },
  {
    name: "election",
    about: "simulated: the master is killed 10,000 times with 3, 5, 7 voters and 0, 5, 20 % loss",
    defaultRounds: 10_000,
    run: runElectionBench,
  },
  {
    name: "allocator",
    about: "full and incremental allocation of up to 20,000 nodes, beside Mesos' published figures",
    defaultRounds: 20,
    run: (rounds) => measureInProcess(["allocator-measure"], { rounds }),
  },
  {
    name: "placements",
    about: "a million tasks of 1000 services on 5000 nodes in process, 100,000 by HTTP",
    defaultRounds: 1,
    run: (processes) =>
      measureInProcess(["placements-measure", "scheduler-api-measure"], { processes }),
  },
  {
    name: "what-if",
    about: "the prediction of each node's death, with 100 nodes and 5000 tasks",
    defaultRounds: 5,
    run: (rounds) => measureInProcess(["what-if-measure"], { rounds }),
  },
  {
    name: "sharing",
    about: "simulated: four tenants on 96 nodes, in fixed partitions and in one pool",
    defaultRounds: 3,
    run: runSharingBench,
  },
  {
    name: "jobs",
    about: "three real masters and 10,000 jobs: how late runs are launched",
    defaultRounds: 1,
    run: runJobsBench,
  },
  {
    name: "full-store",
    about: "three real voters, 10,000 jobs, 1000 services, a full audit log: the master is killed",
    defaultRounds: 20,
    run: runFullStoreBench,
  },
  {
    name: "https",
    about: "requests and new handshakes a second through a load balancer, beside plain HAProxy",
    defaultRounds: 31,
    run: runHttpsBench,
  },
  {
    name: "front-door",
    about: "one real agent: HTTPS requests to 200 domains, beside a bare HAProxy and Caddy",
    defaultRounds: 15,
    run: runFrontDoorBench,
  },
  {
    name: "volumes",
    about: "the start of a task with a volume, and its synchronous writes, beside a plain folder",
    defaultRounds: 7,
    run: runVolumesBench,
  },
  {
    name: "standby",
    about:
      "a standby copy's round beside a bare rsync, its writer's delays, and an unchanged volume",
    defaultRounds: 3,
    run: runStandbyBench,
  },
  {
    name: "postgres-archive",
    about: "PostgreSQL with `pointInTime`: pgbench and a switchover's pause, beside one without",
    defaultRounds: 5,
    run: runPostgresArchiveBench,
  },
  {
    name: "mariadb",
    about:
      "sysbench on MariaDB's member with a standby copy, beside the same server started by hand",
    defaultRounds: 3,
    run: runMariaDbBench,
  },
  {
    name: "console",
    about:
      "the console of 50 simulated nodes and 5,000 tasks: bytes, first picture, cost for the master, beside polling",
    defaultRounds: 3,
    run: runConsoleBench,
  },
  {
    name: "bucket",
    about: "three real agents: uploads and downloads of a bucket, beside a Garage started by hand",
    defaultRounds: 5,
    run: runBucketBench,
  },
  {
    name: "kernel-failover",
    about: "a new master of 10,000 agents with 100,000 tasks, until its picture is complete",
    defaultRounds: 5,
    run: (rounds) =>
      measureInProcess(["link-failover-measure", "kernel-failover-measure"], { rounds }),
  },
  {
    name: "master-kill",
    about:
      "real agents and Consul: SIGKILL of the master until a write is accepted again, beside Swarm",
    defaultRounds: 20,
    run: runMasterKillBench,
  },
  {
    name: "node-kill",
    about:
      "a lab of five hosts: one with ten tasks dies, until they run elsewhere and it is gone from DNS",
    defaultRounds: 10,
    run: runNodeKillBench,
  },
  {
    name: "encryption",
    about: "labs: the tunnel's throughput beside WireGuard by hand, and its cost for an idle agent",
    defaultRounds: 19,
    run: runEncryptionBench,
  },
  {
    name: "network",
    about:
      "a lab of three hosts: a task's start and a link's throughput on the cluster network, beside the bridge",
    defaultRounds: 20,
    run: runNetworkBench,
  },
  {
    name: "domains",
    about: "a lab of three hosts with 200 domains: a new domain's first answer by HTTPS",
    defaultRounds: 20,
    run: runDomainsBench,
  },
  {
    name: "edit",
    about:
      "a lab of three hosts: a deploy without a change and with one more instance, beside cdktf deploy",
    defaultRounds: 7,
    run: runEditBench,
  },
  {
    name: "own-code",
    about: "a lab of three hosts: from a saved file to its answer by one deploy, beside a registry",
    defaultRounds: 5,
    run: runOwnCodeBench,
  },
  {
    name: "deploy-50",
    about: "one real agent: 50 tasks to running, beside Docker's API alone and Swarm",
    defaultRounds: 3,
    run: runDeployBench,
  },
  {
    name: "job-steps",
    about: "three real agents: a job's container ends, until the next step's has started",
    defaultRounds: 5,
    run: runJobStepsBench,
  },
  {
    name: "rolling-update",
    about: "one real agent: ten instances replaced under load from wrk",
    defaultRounds: 3,
    run: runRollingUpdateBench,
  },
  {
    name: "overload",
    about: "one real agent: a service grows out of a threefold load, and shrinks with open streams",
    defaultRounds: 3,
    run: runOverloadBench,
  },
  {
    name: "dns",
    about: "one real agent and Consul: healthy or not, until DNS says so",
    defaultRounds: 20,
    run: runDnsBench,
  },
  {
    name: "logs",
    about:
      "three real agents: a search of 1 GiB beside zgrep, a flood of output, an idle node beside 0.4.0",
    defaultRounds: 3,
    run: runLogsBench,
  },
  {
    name: "width",
    about: "three real agents: each reading command, route and page, locally and through SSH",
    defaultRounds: 3,
    run: runWidthBench,
  },
  {
    name: "agent-cost",
    about: "one real agent: memory and processor, idle and with 100 tasks",
    defaultRounds: 6,
    run: runAgentCostBench,
  },
];

interface Options {
  readonly bench: Bench;
  readonly rounds: number;
  readonly turns: number;
  readonly json: boolean;
  readonly page: boolean;
  readonly against: readonly string[];
}

/** undefined: there is nothing to run, and the reason has been printed. */
function parseOptions(): Options | undefined {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      json: { type: "boolean", default: false },
      page: { type: "boolean", default: false },
      rounds: { type: "string" },
      turns: { type: "string" },
      against: { type: "string", multiple: true, default: [] },
    },
  });
  const name = positionals[0];
  const bench = benches.find((one) => one.name === name);
  if (!bench) {
    for (const one of benches) console.log(`${one.name.padEnd(20)} ${one.about}`);
    if (name !== undefined) throw new Error(`no bench is named '${name}'`);
    return undefined;
  }
  const { json, page, against } = values;
  const rounds = countOf("--rounds", values.rounds ?? bench.defaultRounds);
  const turns = countOf("--turns", values.turns ?? (against.length > 0 ? 4 : 1));
  return { bench, rounds, turns, json, page, against };
}

function countOf(flag: string, given: string | number): number {
  const count = Number(given);
  if (Number.isInteger(count) && count > 0) return count;
  throw new Error(`${flag} '${given}' must be a whole number above 0`);
}

async function main(): Promise<number> {
  const options = parseOptions();
  if (!options) return 0;
  const { bench, rounds, turns, against } = options;
  const clones: string[] = [];
  for (const commit of await Promise.all(against.map((one) => commitOf(one))))
    clones.push(await cloneOf(commit));
  const figures: Figure[] = [];
  const runToday = async (): Promise<FigureRow[]> => {
    const measured = await bench.run(rounds);
    figures.push(...measured);
    return measured.map(toRow);
  };
  const runs = [runToday, ...clones.map((clone) => () => benchIn(clone, bench.name, rounds))];
  const load = { before: loadavg()[0] ?? 0, after: 0 };
  const [today = [], ...earlier] = await inTurns(
    runs.map((run) => () => awaitCalm().then(run)),
    turns,
  );
  load.after = loadavg()[0] ?? 0;
  const rows = joined(figures).map(toRow);
  console.log(options.page ? formatPage(rows) : formatRows(rows));
  for (const [index, revision] of against.entries())
    console.log(`\n${formatComparison(today, earlier[index] ?? [], revision)}`);
  console.log(
    `machine load (1 min): ${load.before.toFixed(2)} before, ${load.after.toFixed(2)} after`,
  );
  const missed = rows.filter((row) => !row.met);
  if (missed.length > 0) console.log(`missed: ${missed.map((row) => row.name).join(", ")}`);
  if (options.json) console.log(JSON.stringify({ name: bench.name, load, figures: rows }));
  const failedTurns = earlier.flat().filter((turn) => turn.length === 0);
  return missed.length + failedTurns.length === 0 ? 0 : 1;
}

runScript("bench failed", main);
