/** The contents of the small and of the large cluster. */
import type { ApiClient } from "../../../agent/src/contract/index";
import { Semaphore } from "../../../agent/src/model/semaphore";
import { testImage } from "../../../agent/test/docker/engine";
import type { LocalAgents } from "../../lab/local-agents";
import { waitFor } from "../../wait";
import { JobCluster } from "../jobs/job-cluster";
import { simulatedNodes } from "../jobs/simulated-nodes";
import { numbers, plainJob } from "../jobs/timetable";
import { fillLogs } from "../logs";
import type { Subjects } from "./calls";

const large = { services: 100, jobs: 10, runsOfJob: 1000, logBytes: 100 * 2 ** 20 } as const;
const patience = { deadlineMs: 600_000, everyMs: 500 };
const small = { image: testImage, cpus: 0.5, memMiB: 16 };

/** A service with two instances, a job with one run, and a volume. n1 becomes the master. */
export async function fillSmall(agents: LocalAgents, signal: AbortSignal): Promise<Subjects> {
  await fillLogs(agents, 2 ** 20);
  return agents.withClient(async (client) => {
    await client.putVolume({ name: "data", sizeMiB: 16, form: "directory" });
    await client.putJob({ ...small, name: "hello", command: ["echo", "hello"] });
    const { id: run } = await client.startRun("hello", { key: "first" });
    await serve(client, ["web"], { instances: 2, signal });
    await waitFor("the run", { ...patience, signal }, async () => {
      const { state } = await client.run("hello", run);
      return state === "succeeded";
    });
    return { task: await instanceOfWeb(client), job: "hello", run };
  });
}

/** Adds services, runs and logs. */
export async function fillLarge(
  agents: LocalAgents,
  signal: AbortSignal,
): Promise<Pick<Subjects, "task" | "job">> {
  await fillLogs(agents, large.logBytes);
  const jobs = numbers(large.jobs).map((index) => `report-${index}`);
  await runOften(agents, jobs, signal);
  const services = numbers(large.services - 1).map((index) => `app-${index}`);
  await agents.withClient((client) => serve(client, services, { instances: 1, signal }));
  return { task: await agents.withClient(instanceOfWeb), job: jobs[0] ?? "" };
}

async function instanceOfWeb(client: ApiClient): Promise<string> {
  return (await client.tasks("web")).find(({ state }) => state === "TASK_RUNNING")?.id ?? "";
}

async function serve(
  client: ApiClient,
  names: readonly string[],
  { instances, signal }: { readonly instances: number; readonly signal: AbortSignal },
): Promise<void> {
  const command = ["sh", "-c", "seq 100; exec httpd -f -p 80 -h /"];
  const ports = [{ name: "http", containerPort: 80 }];
  for (const name of names)
    await client.putService({ ...small, name, instances, command, ports }, { signal });
  await waitFor("the services", { ...patience, signal }, async () =>
    (await client.services()).every(({ healthy, spec }) => healthy === spec.instances),
  );
}

/** Simulated nodes run the jobs, and are forgotten afterwards, because they answer no request. */
async function runOften(agents: LocalAgents, jobs: string[], signal: AbortSignal): Promise<void> {
  const cluster = await JobCluster.join(agents, signal);
  const [{ constraints }, lanes] = [plainJob(), new Semaphore(16)];
  const job = { ...small, constraints, overlap: "allow", keep: { runs: large.runsOfJob } } as const;
  await agents.withClient(async (client) => {
    try {
      for (const name of jobs) await client.putJob({ ...job, name }, { signal });
      for (const index of numbers(large.runsOfJob / 10)) {
        const keys = numbers(10).map((one) => `run${10 * index + one}`);
        const start = (name: string) =>
          keys.map((key) => lanes.run(() => client.startRun(name, { key }, { signal })));
        await Promise.all(jobs.flatMap(start));
        await cluster.followMaster();
      }
      for (const name of jobs)
        await waitFor(`the runs of ${name}`, { ...patience, signal }, async () =>
          (await client.runs(name)).every(({ endedMs }) => endedMs !== undefined),
        );
    } finally {
      cluster.hangUp();
    }
    for (const { name } of simulatedNodes())
      await waitFor(`${name} to be forgotten`, { ...patience, signal }, () =>
        client.forget(name).then(() => true),
      );
  });
}
