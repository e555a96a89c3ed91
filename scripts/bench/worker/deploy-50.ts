import type { ServiceInput } from "../../../agent/src/contract/index";
import { startedAtMs } from "../../containers";
import { median, type Figure } from "../figure";
import { benchImage, withOneAgent, type OneAgent } from "./one-agent";
import { timePlainDeploy } from "./plain";

const tasks = 50;
const networks = ["host", "bridge"] as const;
const goalOfPlain = 1.1;
const sleeper = { command: ["sleep", "100000"], cpus: 0.25, memMiB: 16 };

type Network = (typeof networks)[number];

interface Deploys {
  /** From the request to the last start by Docker's clock. */
  readonly startedMs: number[];
  /** From the request until the API reports all tasks as running. */
  readonly knownMs: number[];
  readonly plainMs: number[];
}

/**
 * Fifty tasks on one real agent, on the host's network and on the bridge with a port each: from the
 * request until the last has started. Alternates with Docker's API alone, four containers at a
 * time.
 */
export async function runDeployBench(rounds: number): Promise<Figure[]> {
  const ours = await withOneAgent("bench-deploy", async (node) => {
    const all: Record<Network, Deploys> = { host: empty(), bridge: empty() };
    for (let round = 1; round <= rounds; round++)
      for (const network of networks) await deployOnce(node, network, all[network]);
    return all;
  });
  return networks.flatMap((network) => figuresOf(network, ours[network]));
}

async function deployOnce(node: OneAgent, network: Network, done: Deploys): Promise<void> {
  const service = serviceOn(network);
  const began = Date.now();
  await node.put(service);
  await node.running(service.name, tasks);
  done.knownMs.push(Date.now() - began);
  const containers = await node.containers();
  done.startedMs.push(Math.max(...containers.map(startedAtMs)) - began);
  const [model] = containers;
  if (!model) throw new Error("no container runs");
  await node.remove(service.name);
  done.plainMs.push(await timePlainDeploy(model, tasks, "started"));
}

function serviceOn(network: Network): ServiceInput {
  const ports = network === "bridge" ? [{ name: "http", containerPort: 80 }] : [];
  return { name: network, image: benchImage, instances: tasks, network, ports, ...sleeper };
}

function figuresOf(network: Network, { startedMs, knownMs, plainMs }: Deploys): Figure[] {
  return [
    {
      name: `${tasks} started, ${network} network`,
      unit: "ms",
      samples: startedMs,
      goal: median(plainMs) * goalOfPlain,
      peer: { name: "Docker's API, 4 at once", samples: plainMs },
    },
    { name: `${tasks} known to run, ${network} network`, unit: "ms", samples: knownMs },
  ];
}

function empty(): Deploys {
  return { startedMs: [], knownMs: [], plainMs: [] };
}
