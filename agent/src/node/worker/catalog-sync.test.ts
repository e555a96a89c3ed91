import { silentLog } from "../../../test/fakes/silent-log";
import { WorkerBench, benchTask } from "../../../test/benches/worker-bench";

const id = "covey-task-t1";

async function running(log = silentLog): Promise<WorkerBench> {
  const bench = new WorkerBench({}, 0, 0, log);
  await bench.start();
  bench.launch(benchTask("t1"));
  await bench.clock.advanceSettled(10);
  return bench;
}

describe("the catalog", () => {
  it("keeps a passing entry passing by refreshing its TTL", async () => {
    const bench = await running();
    await bench.clock.advanceSettled(300_000);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
    expect(bench.catalog.journal).toEqual([`register ${id}`, `passing ${id}`]);
  });

  it("logs the reason for each change", async () => {
    const lines: string[] = [];
    const log = {
      ...silentLog,
      info: (said: string, { why }: { why?: string } = {}) => {
        if (said.endsWith("DNS")) lines.push(`${said}: ${why}`);
      },
    };
    const bench = await running(log);
    bench.kill("t1");
    await bench.clock.advanceSettled(60_000);
    expect(lines).toEqual(["in DNS: running", expect.stringMatching(/^out of DNS: \S/)]);
  });

  it("receives everything again within 15 s after it lost its data", async () => {
    const bench = await running();
    bench.catalog.wipe();
    await bench.clock.advanceSettled(16_000);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("blocks no task while it is down, and is updated when it returns", async () => {
    const bench = new WorkerBench();
    bench.catalog.down = true;
    await bench.start();
    bench.launch(benchTask("t1"));
    bench.launch(benchTask("t2", { ports: [] }));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t1").state).toBe("TASK_RUNNING");
    await bench.clock.advanceSettled(60_000);
    bench.catalog.down = false;
    await bench.clock.advanceSettled(16_000);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:31000"]);
  });

  it("loses the entry of a task that ended while it was down", async () => {
    const bench = await running();
    bench.catalog.down = true;
    bench.kill("t1");
    await bench.clock.advanceSettled(2000);
    expect(bench.last("t1").state).toBe("TASK_KILLED");
    expect(bench.catalog.entry(id)).toBeDefined();
    bench.catalog.down = false;
    await bench.clock.advanceSettled(16_000);
    expect(bench.catalog.entry(id)).toBeUndefined();
  });

  it("shows a task at the first port that it shares, not at its own", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { labels: { "covey.shared-ports": "80,443" } }));
    await bench.clock.advanceSettled(10);
    expect(bench.catalog.passing("web")).toEqual(["10.0.0.1:80"]);
  });

  it("shows the tags of the task's service", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { labels: { "covey.tags": "v2,eu-1" } }));
    await bench.clock.advanceSettled(10);
    expect(bench.catalog.entry(id)?.tags).toEqual(["v2", "eu-1"]);
  });

  it("has no entries for tasks without a name or a port", async () => {
    const bench = new WorkerBench();
    await bench.start();
    bench.launch(benchTask("t1", { ports: [] }));
    bench.launch(benchTask("t2", { catalogName: undefined }));
    await bench.clock.advanceSettled(10);
    expect(bench.last("t2").state).toBe("TASK_RUNNING");
    expect(bench.catalog.journal).toEqual([]);
  });
});
