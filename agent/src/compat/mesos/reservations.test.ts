import { dockerTask, scalar, SchedulerBench } from "../../../test/benches/scheduler-bench";
import { sparkInfo, type MesosClient } from "../../../test/benches/mesos-client";
import type { MediaType } from "./codec";
import type { MesosOperationStatus, Operation, Resource } from "./messages";

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.21", { diskMiB: 1000 });
});
afterEach(() => bench.close());

const refined = {
  ...sparkInfo,
  principal: "ann",
  roles: ["eng"],
  capabilities: [{ type: "MULTI_ROLE" }, { type: "RESERVATION_REFINEMENT" }],
};
const reservations = [
  {
    type: "DYNAMIC",
    role: "eng",
    principal: "ann",
    labels: { labels: [{ key: "app", value: "db" }] },
  },
] as const;
const own = (name: string, value: number): Resource => ({ ...scalar(name, value), reservations });
const volume: Resource = {
  ...own("disk", 100),
  disk: {
    persistence: { id: "data", principal: "ann" },
    volume: { container_path: "data", mode: "RW" },
  },
};

async function accept(client: MesosClient, operations: readonly Operation[]): Promise<string> {
  const offer = bench.offers(client).at(-1);
  const offer_ids = offer ? [offer.id] : [];
  const filters = { refuse_seconds: 0 };
  const call = { type: "ACCEPT", accept: { offer_ids, operations, filters } } as const;
  expect(await bench.during(client.call(call))).toMatchObject({ status: 202 });
  return offer?.agent_id.value ?? "";
}

const statuses = (client: MesosClient, count: number): Promise<MesosOperationStatus[]> =>
  bench.until(`${count} operations`, () => {
    const seen = client
      .of("UPDATE_OPERATION_STATUS")
      .map(({ update_operation_status: { status } }) => status);
    return seen.length >= count ? seen : undefined;
  });

/** The newest offer of this node, in which `name` is reserved. */
const offered = (client: MesosClient, node: string, what: (one: Resource) => boolean) =>
  bench.until("an offer", () =>
    bench
      .offers(client)
      .filter(({ agent_id: id }) => id.value === node)
      .at(-1)
      ?.resources?.find(what),
  );

describe.each<MediaType>(["application/json", "application/x-protobuf"])("in %s", (type) => {
  /**
   * @mesos call ACCEPT differs: LAUNCH, RESERVE, UNRESERVE, CREATE, DESTROY, GROW_VOLUME and
   *   SHRINK_VOLUME work, in the given order
   */
  it("RESERVE, CREATE and LAUNCH in one call: the task has the volume, which outlives it", async () => {
    const client = await bench.subscribed(refined, type);
    const task = dockerTask("db", bench.offers(client).at(-1)?.agent_id.value ?? "", {
      resources: [own("cpus", 1), scalar("mem", 64), volume],
    });
    const node = await accept(client, [
      {
        type: "RESERVE",
        id: { value: "r" },
        reserve: { resources: [own("cpus", 1), own("disk", 100)] },
      },
      { type: "CREATE", id: { value: "c" }, create: { volumes: [volume] } },
      { type: "LAUNCH", launch: { task_infos: [task] } },
    ]);
    const agent_id = { value: node };
    expect(await statuses(client, 2)).toEqual([
      { operation_id: { value: "r" }, state: "OPERATION_FINISHED", agent_id },
      { operation_id: { value: "c" }, state: "OPERATION_FINISHED", agent_id },
    ]);
    await bench.until("the task", () => client.states().find((one) => one === "db TASK_RUNNING"));
    await bench.during(client.call({ type: "KILL", kill: { task_id: { value: "db" } } }));
    expect(await offered(client, node, ({ disk }) => disk !== undefined)).toEqual({
      ...volume,
      allocation_info: { role: "eng" },
    });
  });
});

it("DESTROY and UNRESERVE undo CREATE and RESERVE, in the order of the call", async () => {
  const client = await bench.subscribed(refined);
  await accept(client, [
    { type: "RESERVE", id: { value: "r" }, reserve: { resources: [own("disk", 100)] } },
    { type: "CREATE", id: { value: "c" }, create: { volumes: [volume] } },
    { type: "DESTROY", id: { value: "d" }, destroy: { volumes: [volume] } },
    { type: "UNRESERVE", id: { value: "u" }, unreserve: { resources: [own("disk", 100)] } },
  ]);
  const seen = await statuses(client, 4);
  const done = seen.map(({ operation_id: id, state }) => `${id?.value ?? ""} ${state}`);
  expect(done).toEqual(["r", "c", "d", "u"].map((id) => `${id} OPERATION_FINISHED`));
});

