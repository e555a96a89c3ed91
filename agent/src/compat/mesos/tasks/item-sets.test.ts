import { anyBuiltIn } from "../../../../test/samples/built-in";
import { dockerTask, scalar, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { sparkInfo, type MesosClient } from "../../../../test/benches/mesos-client";
import { setsByName } from "../../../model/sharing/item-set";
import type { MediaType } from "../codec";
import type { Operation, Resource } from "../messages";

const licences = (...item: string[]): Resource => ({
  name: "licences",
  type: "SET",
  set: { item },
});
const task = (id: string, node: string, ...more: Resource[]): Operation => ({
  type: "LAUNCH",
  launch: {
    task_infos: [
      dockerTask(id, node, { resources: [scalar("cpus", 1), scalar("mem", 64), ...more] }),
    ],
  },
});

let bench: SchedulerBench;
beforeEach(async () => {
  const sets = setsByName({ licences: ["a", "b"] });
  bench = await SchedulerBench.listen("127.77.30.27", { sets });
});
afterEach(() => bench.close());

/** The items that the newest offer of n1 names. */
const offered = (client: MesosClient, name = "licences"): Resource[] =>
  (
    bench
      .offers(client)
      .filter(({ agent_id: id }) => id.value === "n1")
      .at(-1)?.resources ?? []
  ).filter((one) => one.name === name);

async function accept(client: MesosClient, ...operations: Operation[]): Promise<void> {
  const held = bench.offers(client).filter(({ agent_id: id }) => id.value === "n1");
  const offer_ids = held.slice(-1).map(({ id }) => id);
  const filters = { refuse_seconds: 0 };
  const call = { type: "ACCEPT", accept: { offer_ids, operations, filters } } as const;
  expect(await bench.during(client.call(call))).toMatchObject({ status: 202 });
}

const shown = (client: MesosClient, ...items: string[]): Promise<true> =>
  bench.until(`an offer with ${items.join()}`, () =>
    offered(client)[0]?.set?.item?.join() === items.join() ? true : undefined,
  );

describe.each<MediaType>(["application/json", "application/x-protobuf"])("in %s", (type) => {
  it("an item is offered, held by the task that takes it, whoever is the master, and offered again", async () => {
    const client = await bench.subscribed(sparkInfo, type);
    expect(offered(client)).toEqual([
      { ...licences("a", "b"), role: "*", allocation_info: { role: "*" } },
    ]);
    await accept(client, task("t", "n1", licences("a")));
    await shown(client, "b");
    bench.changeMaster();
    const again = await bench.subscribed({ ...sparkInfo, id: { value: client.frameworkId } }, type);
    await shown(again, "b");
    await bench.during(again.call({ type: "KILL", kill: { task_id: { value: "t" } } }));
    await bench.until("the item", () =>
      bench
        .offers(again)
        .some(({ resources = [] }) => resources.some(({ set }) => set?.item?.includes("a")))
        ? true
        : undefined,
    );
  });
});

it("RESERVE and UNRESERVE divide a set", async () => {
  const client = await bench.subscribed({
    ...sparkInfo,
    roles: ["eng"],
    capabilities: [{ type: "MULTI_ROLE" }, { type: "RESERVATION_REFINEMENT" }],
  });
  const reservations = [{ type: "DYNAMIC", role: "eng" }] as const;
  const resources = [{ ...licences("a"), reservations }];
  await accept(client, { type: "RESERVE", id: { value: "r" }, reserve: { resources } });
  await bench.until("both parts", () => (offered(client).length === 2 ? true : undefined));
  expect(offered(client)).toEqual([
    { ...licences("b"), role: "*", allocation_info: { role: "eng" } },
    { ...licences("a"), reservations, allocation_info: { role: "eng" } },
  ]);
  await accept(client, { type: "UNRESERVE", id: { value: "u" }, unreserve: { resources } });
  await shown(client, "a", "b");
});

it.each<[string, Resource[], string]>([
  [
    "an item that is not offered",
    [licences("c")],
    "the offer does not cover task 'f1-1.t': needs 'c' of set 'licences', free are 'a', 'b'",
  ],
  [
    "a set that no node has",
    [{ ...licences("a"), name: "seats" }],
    "needs 'a' of set 'seats', free is none",
  ],
  [
    "an item twice",
    [licences("a"), licences("a")],
    "resource 'licences' names item 'a' more than once: name it once",
  ],
  [
    "an amount of a set",
    [scalar("licences", 1)],
    "resource 'licences' does not exist with type SCALAR: nodes have cpus, mem, disk, gpus and ports, and the resources of type SET in their offers",
  ],
])("%s is TASK_ERROR, with the way out", async (_what, resources, why) => {
  const client = await bench.subscribed();
  await accept(client, task("t", "n1", ...resources));
  const status = await bench.until(
    "its status",
    () => client.of("UPDATE").map(({ update }) => update.status)[0],
  );
  expect(status).toMatchObject({ state: "TASK_ERROR", reason: "REASON_TASK_INVALID" });
  expect(status.message).toContain(why);
});

it("operators see what a node has of them, and what is taken", async () => {
  const client = await bench.subscribed();
  await accept(client, task("t", "n1", licences("a")));
  await bench.until("the task", () => (client.states().length > 0 ? true : undefined));
  const json = { "content-type": "application/json", accept: "application/json" };
  const ask = bench.client().send('{"type":"GET_AGENTS"}', json, "POST", "/api/v1");
  const { get_agents: answer } = JSON.parse((await bench.during(ask)).text) as {
    get_agents: { agents: { total_resources: Resource[]; allocated_resources: Resource[] }[] };
  };
  const [agent] = answer.agents;
  expect(agent?.total_resources).toContainEqual({ ...licences("a", "b"), role: "*" });
  expect(agent?.allocated_resources).toContainEqual({ ...licences("a"), role: "*" });
  const state = await bench.during(bench.client().send("", {}, "GET", "/state"));
  expect(JSON.parse(state.text)).toMatchObject({
    slaves: [
      { resources: { licences: "{a, b}" }, used_resources: { licences: "{a}" } },
      { resources: { licences: "{a, b}" } },
    ],
    frameworks: [...anyBuiltIn, { tasks: [{ resources: { licences: "{a}" } }] }],
  });
});
