import { JobsBench } from "../../../../../test/benches/jobs-bench";
import { servicesOf } from "../../../../../test/benches/master-bench";
import { serviceSpec } from "../../../../../test/samples/specs";
import type { ServiceSpec } from "../../../../model/service";

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2", "n3");
  await bench.put({ name: "migrate", image: "shop:1" });
});

const shop = (changes: Partial<ServiceSpec> = {}): ServiceSpec =>
  serviceSpec("shop", { beforeUpdate: "migrate", instances: 2, ...changes });

async function deploy(spec: ServiceSpec): Promise<void> {
  await bench.settled(servicesOf(bench.control).putService(spec));
  await bench.pass(1000);
}

const tasksOf = (name: string): string[] =>
  bench.tasks().filter((task) => task.startsWith(`${name}.`));

/** Ends the job's task, which runs. */
async function endJob(...how: Parameters<JobsBench["end"]> extends [string, ...infer R] ? R : []) {
  const [task = "none"] = tasksOf("migrate");
  await bench.end(task, ...how);
  await bench.pass(1000);
}

describe("a service with a job before each update", () => {
  it("starts when the job has succeeded, and runs it once for each version", async () => {
    await deploy(shop());
    expect(tasksOf("shop")).toEqual([]);
    await endJob();
    expect(tasksOf("shop")).toHaveLength(2);
    await deploy(shop({ instances: 3 }));
    expect(tasksOf("shop")).toHaveLength(3);
    expect(tasksOf("migrate")).toEqual([]);
    await deploy(shop({ image: "shop:2" }));
    expect(tasksOf("migrate")).toHaveLength(1);
    await bench.changeMaster();
    await bench.pass(1000);
    expect(tasksOf("migrate")).toHaveLength(1);
    await endJob();
    await bench.pass(5000);
    expect(await bench.runs("migrate")).toHaveLength(2);
    expect(servicesOf(bench.control).services()[0]).toMatchObject({ updated: 2, running: 2 });
  });

  it("keeps its old version if the job fails, and goes on when the job is tried again", async () => {
    await deploy(shop({ rollback: false }));
    await endJob();
    const before = tasksOf("shop");
    await deploy(shop({ image: "shop:2", rollback: false }));
    await endJob("TASK_FAILED", "exit code 3");
    await bench.pass(60_000);
    expect(tasksOf("shop")).toEqual(before);
    const [view] = servicesOf(bench.control).services();
    expect(view?.step).toMatchObject({ job: "migrate", state: "failed", message: "exit code 3" });
    await bench.settled(bench.jobs.retryRun("migrate", view?.step?.run ?? ""));
    await bench.pass(1000);
    await endJob();
    await bench.pass(15_000);
    expect(tasksOf("shop").filter((task) => before.includes(task))).toEqual([]);
  });

  it("says so if there is no such job", async () => {
    await deploy(shop({ beforeUpdate: "other" }));
    expect(servicesOf(bench.control).services()[0]?.problem).toBe(
      "the new version waits for job 'other', and there is no job 'other': create it, or leave out beforeUpdate",
    );
  });
});

const viewOf = (name: string) =>
  servicesOf(bench.control)
    .services()
    .find(({ spec }) => spec.name === name);

