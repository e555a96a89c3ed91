import { JobsBench } from "../../../../test/benches/jobs-bench";
import { servicesOf } from "../../../../test/benches/master-bench";
import { serviceSpec } from "../../../../test/samples/specs";
import type { ServiceSpec } from "../../../model/service";
import { serviceProblems } from "../views/problems";

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2", "n3");
  await bench.put({ name: "migrate", image: "shop:1" });
});

const tasksOf = (prefix: string): string[] =>
  bench.tasks().filter((task) => task.startsWith(`${prefix}.`));
const view = () => servicesOf(bench.control).services()[0]!;

async function deploy(changes: Partial<ServiceSpec>): Promise<void> {
  const spec = serviceSpec("shop", { beforeUpdate: "migrate", ...changes });
  await bench.settled(servicesOf(bench.control).putService(spec));
  await bench.pass(6000);
}

async function endJob(): Promise<void> {
  await bench.end(tasksOf("migrate").join());
  await bench.pass(60_000);
}

/** Returns the beginning of the ids of the version that serves while the next one's job runs. */
async function beginUpdate(shape: Partial<ServiceSpec>): Promise<string> {
  await deploy(shape);
  await endJob();
  const { version } = view();
  await deploy({ ...shape, image: "shop:2" });
  return `shop.${version}`;
}

describe.each<[string, Partial<ServiceSpec>, number]>([
  ["two instances", { instances: 2 }, 2],
  ["an exclusive instance", { instances: 1, exclusive: true }, 1],
  ["an instance on each node", { everywhere: true }, 3],
  ["no rollback", { instances: 1, rollback: false }, 1],
])("while the job runs, a service with %s", (_, shape, count) => {
  it.each([false, true])("replaces a crashed instance (new master: %s)", async (isNew) => {
    const former = await beginUpdate(shape);
    if (isNew) await bench.changeMaster();
    await bench.end(tasksOf(former)[0]!, "TASK_FAILED");
    await bench.pass(6000);
    expect(tasksOf(former)).toHaveLength(count);
    expect(tasksOf("shop")).toHaveLength(count);
    await endJob();
    expect(tasksOf(former)).toEqual([]);
    expect(view()).toMatchObject({ phase: "running", updated: count });
  });
});

it("a former version that keeps crashing starts twice in ten seconds", async () => {
  const former = await beginUpdate({ instances: 1 });
  let starts = 0;
  for (let second = 0; second < 30; second++) {
    for (const task of tasksOf(former)) await bench.end(task, "TASK_FAILED").then(() => starts++);
    await bench.pass(900);
  }
  expect(starts).toBeGreaterThanOrEqual(4);
  expect(starts).toBeLessThanOrEqual(7);
});

it("a service that was stopped for the migration stays stopped", async () => {
  await deploy({ instances: 2 });
  await endJob();
  await deploy({ instances: 0 });
  await deploy({ instances: 2, image: "shop:2" });
  await bench.pass(60_000);
  expect(tasksOf("shop")).toEqual([]);
});

it("a job on a lost node is a problem that names the way out, and the service goes on", async () => {
  const former = await beginUpdate({ instances: 3 });
  const [node = ""] = bench.nodesOf(tasksOf("migrate").join());
  await bench.lose(node);
  expect(view()).toMatchObject({ healthy: 3, step: { lostOn: [node] } });
  expect(tasksOf("shop")).toEqual(tasksOf(former));
  expect(serviceProblems(view()).map(({ message }) => message)).toEqual([
    expect.stringContaining(`'covey forget ${node}'`),
  ]);
  await bench.find(node);
  await endJob();
  expect(view()).toMatchObject({ phase: "running", updated: 3 });
});
