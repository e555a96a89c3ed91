import { benchTask, WorkerBench } from "../../../test/benches/worker-bench";
import type { TaskAddresses } from "../../ports/network";

const address = "10.216.0.3";

const assignAtOnce: TaskAddresses["assign"] = (_, take) => Promise.resolve(address).then(take);

async function launched(addresses: TaskAddresses | undefined): Promise<WorkerBench> {
  const bench = new WorkerBench();
  bench.addresses = addresses;
  await bench.restart();
  bench.launch(benchTask("a", { network: "cluster", ports: [] }));
  await bench.clock.advanceSettled(1000);
  return bench;
}

test("a task without ports tells its address to the master and the catalog, also after a restart", async () => {
  const assign = jest.fn(assignAtOnce);
  const bench = await launched({ assign });
  await bench.restart();
  await bench.clock.advanceSettled(1000);
  expect(bench.last("a")).toMatchObject({ state: "TASK_RUNNING", address });
  expect(bench.catalog.entry("covey-task-a")).toMatchObject({
    port: 0,
    meta: { "covey-address": address },
  });
  expect(assign).toHaveBeenCalledTimes(1);
});

test("a task that waits for its address can be killed, and never gets a container", async () => {
  const bench = await launched({ assign: () => new Promise(() => undefined) });
  bench.kill("a");
  await bench.clock.advanceSettled(1000);
  expect(bench.last("a")).toMatchObject({ state: "TASK_KILLED", containerId: undefined });
});

test("a node without the network fails the task, and does not start it on the bridge", async () => {
  const bench = await launched(undefined);
  expect(bench.last("a")).toMatchObject({ state: "TASK_FAILED", containerId: undefined });
});

test("a task that its node fails is stopped, and reports why", async () => {
  const bench = await launched({ assign: assignAtOnce });
  bench.worker.fail("a", "its subnet has changed");
  await bench.clock.advanceSettled(10_000);
  expect(bench.last("a")).toMatchObject({
    state: "TASK_FAILED",
    message: "its subnet has changed",
  });
});