describe.each([true, false])("deploying again, with rollback %s,", (rollback) => {
  const next = shop({ image: "shop:2", rollback });
  beforeEach(async () => {
    await deploy(shop({ rollback }));
    await endJob();
    await deploy(next);
  });

  it.each([
    ["unchanged", {}],
    ["corrected", { memMiB: 512 }],
  ])("runs a job that has failed and is %s", async (_, correction) => {
    await endJob("TASK_FAILED", "out of memory");
    await bench.changeMaster();
    await bench.put({ name: "migrate", image: "shop:1", ...correction });
    await bench.pass(60_000);
    expect(tasksOf("migrate")).toEqual([]);
    const put = await bench.settled(servicesOf(bench.control).putService(next));
    expect(put.step?.state).toBe("running");
    await bench.pass(1000);
    await endJob();
    await bench.pass(15_000);
    expect(viewOf("shop")).toMatchObject({ spec: { image: "shop:2" }, phase: "running" });
  });

  it("waits for a job that still runs, and begins no second run", async () => {
    expect(viewOf("shop")?.unfinished).toBe(true);
    await deploy(next);
    await endJob();
    expect(await bench.runs("migrate")).toHaveLength(2);
  });

  it("waits for the corrected job if the former one still runs", async () => {
    await bench.put({ name: "migrate", image: "shop:2" });
    await deploy(next);
    await endJob();
    expect(viewOf("shop")).toMatchObject({ updated: 0, step: { state: "running" } });
    await endJob();
    await bench.pass(15_000);
    expect(viewOf("shop")?.phase).toBe("running");
  });

  it("does not run a changed job for a version that runs, even if its instances end", async () => {
    await endJob();
    await bench.pass(15_000);
    await bench.put({ name: "migrate", image: "shop:3" });
    await deploy({ ...next, instances: 0 });
    await deploy(next);
    expect(tasksOf("migrate")).toEqual([]);
    expect(tasksOf("shop")).toHaveLength(2);
  });
});

test("after a failed job, the old version replaces its lost instance without that job", async () => {
  await deploy(shop({ instances: 1 }));
  await endJob();
  await deploy(shop({ instances: 1, image: "shop:2" }));
  await endJob("TASK_FAILED");
  await bench.end(tasksOf("shop").join(), "TASK_FAILED");
  await bench.pass(15_000);
  expect(viewOf("shop")).toMatchObject({ spec: { image: shop().image }, healthy: 1 });
  expect(await bench.runs("migrate")).toHaveLength(2);
});

describe("one job before the updates of two services", () => {
  const worker = (changes: Partial<ServiceSpec> = {}) => shop({ name: "worker", ...changes });
  const runCount = async () => (await bench.runs("migrate")).length;
  beforeEach(async () => {
    await deploy(shop());
    await deploy(worker());
    await endJob();
  });

  it("runs once for both, however late the second one comes", async () => {
    expect(await runCount()).toBe(1);
    await bench.put({ name: "migrate", image: "shop:2" });
    await deploy(shop({ image: "shop:2" }));
    await endJob();
    await bench.changeMaster(7_200_000);
    await deploy(worker({ image: "shop:2" }));
    await bench.pass(15_000);
    expect(viewOf("worker")?.phase).toBe("running");
    expect(await runCount()).toBe(2);
  });

  it.each([
    [60_000, 2],
    [7_200_000, 3],
  ])("that is unchanged, with updates %i ms apart, has %i runs", async (apartMs, runs) => {
    await deploy(shop({ env: { A: "b" } }));
    await endJob();
    await bench.changeMaster(apartMs);
    await deploy(worker({ env: { A: "b" } }));
    expect(await runCount()).toBe(runs);
  });

  it.each(["TASK_FINISHED", "TASK_FAILED"] as const)(
    "runs once if only one of them changes, and leaves the other alone after %s",
    async (end) => {
      await bench.pass(15_000);
      const [shops, workers] = [tasksOf("shop"), tasksOf("worker")];
      await deploy(worker({ image: "shop:2" }));
      await deploy(shop());
      expect(tasksOf("worker")).toEqual(workers);
      await endJob(end);
      await bench.pass(30_000);
      expect(await runCount()).toBe(2);
      expect(tasksOf("shop")).toEqual(shops);
      expect(viewOf("worker")?.spec.image).toBe(end === "TASK_FAILED" ? shop().image : "shop:2");
    },
  );

  it("holds both while it runs, and rolls both back if it fails under the next master", async () => {
    await bench.pass(15_000);
    const tasks = () => [...tasksOf("shop"), ...tasksOf("worker")];
    const before = tasks();
    const release = async () => {
      await bench.put({ name: "migrate", image: "shop:2" });
      for (const one of [shop, worker]) await deploy(one({ image: "shop:2" }));
    };
    await release();
    await bench.changeMaster();
    await bench.pass(1000);
    await endJob("TASK_FAILED");
    await bench.pass(30_000);
    expect(tasks()).toEqual(before);
    for (const name of ["shop", "worker"]) expect(viewOf(name)?.rolledBack).toBeDefined();
    expect(await runCount()).toBe(2);
    await release();
    await endJob();
    await bench.pass(30_000);
    expect(tasks().filter((task) => before.includes(task))).toEqual([]);
    expect(await runCount()).toBe(3);
  });

  it("runs again for another revision, whose tag may name other code", async () => {
    await deploy(shop({ revision: "a" }));
    await endJob();
    await deploy(worker({ revision: "b" }));
    await endJob();
    await deploy(shop({ revision: "b" }));
    expect(await runCount()).toBe(3);
  });

  it("does not take the other's earlier success for a run that has failed", async () => {
    await deploy(worker({ image: "shop:2" }));
    await endJob("TASK_FAILED");
    await deploy(worker({ image: "shop:2" }));
    expect(tasksOf("migrate")).toHaveLength(1);
  });
});

