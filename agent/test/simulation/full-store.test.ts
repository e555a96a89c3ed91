/**
 * Each kind of work that grows with the store costs simulated time here, so no real time is measured.
 * `npm run bench -- full-store` does that on real agents.
 */
import { wholeAccess } from "../../src/api/access/access";
import { Feed } from "../../src/api/console/events/feed";
import { defaultElection } from "../../src/cluster/election/options";
import { jobSchema, toJobSpec } from "../../src/contract/index";
import type { DesiredChange } from "../../src/model/desired-state";
import { JobsBench } from "../benches/jobs-bench";
import { FakeControl } from "../fakes/control";
import { silentLog } from "../fakes/silent-log";
import { resources, serviceSpec } from "../samples/specs";

const mockWork = { ms: 0 };

function mockCostly(path: string, ...names: string[]): object {
  const real = jest.requireActual<Record<string, (...given: unknown[]) => unknown>>(path);
  const costly =
    (name: string) =>
    (...given: unknown[]) => {
      mockWork.ms += 0.25;
      return real[name]?.(...given);
    };
  return { ...real, ...Object.fromEntries(names.map((name) => [name, costly(name)])) };
}

jest.mock("../../src/lib/calendar/schedule", () =>
  mockCostly("../../src/lib/calendar/schedule", "next", "nextTimes"),
);
jest.mock("../../src/model/definition/read", () =>
  mockCostly("../../src/model/definition/read", "readStored"),
);
jest.mock("../../src/frameworks/jobs/job-state", () =>
  mockCostly("../../src/frameworks/jobs/job-state", "newRecord"),
);
jest.mock("../../src/frameworks/jobs/task", () =>
  mockCostly("../../src/frameworks/jobs/task", "taskOf"),
);
jest.mock("../../src/frameworks/services/placement/task", () =>
  mockCostly("../../src/frameworks/services/placement/task", "taskBuilder"),
);
jest.mock("../../src/frameworks/kit/room-want", () =>
  mockCostly("../../src/frameworks/kit/room-want", "resourcesOf"),
);
jest.setTimeout(120_000);

const count = 1000;

/** Adds the work to the clock, and returns the most of it that came between two timers. */
function watchTurns({ clock }: JobsBench): () => number {
  const [nowMs, wallMs, after] = [
    clock.nowMs.bind(clock),
    clock.wallMs.bind(clock),
    clock.after.bind(clock),
  ];
  let [beganMs, longestMs] = [mockWork.ms, 0];
  const endTurn = (): number => {
    [beganMs, longestMs] = [mockWork.ms, Math.max(longestMs, mockWork.ms - beganMs)];
    return longestMs;
  };
  clock.nowMs = () => nowMs() + mockWork.ms;
  clock.wallMs = () => Math.floor(wallMs() + mockWork.ms);
  clock.after = (delayMs, run) =>
    after(delayMs, () => {
      endTurn();
      run();
    });
  return endTurn;
}

async function benchWithFullStore(cpus = 0.1): Promise<JobsBench> {
  const bench = await JobsBench.with("n1", "n2");
  for (const agent of bench.agents.values())
    agent.resources = resources({ cpus: 500, memMiB: 500_000 });
  const input = { name: "job", image: "job:1", cpus, memMiB: 16, schedule: "1 0 * * *" };
  const job = { ...toJobSpec(jobSchema.parse(input), String), sinceMs: bench.clock.wallMs() };
  const changes = Array.from({ length: count }, (_, index): DesiredChange[] => [
    { kind: "put-service", spec: serviceSpec(`web-${index}`) },
    {
      kind: "put-item",
      framework: "jobs",
      name: `job-${index}`,
      item: { ...job, name: `job-${index}` },
    },
  ]).flat();
  const store = bench.store.door("n1");
  await bench.settled(store.claim(1));
  while (changes.length > 0) await bench.settled(store.commit(1, changes.splice(0, 50)));
  return bench;
}

test("no reading, placing or listing holds a new master for a third of its lease", async () => {
  const bench = await benchWithFullStore();
  const longestTurnMs = watchTurns(bench);
  await bench.changeMaster(60_000);
  await bench.pass(2000);
  const tasks = bench.tasks();
  expect(tasks).toHaveLength(2 * count);

  await bench.changeMaster();
  await bench.pass(2000);
  expect([...bench.jobs.troubles()]).toEqual([]);
  expect(await bench.settled(bench.jobs.listJobs())).toHaveLength(count);

  await bench.changeMaster();
  await bench.pass(2000);
  const control = { agent: new FakeControl(), master: bench.control };
  const feed = new Feed({ control: () => control, clock: bench.clock, log: silentLog });
  const take = jest.fn((_json: readonly string[]) => Promise.resolve());
  void feed.read({ access: wholeAccess(), service: undefined, take }, new AbortController().signal);
  await bench.pass(100);
  expect(JSON.parse(take.mock.calls[0]?.[0].join("") ?? "")).toHaveProperty(
    "jobs.put.length",
    count,
  );

  expect(bench.tasks()).toEqual(tasks);
  expect(longestTurnMs()).toBeLessThan(defaultElection.leaseMs / 3);
});

test("jobs that find no node neither hold the master, nor keep a later job from preempting", async () => {
  const bench = await benchWithFullStore(1000);
  const longestTurnMs = watchTurns(bench);
  await bench.changeMaster(60_000);
  await bench.pass(2000);
  const large = { image: "job:1", cpus: 300, memMiB: 16, mayRepeat: true };
  for (const job of [{ name: "filler", parallel: 2, yields: true }, { name: "urgent" }]) {
    await bench.put({ ...large, ...job });
    await bench.settled(bench.jobs.startRun(job.name, { args: [], env: {} }), 10_000);
    expect(bench.tasks().filter((id) => id.startsWith(job.name))).toHaveLength(job.parallel ?? 1);
  }
  expect(longestTurnMs()).toBeLessThan(defaultElection.leaseMs / 3);
});
