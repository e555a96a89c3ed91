import * as fc from "fast-check";
import { HistoryBench } from "../../../test/benches/history-bench";
import { someOf } from "../../../test/share";
import { taskLabels } from "../../model/task/task-labels";
import { dayMs } from "../../ports/history";

let bench: HistoryBench;
beforeEach(() => {
  bench = new HistoryBench();
});

const ended = async () => (await bench.instances.ended("web")).instances;
const usage = async (kind: "node" | "service", name: string) =>
  (await bench.history.usage({ kind, name }, "day")).points;

async function crash(task: string, ...lines: string[]): Promise<void> {
  bench.n1.run(task).write(...lines);
  await bench.n1.end(task);
}

it("measures any number of tasks in the same second, and leaves out one that hangs", async () => {
  const labels = { [taskLabels.service]: "web" };
  for (let index = 0; index < 100; index++) bench.n2.run(`web.v1.${index}`, { labels });
  bench.n1.run("web.v1.hangs", { labels }).hangs = true;
  bench.n1.run("api.v1.a");
  const asked = Promise.all([bench.history.stats("web"), bench.history.stats(undefined)]);
  await bench.clock.advanceSettled(3900);
  const [ofWeb, all] = await asked;
  expect([ofWeb.length, all.length]).toEqual([100, 101]);
  expect(all.filter(({ node }) => node === "n1")).toMatchObject([
    { task: "api.v1.a", role: "services", cpus: 0.25 },
  ]);
});

describe("usage", () => {
  it("sums a service over its nodes, counts copies once, and keeps a peak", async () => {
    const first = bench.n1.run("web.v1.a");
    bench.n2.run("web.v1.b");
    bench.n2.run("my-web.v1.c");
    await bench.minutes(6);
    first.memMiB = 60;
    await bench.minutes(1);
    first.memMiB = 40;
    await bench.minutes(10);
    expect((await usage("service", "web"))[1]).toMatchObject({
      cpus: 0.5,
      memMiB: 84,
      peakMemMiB: 100,
      reservedCpus: 1,
      reservedMemMiB: 128,
      tasks: 2,
    });
    expect((await usage("node", "n2"))[1]).toMatchObject({ cpus: 1, memMiB: 1000, tasks: 2 });
  });

  it("does not count another framework's task as a service, whatever its id", async () => {
    bench.n1.run("web.v1.a", { framework: "web", labels: { "covey.service": "web" } });
    await bench.minutes(2);
    expect(await usage("service", "web")).toEqual([]);
  });

  it("shows the whole reservation beside the peak of a service that began late in a step", async () => {
    await bench.minutes(3.5);
    bench.n1.run("web.v1.a");
    await bench.minutes(1);
    expect(await usage("service", "web")).toMatchObject([{ peakMemMiB: 40, reservedMemMiB: 64 }]);
  });

  it("has a gap while the agent is unavailable, and no spike after it or after a counter's reset", async () => {
    const container = bench.n1.run("web.v1.a");
    await bench.minutes(7);
    await bench.n1.agent?.stop();
    bench.n1.kill();
    await bench.minutes(14);
    bench.n1.start();
    await bench.minutes(4);
    container.startedAtMs = bench.clock.wallMs();
    await bench.minutes(4);
    const points = await usage("service", "web");
    expect(points.map(({ atMs }) => new Date(atMs).getUTCMinutes())).toEqual([0, 5, 20, 25]);
    expect(points.map(({ cpus }) => cpus)).toEqual([0.25, 0.25, 0.25, 0.2]);
  });

  it("goes on after a clock was set back from the future", async () => {
    const nowMs = bench.clock.wallMs();
    bench.clock.setWallMs(nowMs + 1000 * dayMs);
    await bench.minutes(10);
    bench.clock.setWallMs(nowMs);
    await bench.minutes(16);
    expect(await usage("node", "n1")).toHaveLength(4);
  });

  it("loses only the row that a crash has cut, wherever it is cut", async () =>
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 36 }), async (cut) => {
        bench = new HistoryBench();
        await bench.minutes(11);
        for (const one of bench.all) one.kill();
        const file = bench.n1.shelves.usage.files.get("n1/2026-01-01")!;
        file.data = file.data.subarray(0, -cut);
        bench.n1.start();
        await bench.minutes(5);
        expect((await usage("node", "n1")).map(({ memMiB }) => memMiB)).toEqual([1000, 1000, 1000]);
      }),
      { numRuns: someOf(50) },
    ));
});

it("keeps a week and no more, but the last lines of a quiet instance stay", async () => {
  bench.n3.kill();
  await crash("web.v1.old", "old");
  bench.n1.run("web.v1.quiet").write("ready");
  await bench.minutes(9 * 24 * 60 + 10);
  bench.n1.kill();
  expect((await ended()).map(({ task }) => task)).toEqual(["web.v1.quiet"]);
  expect((await bench.history.usage({ kind: "node", name: "n1" }, "week")).points).toHaveLength(
    336,
  );
  expect(bench.n2.shelves.usage.files.size).toBe(2 * 8);
}, 120_000);

it("names a node that does not answer", async () => {
  await bench.minutes(0);
  await crash("web.v1.a", "cause");
  await bench.minutes(10);
  bench.n1.isMute = true;
  expect(await bench.instances.ended("web")).toMatchObject({ instances: [{}], silent: ["n1"] });
});

it("has all on two nodes again after any faults, so that any one may die", () => {
  const node = fc.constantFrom("n1", "n2", "n3");
  const fault = fc.tuple(node, fc.constantFrom("kill", "mute"), fc.nat(12));
  return fc.assert(
    fc.property(fc.array(fault, { maxLength: 8 }), node, async (faults, last) => {
      bench = new HistoryBench();
      for (const [at, [name, kind, minutes]] of faults.entries()) {
        bench[name].isMute = true;
        await crash(`web.v1.a${at}`, "cause");
        if (kind === "kill") bench[name].kill();
        await bench.minutes(minutes);
        bench[name].isMute = false;
        if (kind === "kill") bench[name].start();
      }
      await bench.minutes(7);
      const stored = (await usage("node", last)).slice(0, -1);
      bench[last].kill();
      expect(await ended()).toHaveLength(faults.length);
      expect(await usage("node", last)).toEqual(stored);
    }),
    { numRuns: someOf(200) },
  );
}, 120_000);
