import type { ServiceInput } from "../../../agent/src/contract/index";
import { type ContainerSeen, startedAtMs } from "../../containers";
import { withLab } from "../../lab/lab";
import { demoImage } from "../../paths";
import { waitFor } from "../../wait";
import { median, type Figure } from "../figure";
import { withScratch } from "../scratch";
import { Swarm } from "../swarm";
import { withOneAgent, type OneAgent } from "./one-agent";
import { timePlainDeploy } from "./plain";

const tasks = 50;
const networks = ["host", "bridge"] as const;
const goalOfPlain = 1.1;
const sleeper = { command: ["sleep", "100000"], cpus: 0.25, memMiB: 16 };
/** The times are Docker's. Asking more often would only take the processor from the starts. */
const lookMs = 1000;

type Network = (typeof networks)[number];

/** From the request to the last start. */
interface Round {
  readonly network: Network;
  readonly coveyMs: number;
  readonly plainMs: number;
  readonly swarmMs: number;
}

/**
 * Fifty tasks on one real agent, on the host's network and on the bridge with a port each: from the
 * request until the last has started. Alternates with Docker's API alone, four containers at a
 * time, and with Swarm. All three use the engine of a lab's host, because Swarm changes the packet
 * rules of its machine.
 */
export function runDeployBench(rounds: number): Promise<Figure[]> {
  return withScratch((signal) =>
    withLab(1, signal, async (lab) => {
      const swarm = await Swarm.on(lab, 0, signal);
      const image = `${lab.state.registry}/${demoImage}`;
      const docker = { socket: lab.host("h1").engineSocket ?? "" };
      const measure = async (node: OneAgent): Promise<Figure[]> => {
        await node.run({ ...serviceOn("host", image), name: "pull", instances: 1 });
        await node.remove("pull");
        await testItself(node);
        const all: Round[] = [];
        while (all.length < rounds * networks.length)
          for (const network of networks) all.push(await deployOnce(node, swarm, network, image));
        return networks.flatMap((network) => figuresOf(network, all));
      };
      return withOneAgent("bench-deploy", measure, { docker });
    }),
  );
}

/** A new agent's first self-test would otherwise fall into one of the first rounds. */
function testItself(node: OneAgent): Promise<void> {
  return node.agents.withClient(async (client) => {
    await client.runSelfTest();
    await waitFor("the self-test", node.every(100), async () => !(await client.selfTest()).running);
  });
}

async function deployOnce(
  node: OneAgent,
  swarm: Swarm,
  network: Network,
  image: string,
): Promise<Round> {
  const service = serviceOn(network, image);
  const began = Date.now();
  await node.put(service);
  await node.running(service.name, tasks, lookMs);
  const containers = await node.containers();
  const coveyMs = Math.max(...containers.map(startedAtMs)) - began;
  const [model] = containers;
  if (!model) throw new Error("no container runs");
  await node.remove(service.name);
  const plainMs = await timePlainDeploy(model, tasks, "started", node.engine);
  const swarmMs = await swarm.timeDeploy(swarmServiceOn(network, model), tasks, lookMs);
  return { network, coveyMs, plainMs, swarmMs };
}

function serviceOn(network: Network, image: string): ServiceInput {
  const ports = network === "bridge" ? [{ name: "http", containerPort: 80 }] : [];
  // The agent runs outside the lab's host, so it can neither see nor reach the tasks' ports.
  return { name: network, image, instances: tasks, network, ports, awaitPort: false, ...sleeper };
}

/** Names the image by its id, because Swarm asks the registry for a tag at each start. */
function swarmServiceOn(network: Network, { Image }: ContainerSeen): object {
  const Limits = { NanoCPUs: sleeper.cpus * 1e9, MemoryBytes: sleeper.memMiB * 1024 * 1024 };
  const port = { Protocol: "tcp", TargetPort: 80, PublishMode: "host" };
  return {
    TaskTemplate: {
      ContainerSpec: { Image, Args: sleeper.command, Init: true },
      Resources: { Limits },
      Networks: network === "host" ? [{ Target: "host" }] : [],
    },
    EndpointSpec: { Ports: network === "host" ? [] : [port] },
  };
}

function figuresOf(network: Network, all: readonly Round[]): Figure[] {
  const rounds = all.filter((round) => round.network === network);
  const ours = { unit: "ms", samples: rounds.map(({ coveyMs }) => coveyMs) };
  const plain = { name: "Docker's API, 4 at once", samples: rounds.map(({ plainMs }) => plainMs) };
  const swarm = { name: "Docker Swarm", samples: rounds.map(({ swarmMs }) => swarmMs) };
  const name = `${tasks} started, ${network} network`;
  return [
    { ...ours, name, goal: median(plain.samples) * goalOfPlain, peer: plain },
    { ...ours, name: `${name}, beside Swarm`, goal: median(swarm.samples), peer: swarm },
  ];
}
