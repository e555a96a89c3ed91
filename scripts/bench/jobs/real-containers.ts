import type { ApiClient, JobInput, RunView } from "../../../agent/src/contract/index";
import { seeContainers } from "../../containers";
import { engine } from "../../engine";
import { waitFor } from "../../wait";
import { benchImage } from "../worker/one-agent";
import { timePlainDeploy } from "../worker/plain";

const node = "n1";
const containers = 40;
const storedWithinMs = 30_000;
const endsWithinMs = 120_000;

/** Samples from one node, with containers that end at once. */
export interface RealSamples {
  /** Containers a second, from the request to the end of the last one. */
  readonly perSecond: number;
  /** The same containers by Docker's API alone. */
  readonly plainPerSecond: number;
}

const short = {
  image: benchImage,
  command: ["true"],
  cpus: 0.01,
  memMiB: 16,
  network: "host",
  // The copies would go to the other agents of this machine, which share its cores.
  keep: { outputKiB: 0 },
  constraints: [{ attribute: "node", operator: "CLUSTER", value: node }],
} satisfies Omit<JobInput, "name">;

export async function measureRealContainers(
  client: ApiClient,
  cluster: string,
  signal: AbortSignal,
): Promise<RealSamples> {
  await put(client, { ...short, name: "many", parallel: containers }, signal);
  const begunMs = Date.now();
  await client.startRun("many", { key: "bench" });
  const { attempts } = await ended(client, "many", signal);
  const endedMs = Math.max(...attempts.map((one) => one.endedMs ?? Number.NaN));
  const [model] = await seeContainers(engine, { label: `covey.cluster=${cluster}`, all: true });
  if (!model) throw new Error("the agent has removed all containers of its job");
  const plainMs = await timePlainDeploy(model, containers, "ended");
  return {
    perSecond: (containers * 1000) / (endedMs - begunMs),
    plainPerSecond: (containers * 1000) / plainMs,
  };
}

/** On a busy machine the master may not answer at once. */
async function put(client: ApiClient, job: JobInput, signal: AbortSignal): Promise<void> {
  const what = `job ${job.name} to be stored`;
  await waitFor({ what, deadlineMs: storedWithinMs, everyMs: 200, signal }, () =>
    client.putJob(job),
  );
}

/** The job's only run, once it has succeeded. */
async function ended(client: ApiClient, job: string, signal: AbortSignal): Promise<RunView> {
  const what = `job ${job} to end`;
  const run = await waitFor(
    { what, deadlineMs: endsWithinMs, everyMs: 100, signal },
    async () => (await client.findJob(job))?.lastEnded,
  );
  if (run.state !== "succeeded") throw new Error(`job ${job} is ${run.state}: ${run.message}`);
  return run;
}
