/**
 * Jobs that are due every second while the master's agent is killed 30 times. Docker's own events
 * tell which containers ran: no run is lost, none runs twice, and none overlaps another against its
 * job's will.
 */
import type { JobInput } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, engineProbe, testImage } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import {
  brokenPromises,
  type JobsHistory,
  type Span,
  type WatchedJob,
} from "../../agent/test/simulation/jobs-promises";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";
import { ContainersOfJobs } from "./job-containers";

const kills = 30;
const deadlineMs = 120_000;
const drainedMs = 900_000;
/** So long after its election, a master has dealt with the past. */
const settledMs = 5000;
/** The first run is due so long after the jobs are stored. */
const aheadMs = 20_000;

jest.setTimeout(3_600_000);

interface Plan extends Omit<JobInput, "name" | "image"> {
  readonly everySeconds?: number;
  readonly script: string;
}

const failsFirst = 'test "$COVEY_ATTEMPT" -gt 1';

/** Jobs that queue are due less often: two processors start a few containers a second. */
const plans: Readonly<Record<string, Plan>> = {
  skipping: { everySeconds: 1, script: "sleep 0.3" },
  replacing: { everySeconds: 4, script: "sleep 3.9", overlap: "replace", missed: "none" },
  crossing: { everySeconds: 4, script: "sleep 5", overlap: "allow" },
  queuing: { everySeconds: 10, script: "sleep 0.5", overlap: "queue", missed: "all" },
  retrying: { everySeconds: 15, script: failsFirst, overlap: "queue", retries: 3, retryDelayMs: 0 },
  repeating: { everySeconds: 10, script: "sleep 1", mayRepeat: true, parallel: 2 },
  everywhere: { everySeconds: 15, script: "sleep 0.5", everywhere: true, overlap: "queue" },
  following: { after: ["queuing", "retrying"], script: "true" },
};

describeWith("Docker", engineProbe, "jobs", () => {
  describeWith("Consul", consulProbe, "while masters die", () => {
    const resources = { cpus: 4, memMiB: 2048 };
    const cluster = new LocalAgents({ title: "kills", net: "127.79.5", resources });
    const containers = new ContainersOfJobs(cluster.cluster);

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
    });
    afterAll(async () => {
      containers.close();
      await cluster.close();
    });

    /** Returns the first time at which jobs are due. */
    async function putAll(): Promise<number> {
      const firstMs = Math.ceil((Date.now() + aheadMs) / 1000) * 1000;
      const first = new Date(firstMs).toISOString().replace(".000", "");
      for (const [name, { everySeconds, script, ...more }] of Object.entries(plans))
        await cluster.withClient((client) =>
          client.putJob({
            name,
            image: testImage,
            command: ["sh", "-c", script],
            killGraceMs: 1000,
            cpus: 0.01,
            memMiB: 16,
            keep: { runs: 1000 },
            ...more,
            ...(everySeconds !== undefined && { schedule: `R/${first}/PT${everySeconds}S` }),
          }),
        );
      expect(Date.now()).toBeLessThan(firstMs);
      return firstMs;
    }

    /** Waits until a container has started and one has ended, so that each master does some work. */
    async function work(): Promise<void> {
      const [begun, ended] = [containers.count("start"), containers.count("die")];
      await waitFor({ what: "containers to start and end", deadlineMs }, () => {
        const isDone = containers.count("start") > begun && containers.count("die") > ended;
        return isDone ? true : undefined;
      });
    }

    async function next(action: "start" | "die"): Promise<void> {
      const count = containers.count(action);
      await waitFor(
        { what: `a container to ${action}`, deadlineMs },
        () => containers.count(action) > count,
      );
    }

    const settled = (names: readonly string[], afterTerm = 0): Promise<Master> =>
      cluster.withClient(
        (client) =>
          waitFor({ what: `a master after term ${afterTerm}`, deadlineMs }, async () => {
            const { master, term } = await client.status();
            return master && term > afterTerm ? { name: master.name, term } : undefined;
          }),
        ...names,
      );

    /** Kills the master's agent, and starts it again when there is another master. */
    async function killMaster(): Promise<Master> {
      const { name, term } = await settled([]);
      await cluster.kill(name);
      const others = cluster.agents.filter((agent) => agent.name !== name);
      await settled(
        others.map((agent) => agent.name),
        term,
      );
      cluster.start(name);
      await waitFor({ what: "all agents to be attached", deadlineMs, everyMs: 100 }, () =>
        cluster.withClient(async (client) =>
          (await client.nodes()).every(({ attached }) => attached) ? true : undefined,
        ),
      );
      return settled([]);
    }

    /** Begins no more runs, waits until all have ended, and returns what has happened. */
    async function history(firstMs: number): Promise<Omit<JobsHistory, "calm">> {
      const long = { signal: AbortSignal.timeout(drainedMs) };
      const client = cluster.client();
      const pausedMs = Date.now();
      for (const [name, { after }] of Object.entries(plans))
        if (!after) await client.pauseJob(name, long);
      await waitFor({ what: "all runs to end", deadlineMs: drainedMs, everyMs: 500 }, async () =>
        (await client.jobs()).every(({ open }) => open === 0),
      );
      const jobs: WatchedJob[] = [];
      for (const { spec } of await client.jobs(long)) {
        const runs = await client.runs(spec.name, long);
        const own = containers.all().filter(({ job }) => job === spec.name);
        // The pause has begun at some time between its request and its answer.
        const lastMs = Math.max(
          pausedMs,
          ...own.map(({ forMs }) => forMs + 1),
          ...runs.map(({ nominalMs, untilMs = nominalMs }) => untilMs + 1),
        );
        jobs.push({
          spec: { ...spec, notify: undefined, provision: undefined },
          runs,
          containers: own,
          fromMs: firstMs - 1,
          untilMs: Date.now(),
          calendar: { fromMs: firstMs - 1, untilMs: lastMs },
        });
      }
      client.close();
      return { jobs, nodes: cluster.agents.map(({ name }) => name), timeOf: (ms) => ms };
    }

    test("run each once, and none is lost", async () => {
      const firstMs = await putAll();
      const calm: Span[] = [];
      let master = await settled([]);
      for (let round = 0; round < kills; round++) {
        const fromMs = Date.now() + settledMs;
        await work();
        await next(round % 2 === 0 ? "start" : "die");
        const untilMs = Date.now();
        // On a busy machine, masters also change by themselves.
        const isCalm = fromMs < untilMs && (await settled([])).term === master.term;
        if (isCalm) calm.push({ fromMs, untilMs });
        master = await killMaster();
      }
      const found = await history(firstMs);
      for (const { containers: own } of found.jobs) expect(own).not.toEqual([]);
      expect(brokenPromises({ ...found, calm })).toEqual([]);
    });
  });
});

interface Master {
  readonly name: string;
  readonly term: number;
}
