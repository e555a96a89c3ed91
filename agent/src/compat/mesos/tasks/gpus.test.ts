import { dockerTask, scalar, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { sparkInfo, type MesosClient } from "../../../../test/benches/mesos-client";

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.25", { gpus: 2 });
});
afterEach(() => bench.close());

const gpusOf = (client: MesosClient, node: string): number | undefined =>
  bench
    .offers(client)
    .filter(({ agent_id: id }) => id.value === node)
    .at(-1)
    ?.resources?.find(({ name }) => name === "gpus")?.scalar?.value;

it("nodes with gpus are offered to a framework that knows GPU_RESOURCES, and to no other", async () => {
  const plain = bench.client();
  expect((await bench.during(plain.subscribe(sparkInfo))).status).toBe(200);
  await bench.cluster.clock.advanceSettled(10_000);
  expect(bench.offers(plain)).toEqual([]);
  const able = await bench.subscribed({ ...sparkInfo, capabilities: [{ type: "GPU_RESOURCES" }] });
  expect(gpusOf(able, "n1")).toBe(2);
});

it("a task has as many gpus as it asks for, and the next offer the rest", async () => {
  const client = await bench.subscribed({
    ...sparkInfo,
    capabilities: [{ type: "GPU_RESOURCES" }],
  });
  const [offer] = bench.offers(client);
  const node = offer?.agent_id.value ?? "";
  const resources = [scalar("cpus", 1), scalar("mem", 64), scalar("gpus", 1)];
  const task_infos = [dockerTask("train", node, { resources })];
  const accept = {
    offer_ids: offer ? [offer.id] : [],
    operations: [{ type: "LAUNCH", launch: { task_infos } }],
    filters: { refuse_seconds: 0 },
  } as const;
  expect(await bench.during(client.call({ type: "ACCEPT", accept }))).toMatchObject({
    status: 202,
  });
  await bench.until("the task", () => client.states().find((one) => one === "train TASK_RUNNING"));
  await bench.until("the rest", () => (gpusOf(client, node) === 1 ? true : undefined));
});