test("deploying a failing service again starts an instance without the delay", async () => {
  const spec = serviceSpec("shop", { instances: 1 });
  await deploy(spec);
  while (viewOf("shop")?.phase !== "failing" || tasksOf("shop").length > 0) {
    for (const task of tasksOf("shop")) await bench.end(task, "TASK_FAILED");
    await bench.pass(100);
  }
  const put = await bench.settled(servicesOf(bench.control).putService(spec));
  expect(put.phase).toBe("deploying");
});

test("a service that lacks an instance for a dead node is not unfinished, under any master", async () => {
  const constraints = [{ attribute: "node", operator: "UNIQUE" }] as const;
  await deploy(serviceSpec("shop", { instances: 3, constraints }));
  await bench.pass(60_000);
  await bench.lose("n3");
  await bench.pass(600_000);
  expect(viewOf("shop")).toMatchObject({ phase: "unplaceable", unfinished: false });
  await bench.changeMaster();
  await bench.lose("n3");
  await bench.pass(600_000);
  expect(viewOf("shop")).toMatchObject({ phase: "unplaceable", unfinished: false });
});

describe.each([true, false])(
  "a reverted release whose job fails, with rollback %s,",
  (rollback) => {
    const release = (image: string) => shop({ image, rollback });
    let first: string;
    beforeEach(async () => {
      for (const image of ["shop:1", "shop:2"]) {
        await deploy(release(image));
        await endJob();
        await bench.pass(30_000);
        if (image === "shop:1") first = viewOf("shop")!.version;
      }
      await deploy(release("shop:1"));
      await endJob("TASK_FAILED", "the database is newer");
    });

    it("is not shown as bad where it ran well", async () => {
      const history = await bench.settled(servicesOf(bench.control).serviceHistory("shop"));
      expect(history.at(-1)).toMatchObject({ version: first, state: "replaced" });
    });

    it("comes back without the job by a rollback, also under the next master", async () => {
      await bench.settled(servicesOf(bench.control).rollbackService("shop", first));
      await bench.changeMaster();
      await deploy(release("shop:1"));
      await bench.pass(30_000);
      expect(viewOf("shop")).toMatchObject({ version: first, phase: "running", updated: 2 });
      expect(await bench.runs("migrate")).toHaveLength(3);
    });

    it("runs its job again when a later deploy brings it back", async () => {
      await bench.settled(servicesOf(bench.control).rollbackService("shop", first));
      await bench.pass(30_000);
      await deploy(release("shop:3"));
      await endJob();
      await bench.pass(30_000);
      await deploy(release("shop:1"));
      expect(tasksOf("migrate")).toHaveLength(1);
    });
  },
);

test("a promotion while the job runs skips the canary, but not the job", async () => {
  const update = { canary: 1, promote: "manual" } as const;
  await deploy(shop({ update }));
  await endJob();
  const before = tasksOf("shop");
  await deploy(shop({ update, image: "shop:2" }));
  await bench.settled(servicesOf(bench.control).promoteService("shop"));
  await bench.pass(30_000);
  expect(tasksOf("shop")).toEqual(before);
  await endJob();
  await bench.pass(30_000);
  expect(viewOf("shop")).toMatchObject({ phase: "running", updated: 2 });
});