it("is offered in the older fields to a framework that does not know refinement", async () => {
  const client = await bench.subscribed({ ...sparkInfo, principal: "ann", role: "eng" });
  const reservation = { principal: "ann" };
  const resource = { ...scalar("cpus", 1), role: "eng", reservation };
  const node = await accept(client, [{ type: "RESERVE", reserve: { resources: [resource] } }]);
  expect(await offered(client, node, ({ role }) => role === "eng")).toEqual({
    ...resource,
    allocation_info: { role: "eng" },
  });
});

/**
 * @mesos event UPDATE_OPERATION_STATUS differs: sent once, without uuid: reconcile if you missed it
 */
it("tells why an operation cannot be, and of it again to RECONCILE_OPERATIONS", async () => {
  const client = await bench.subscribed(refined);
  await accept(client, [
    { type: "RESERVE", id: { value: "a" }, reserve: { resources: [own("cpus", 64)] } },
    { type: "RESERVE", id: { value: "b" }, reserve: { resources: [own("gpus", 1)] } },
    { type: "UNRESERVE", id: { value: "c" }, unreserve: { resources: [own("cpus", 1)] } },
    { type: "DESTROY", id: { value: "d" }, destroy: { volumes: [volume] } },
  ]);
  const seen = await statuses(client, 4);
  const said = seen.map(({ operation_id: id, message }) => `${id?.value ?? ""}: ${message ?? ""}`);
  expect(seen.every(({ state }) => state === "OPERATION_ERROR")).toBe(true);
  expect(said.sort()).toEqual([
    "a: needs 64 cpus, 4 free",
    "b: needs 1 gpus, 0 free",
    "c: needs 1 cpus, 0 free with these reservations for 'eng'",
    "d: there is no volume 'data' of 100 MiB for role 'eng'",
  ]);
  const agent_id = { value: "n1" };
  const operations = ["a", "x"].map((value) => ({ operation_id: { value }, agent_id }));
  const call = { type: "RECONCILE_OPERATIONS", reconcile_operations: { operations } } as const;
  expect(await bench.during(client.call(call))).toMatchObject({ status: 202, text: "" });
  const answers = (await statuses(client, 6)).slice(4);
  expect(answers).toMatchObject([{ state: "OPERATION_ERROR" }, { state: "OPERATION_UNKNOWN" }]);
});

/** @mesos event UPDATE_OPERATION_STATUS also: only for operations with an id */
it("GROW_VOLUME and SHRINK_VOLUME change its size; what is reserved outlives the master", async () => {
  const client = await bench.subscribed(refined);
  const grown = { ...volume, ...scalar("disk", 150) };
  const node = await accept(client, [
    { type: "RESERVE", reserve: { resources: [own("disk", 200)] } },
    { type: "CREATE", create: { volumes: [volume] } },
    { type: "GROW_VOLUME", grow_volume: { volume, addition: own("disk", 50) } },
    { type: "SHRINK_VOLUME", shrink_volume: { volume: grown, subtract: { value: 30 } } },
  ]);
  const expected: Partial<Resource> = { scalar: { value: 120 }, disk: volume.disk ?? {} };
  const size = await offered(client, node, ({ disk }) => disk !== undefined);
  expect(size).toMatchObject(expected);
  expect(client.of("UPDATE_OPERATION_STATUS")).toEqual([]);
  bench.changeMaster();
  const again = await bench.subscribed({ ...refined, id: { value: client.frameworkId } });
  expect(await offered(again, node, ({ disk }) => disk !== undefined)).toMatchObject(expected);
});

/**
 * @mesos call RECONCILE_OPERATIONS differs: 202 and events, as since Mesos 1.8; a new master knows
 *   finished operations
 */
it("answers for an operation that the master before it has done, not for one that was refused", async () => {
  const client = await bench.subscribed(refined);
  const node = await accept(client, [
    { type: "RESERVE", id: { value: "a" }, reserve: { resources: [own("disk", 200)] } },
    { type: "RESERVE", id: { value: "b" }, reserve: { resources: [own("cpus", 64)] } },
  ]);
  await statuses(client, 2);
  bench.changeMaster();
  const again = await bench.subscribed({ ...refined, id: { value: client.frameworkId } });
  const agent_id = { value: node };
  const operations = ["a", "b"].map((value) => ({ operation_id: { value }, agent_id }));
  const call = { type: "RECONCILE_OPERATIONS", reconcile_operations: { operations } } as const;
  await bench.during(again.call(call));
  expect((await statuses(again, 2)).map(({ state }) => state)).toEqual([
    "OPERATION_FINISHED",
    "OPERATION_UNKNOWN",
  ]);
});
