import type { ApiClient, JobInput } from "../../../agent/src/contract/index";
import { buildTestImage } from "../../../agent/test/docker/engine";
import { type ContainerSeen, seeContainers, startedAtMs } from "../../containers";
import { engine } from "../../engine";
import { LocalAgents } from "../../lab/local-agents";
import { waitFor } from "../../wait";
import { median, type Figure } from "../figure";
import { withScratch } from "../scratch";
import { benchImage } from "./one-agent";
import { timePlainStarts } from "./plain";

const net = "127.79.5";
const networks = ["host", "bridge"] as const;
/** A task's limit also holds for the runtime that starts it, so a small one slows Docker down. */
const cpus = { host: 0.01, bridge: 1 };
/** What Covey may add to Docker's create and start. */
const allowanceMs = 300;
const withinMs = 120_000;

type Network = (typeof networks)[number];

/**
 * Three real agents with Consul run a chain of jobs whose containers print a line and end at once.
 * The time runs from the end of one container to the start of the next, by Docker's clock. Docker's
 * API alone then creates and starts as many equal containers.
 */
export function runJobStepsBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (signal) => {
    buildTestImage();
    const agents = new LocalAgents({ title: "bench-steps", net, preset: "lan", logLevel: "info" });
    try {
      await agents.startAll();
      const figures: Figure[] = [];
      for (const network of networks) {
        const names = Array.from({ length: rounds + 1 }, (_, step) => `${network}-${step}`);
        await agents.withClient((client) => runChain(client, names, network, signal));
        figures.push(await figureOf(network, await containersOf(agents, network, signal)));
      }
      return figures;
    } finally {
      await agents.close();
    }
  });
}

async function runChain(
  client: ApiClient,
  names: readonly string[],
  network: Network,
  signal: AbortSignal,
): Promise<void> {
  const options = { deadlineMs: withinMs, everyMs: 500, signal };
  for (const [index, name] of names.entries()) {
    const job = stepOf(name, network, names[index - 1]);
    // A new Consul may refuse the first write.
    await waitFor({ ...options, what: `job ${name} to be stored` }, () => client.putJob(job));
  }
  await client.startRun(names[0] ?? "", { key: "bench" });
  await waitFor(
    { ...options, what: "the last step to succeed" },
    async () => (await client.findJob(names.at(-1) ?? ""))?.lastEnded?.state === "succeeded",
  );
}

function stepOf(name: string, network: Network, parent: string | undefined): JobInput {
  return {
    name,
    network,
    image: benchImage,
    command: ["echo", name],
    cpus: cpus[network],
    memMiB: 16,
    constraints: [{ attribute: "node", operator: "CLUSTER", value: "n1" }],
    ...(parent !== undefined && { after: [parent] }),
  };
}

/** The chain's containers in the order of their starts, once the agent is done with them. */
async function containersOf(
  { cluster }: LocalAgents,
  network: Network,
  signal: AbortSignal,
): Promise<ContainerSeen[]> {
  const wanted = { label: `covey.cluster=${cluster}`, name: `${network}-`, all: true };
  const options = { what: "the containers to be retired", deadlineMs: withinMs, everyMs: 500 };
  return waitFor({ ...options, signal }, async () => {
    const all = [...(await seeContainers(engine, wanted))];
    if (!all.every(({ Name }) => Name.startsWith("/ended-"))) return undefined;
    return all.sort((one, other) => startedAtMs(one) - startedAtMs(other));
  });
}

async function figureOf(network: Network, chain: readonly ContainerSeen[]): Promise<Figure> {
  const [first, ...others] = chain;
  if (!first) throw new Error("the agent has removed all containers of the chain");
  const endsMs = chain.map(({ State }) => Date.parse(State.FinishedAt));
  const plainMs = await timePlainStarts(first, others.length);
  return {
    name: `a container ends: that of the next step has started; ${network} network, ${cpus[network]} cpus`,
    unit: "ms",
    samples: others.map((next, index) => startedAtMs(next) - (endsMs[index] ?? Number.NaN)),
    goal: Math.round(median(plainMs)) + allowanceMs,
    peer: { name: "Docker's create and start", samples: plainMs },
  };
}
