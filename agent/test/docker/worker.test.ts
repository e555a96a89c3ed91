/** The worker on a real engine: the life of a task, and restarts of the worker itself. */
import { failFast, waitFor } from "../../../scripts/wait";
import { probeGrpc } from "../../src/adapters/grpc/probe-grpc";
import { createProber } from "../../src/adapters/system/prober";
import type { TaskSpec, TaskStatus } from "../../src/model/task/task";
import type { Clock } from "../../src/ports/clock";
import { Worker } from "../../src/node/worker/worker";
import { MemoryCatalog } from "../fakes/memory-catalog";
import { MemoryDisk } from "../fakes/memory-disk";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

const realClock: Clock = {
  nowMs: () => performance.now(),
  wallMs: () => Date.now(),
  after: (delayMs, run) => {
    const timer = setTimeout(run, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
};

const address = "127.77.3.2";

describeWith("docker", engineProbe, "a worker on a real engine", () => {
  const engine = new TestEngine("worker", address);
  const catalog = new MemoryCatalog({ clock: realClock, node: "n1" });
  const workers: Worker[] = [];
  let statuses: TaskStatus[] = [];

  beforeAll(() => buildTestImage());
  beforeEach(() => {
    statuses = [];
  });
  afterEach(async () => {
    for (const worker of workers.splice(0)) await worker.stop();
    engine.cleanUp();
  });

  async function startWorker(acknowledging = true): Promise<Worker> {
    let drawn = workers.length * 1000;
    const worker = new Worker(
      {
        containers: engine.connect(),
        catalog,
        prober: { ...createProber(), grpc: probeGrpc },
        clock: realClock,
        disk: new MemoryDisk(realClock),
        random: { next: () => 0.5, hex: () => String(++drawn) },
        log: engine.log(),
      },
      // Puts ended containers aside at once, because no successor starts at the same time.
      { node: "n1", address, removeAfterMs: 0 },
    );
    workers.push(worker);
    worker.onMessage((message) => {
      if (message.kind !== "status") return;
      const { status } = message;
      statuses.push(status);
      if (!acknowledging || status.uuid === "") return;
      const { taskId, uuid } = status;
      setImmediate(() => worker.obey({ kind: "acknowledge", term: 1, taskId, uuid }));
    });
    await worker.start();
    return worker;
  }

  function status(what: string, matches: (status: TaskStatus) => boolean) {
    return waitFor(what, failFast(10_000), () => statuses.find(matches));
  }

  /** Waits until only the container with the log is left of an ended task. */
  async function keptForItsLog({ id }: TaskSpec): Promise<void> {
    await waitFor(
      "its container put aside",
      failFast(20_000),
      () => engine.names().join() === `ended-covey-${id}`,
    );
  }

  const web = (id: string, hostPort: number): TaskSpec =>
    engine.task(id, {
      command: ["httpd", "-f", "-p", "80", "-h", "/bin"],
      ports: [{ name: "http", containerPort: 80, hostPort, protocol: "tcp" }],
      catalogName: "web",
      health: {
        kind: "http",
        port: "http",
        path: "/busybox",
        intervalMs: 200,
        timeoutMs: 2000,
        graceMs: 10_000,
        maxFailures: 3,
      },
    });

  it("runs a task until it is healthy, sees it killed, and cleans up after it", async () => {
    const worker = await startWorker();
    const spec = web("killed", 31811);
    worker.obey({ kind: "launch", term: 1, spec });
    await status("healthy", ({ healthy }) => healthy === true);
    await waitFor("in the catalog", failFast(20_000), () =>
      catalog.passing("web").includes(`${address}:31811`),
    );
    docker("kill", `covey-${spec.id}`);
    const failed = await status("the end", ({ state }) => state === "TASK_FAILED");
    expect(failed).toMatchObject({ reason: "container-exited", exitCode: 137 });
    await keptForItsLog(spec);
    expect(catalog.passing("web")).toEqual([]);
    await waitFor("oblivion", failFast(20_000), () => worker.records().length === 0);
  });

  it("takes over running tasks after a restart, without restarting them", async () => {
    const first = await startWorker();
    const spec = web("adopted", 31812);
    first.obey({ kind: "launch", term: 1, spec });
    await status("healthy", ({ healthy }) => healthy === true);
    const before = engine.inspect(spec, ".State.StartedAt");
    await first.stop();
    const second = await startWorker();
    expect(second.records()).toMatchObject([
      { spec, status: { state: "TASK_RUNNING", healthy: true } },
    ]);
    expect(engine.inspect(spec, ".State.StartedAt")).toBe(before);
    expect(engine.ids()).toHaveLength(1);
    expect(catalog.passing("web")).toEqual([`${address}:31812`]);
    second.obey({ kind: "kill", term: 1, taskId: spec.id, reason: "done" });
    await status("killed", ({ state }) => state === "TASK_KILLED");
    await keptForItsLog(spec);
  });

  it("reports after a restart which tasks have ended, and keeps them until that is acknowledged", async () => {
    const first = await startWorker();
    const spec = engine.task("ended", { command: ["sleep", "600"] });
    first.obey({ kind: "launch", term: 1, spec });
    await status("running", ({ state }) => state === "TASK_RUNNING");
    await first.stop();
    docker("stop", "--time", "0", `covey-${spec.id}`);
    const second = await startWorker(false);
    const [record] = second.records();
    expect(record?.status.state).toBe("TASK_FAILED");
    expect(engine.ids()).toHaveLength(1);
    second.obey({
      kind: "acknowledge",
      term: 1,
      taskId: spec.id,
      uuid: record?.status.uuid ?? "",
    });
    await keptForItsLog(spec);
  });

  it("fails a task whose image is not there, naming it", async () => {
    const worker = await startWorker();
    const image = "localhost:1/covey-none:1";
    worker.obey({ kind: "launch", term: 1, spec: engine.task("none", { image }) });
    const failed = await status("the failure", ({ state }) => state === "TASK_FAILED");
    expect(failed).toMatchObject({ reason: "image-not-found" });
    expect(failed.message).toContain(image);
  });

  it("leaves nothing behind when the node leaves", async () => {
    const worker = await startWorker();
    const ended = engine.task("ended", { command: ["true"] });
    worker.obey({ kind: "launch", term: 1, spec: ended });
    await status("its end", ({ state }) => state === "TASK_FINISHED");
    await keptForItsLog(ended);
    for (const port of [31813, 31814])
      worker.obey({ kind: "launch", term: 1, spec: web(`left-${port}`, port) });
    await waitFor("both", failFast(10_000), () =>
      worker.records().every(({ status }) => status.healthy),
    );
    await worker.stopTasks();
    expect(engine.ids()).toEqual([]);
    expect(catalog.passing("web")).toEqual([]);
  });
});
