import { anyBuiltIn, builtInRoles } from "../../../../test/samples/built-in";
import type { CallAnswer, MesosClient } from "../../../../test/benches/mesos-client";
import { binary, OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, scalar, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { samplePrincipal } from "../../../../test/fakes/principals";
import { pageOf } from "./get-tasks";

const json = "application/json";
let bench: SchedulerBench;
let scheduler: MesosClient;

beforeAll(async () => {
  bench = await SchedulerBench.listen("127.77.30.24", { diskMiB: 1000 });
  scheduler = await bench.subscribed();
  const [offer] = bench.offers(scheduler);
  const task_infos = [dockerTask("one", offer?.agent_id.value ?? "", { name: "the first" })];
  const operations = [{ type: "LAUNCH", launch: { task_infos } }];
  const accept = { offer_ids: offer ? [offer.id] : [], operations };
  await bench.during(scheduler.call({ type: "ACCEPT", accept }));
  await bench.until("a task", () => (scheduler.states().length > 0 ? true : undefined));
});
afterAll(() => bench.close());

const operator = new OperatorClient(() => bench);
const send = operator.send.bind(operator);
const get = operator.get.bind(operator);
const does = operator.does.bind(operator);

describe("the operator API tells", () => {
  it.each<[string, object]>([
    /** @mesos operator-call GET_HEALTH works */
    ["GET_HEALTH", { healthy: true }],
    [
      /** @mesos operator-call GET_FLAGS differs: only `cluster`, `quorum`, `offer_timeout` */
      "GET_FLAGS",
      {
        flags: [{ name: "cluster", value: "demo" }, { name: "quorum" }, { name: "offer_timeout" }],
      },
    ],
    ["GET_LOGGING_LEVEL", { level: 0 }],
    /** @mesos operator-call GET_AGENTS differs: the id of an agent is its node's name */
    ["GET_AGENTS", { agents: [{ agent_info: { id: { value: "n1" } }, active: true }, {}] }],
    [
      "GET_FRAMEWORKS",
      { frameworks: [...anyBuiltIn, { framework_info: { name: "spark" }, connected: true }] },
    ],
    [
      "GET_TASKS",
      { tasks: [{ name: "the first", task_id: { value: "one" }, state: "TASK_RUNNING" }] },
    ],
    /** @mesos operator-call GET_STATE differs */
    ["GET_STATE", { get_tasks: { tasks: [{}] }, get_agents: { agents: [{}, {}] } }],
    /** @mesos operator-call GET_ROLES differs */
    ["GET_ROLES", { roles: [{ name: "*", weight: 1 }, ...builtInRoles] }],
  ])("%s", async (type, expected) => {
    expect(await get(type)).toMatchObject(expected);
  });

  /** @mesos operator-call GET_VERSION differs: `version` is that of the API, 1.11.0; `git_tag` is `covey-VERSION` */
  it("the version of its API, and Covey's beside it", async () => {
    expect(await get("GET_VERSION")).toEqual({
      version_info: { version: "1.11.0", git_tag: "covey-0.1.0" },
    });
  });

  /** @mesos operator-call GET_MASTER differs: no `start_time`; `master_info` as in SUBSCRIBED of schedulers */
  it("who is master, as SUBSCRIBED does, and since when it is, not since when it runs", async () => {
    const [subscribed] = scheduler.of("SUBSCRIBED");
    const master = await get("GET_MASTER");
    expect(Object.keys(master).sort()).toEqual(["elected_time", "master_info"]);
    const master_info = { ...subscribed?.subscribed.master_info, id: "n1-7" };
    expect(master).toMatchObject({ master_info });
  });

  /**
   * @mesos operator-call GET_METRICS differs: only the metrics of
   *   [`/metrics/snapshot`](metrics.md#get-metricssnapshot), without unknown values
   */
  it("the metrics of /metrics/snapshot", async () => {
    const snapshot = await bench.client().send("", {}, "GET", "/metrics/snapshot");
    const { metrics } = (await get("GET_METRICS")) as { metrics: { name: string }[] };
    expect(metrics).toContainEqual({ name: "master/elected", value: 1 });
    const names = metrics.map(({ name }) => name).sort();
    expect(names).toEqual(Object.keys(JSON.parse(snapshot.text) as object).sort());
  });

  /** @mesos operator-call GET_EXECUTORS works: always an empty list */
  it("no executors", async () => {
    expect(await get("GET_EXECUTORS")).toEqual({});
  });

  /**
   * @mesos operator-call GET_TASKS differs: no environment, no command; no `executor_id`, `discovery`, `container`,
   *   `health_check` and `kill_policy`
   */
  it("of a task neither its environment nor its command, which may hold secrets", async () => {
    const { tasks } = (await get("GET_TASKS")) as { tasks: object[] };
    expect(tasks.map((task) => Object.keys(task).sort())).toEqual([
      [
        ...["agent_id", "framework_id", "labels", "name"],
        ...["resources", "state", "statuses", "task_id"],
      ],
    ]);
  });

  /**
   * @mesos operator-call GET_OPERATIONS differs: pages of 1000, as GET_TASKS; `info` has only type
   *   and id
   */
  it("what became of frameworks' operations that have an id", async () => {
    const [offer] = bench.offers(scheduler).slice(-1);
    const reserve = { resources: [{ ...scalar("cpus", 1), role: "eng", reservation: {} }] };
    const operations = [{ type: "RESERVE", id: { value: "r" }, reserve }];
    const accept = { offer_ids: offer ? [offer.id] : [], operations };
    await bench.during(scheduler.call({ type: "ACCEPT", accept }));
    expect(await get("GET_OPERATIONS")).toMatchObject({
      operations: [
        {
          framework_id: { value: scheduler.frameworkId },
          info: { type: "RESERVE", id: { value: "r" } },
          latest_status: { operation_id: { value: "r" }, state: "OPERATION_ERROR" },
        },
      ],
    });
    const [operation] = (await get("GET_OPERATIONS"))["operations"] as { info: object }[];
    expect(Object.keys(operation?.info ?? {})).toEqual(["type", "id"]);
    const rest = await send({ type: "GET_OPERATIONS" }, json, "/api/v1?offset=1");
    expect(JSON.parse(rest.text)).toMatchObject({ get_operations: { operations: [] } });
  });

  /**
   * @mesos operator-call GET_TASKS also: pages of 1000 tasks: `POST /api/v1?limit=1000&offset=0`,
   *   up to 10000
   * @mesos operator-call GET_STATE also: pages of 1000 tasks, as GET_TASKS
   */
  it("a page of the tasks, a thousand where nothing is said", async () => {
    const page = async (query: string): Promise<CallAnswer> =>
      send({ type: "GET_TASKS" }, json, `/api/v1?${query}`);
    expect(pageOf("")).toEqual({ offset: 0, limit: 1000 });
    expect(JSON.parse((await page("offset=1")).text)).toMatchObject({ get_tasks: { tasks: [] } });
    const state = await send({ type: "GET_STATE" }, json, "/api/v1?offset=1");
    expect(JSON.parse(state.text)).toMatchObject({ get_state: { get_tasks: { tasks: [] } } });
    expect(await page("limit=0")).toMatchObject({
      status: 400,
      text: "limit is 0: it must be from 1 to 10000",
    });
  });
});

describe("the operator API changes", () => {
  /**
   * @mesos operator-call GET_WEIGHTS works: has the weights other than 1
   * @mesos operator-call UPDATE_WEIGHTS differs
   * @mesos operator-call GET_QUOTA differs: `configs`, not the older `infos`
   * @mesos operator-call REMOVE_QUOTA works
   */
  it("weights and quota, and leaves the one as it is with the other", async () => {
    await does("UPDATE_WEIGHTS", { weight_infos: [{ role: "eng", weight: 2 }] });
    const limits = { cpus: { value: 4 }, mem: { value: 512 } };
    await does("UPDATE_QUOTA", { quota_configs: [{ role: "eng", limits }] }, binary);
    expect(await get("GET_WEIGHTS")).toEqual({ weight_infos: [{ role: "eng", weight: 2 }] });
    expect(await get("GET_QUOTA")).toEqual({
      status: { configs: [{ role: "eng", guarantees: {}, limits }] },
    });
    await does("REMOVE_QUOTA", { role: "eng" });
    expect(await get("GET_QUOTA")).toEqual({ status: { configs: [] } });
  });

  it("quota as it was set of old: what is guaranteed is the limit, once", async () => {
    const guarantee = [scalar("cpus", 2)];
    const set_quota = { quota_request: { role: "ads", guarantee } };
    await does("SET_QUOTA", set_quota, binary);
    const cpus = { value: 2 };
    expect(await get("GET_QUOTA")).toEqual({
      status: { configs: [{ role: "ads", guarantees: { cpus }, limits: { cpus } }] },
    });
    expect(await send({ type: "SET_QUOTA", set_quota })).toMatchObject({
      status: 400,
      text: expect.stringContaining("which already has quota") as string,
    });
    await does("REMOVE_QUOTA", { role: "ads" });
  });

  /**
   * @mesos operator-call GET_LOGGING_LEVEL works: 0 stands for the configured level
   * @mesos operator-call SET_LOGGING_LEVEL differs: applies to the master's agent, for at most a
   *   day; above 0 everything is logged
   */
  it("how much the master's agent logs, for as long as is said", async () => {
    const duration = { nanoseconds: 60e9 };
    await does("SET_LOGGING_LEVEL", { level: 2, duration }, binary);
    expect([bench.writesAll, await get("GET_LOGGING_LEVEL")]).toEqual([true, { level: 2 }]);
    await bench.cluster.clock.advanceSettled(60_000);
    expect([bench.writesAll, await get("GET_LOGGING_LEVEL")]).toEqual([false, { level: 0 }]);
    const forEver = { level: 1, duration: { nanoseconds: 1e15 } };
    expect(await send({ type: "SET_LOGGING_LEVEL", set_logging_level: forEver })).toMatchObject({
      status: 400,
      text: "set_logging_level.duration is 1000000 s: it must be above 0, and a day at most",
    });
  });

  /**
   * @mesos operator-call DEACTIVATE_AGENT works
   * @mesos operator-call REACTIVATE_AGENT works
   */
  it("whether an agent is offered, without a word to what runs there", async () => {
    const agent_id = { value: "n2" };
    await does("DEACTIVATE_AGENT", { agent_id });
    expect(await get("GET_AGENTS")).toMatchObject({ agents: [{}, { deactivated: true }] });
    expect(await get("GET_MAINTENANCE_SCHEDULE")).toEqual({ schedule: { windows: [] } });
    await does("REACTIVATE_AGENT", { agent_id });
    expect(await get("GET_AGENTS")).toMatchObject({ agents: [{}, { deactivated: false }] });
  });

  /**
   * @mesos operator-call DEACTIVATE_AGENT also: its planned maintenance stays
   * @mesos operator-call REACTIVATE_AGENT also: the maintenance schedule stays
   */
  it("deactivation and planned maintenance, each whatever becomes of the other", async () => {
    const unavailability = { start: { nanoseconds: 4e18 } };
    const schedule = { windows: [{ machine_ids: [{ hostname: "n2" }], unavailability }] };
    await does("UPDATE_MAINTENANCE_SCHEDULE", { schedule });
    await does("DEACTIVATE_AGENT", { agent_id: { value: "n2" } });
    await does("REACTIVATE_AGENT", { agent_id: { value: "n2" } });
    expect(await get("GET_MAINTENANCE_SCHEDULE")).toMatchObject({ schedule });
    await does("DEACTIVATE_AGENT", { agent_id: { value: "n1" } });
    await does("UPDATE_MAINTENANCE_SCHEDULE", { schedule: { windows: [] } });
    expect(await get("GET_AGENTS")).toMatchObject({ agents: [{ deactivated: true }, {}] });
    await does("REACTIVATE_AGENT", { agent_id: { value: "n1" } });
  });

  /**
   * @mesos operator-call DRAIN_AGENT differs
   * @mesos operator-call REACTIVATE_AGENT also: also ends a drain
   */
  it("drains of agents", async () => {
    const agent_id = { value: "n2" };
    await does("DRAIN_AGENT", { agent_id, max_grace_period: { seconds: 600 } }, binary);
    expect(await get("GET_AGENTS")).toMatchObject({
      agents: [{ deactivated: false }, { deactivated: true, active: false }],
    });
    await does("REACTIVATE_AGENT", { agent_id });
    expect(await get("GET_AGENTS")).toMatchObject({ agents: [{}, { deactivated: false }] });
  });

  /**
   * @mesos operator-call GET_MAINTENANCE_SCHEDULE works
   * @mesos operator-call UPDATE_MAINTENANCE_SCHEDULE works
   * @mesos operator-call START_MAINTENANCE differs: drains the nodes, but their agents keep
   *   running; Mesos ends them
   * @mesos operator-call STOP_MAINTENANCE works
   */
  it("the maintenance schedule, and begins and ends it", async () => {
    const machines = [{ hostname: "n2" }];
    const unavailability = { start: { nanoseconds: 4e18 } };
    const schedule = { windows: [{ machine_ids: machines, unavailability }] };
    await does("UPDATE_MAINTENANCE_SCHEDULE", { schedule });
    expect(await get("GET_MAINTENANCE_STATUS")).toMatchObject({
      status: { draining_machines: [{ id: { hostname: "n2" } }], down_machines: [] },
    });
    await does("START_MAINTENANCE", { machines });
    expect(await get("GET_MAINTENANCE_STATUS")).toMatchObject({
      status: { draining_machines: [], down_machines: [{ hostname: "n2" }] },
    });
    expect(await get("GET_AGENTS")).toMatchObject({
      agents: [{}, { agent_info: { id: { value: "n2" } }, deactivated: true }],
    });
    await does("STOP_MAINTENANCE", { machines });
    expect(await get("GET_MAINTENANCE_SCHEDULE")).toEqual({ schedule: { windows: [] } });
  });

  /**
   * @mesos operator-call RESERVE_RESOURCES differs: 200 after it is stored; Mesos answers 202
   *   before
   * @mesos operator-call UNRESERVE_RESOURCES differs: 200 after it is stored; Mesos answers 202
   *   before
   * @mesos operator-call CREATE_VOLUMES differs: 200 after it is stored; Mesos answers 202 before
   * @mesos operator-call DESTROY_VOLUMES differs: 200 after it is stored; Mesos answers 202 before
   * @mesos operator-call GROW_VOLUME differs: 200 after it is stored; Mesos answers 202 before
   * @mesos operator-call SHRINK_VOLUME differs: 200 after it is stored; Mesos answers 202 before
   */
  it("what is reserved on an agent, volumes too", async () => {
    const agent_id = { value: "n2" };
    const reservations = [{ type: "DYNAMIC", role: "eng" }];
    const disk = { name: "disk", type: "SCALAR", scalar: { value: 100 }, reservations };
    const volume = {
      ...disk,
      disk: { persistence: { id: "v1" }, volume: { container_path: "data", mode: "RW" } },
    };
    const reserved = async (): Promise<string> => JSON.stringify(await get("GET_AGENTS"));
    await does("RESERVE_RESOURCES", { agent_id, resources: [disk] });
    expect(await reserved()).toContain(`"reservations":${JSON.stringify(reservations)}`);
    await does("CREATE_VOLUMES", { agent_id, volumes: [volume] }, binary);
    expect(await reserved()).toContain('"persistence":{"id":"v1"}');
    const addition = { ...disk, scalar: { value: 20 } };
    await does("RESERVE_RESOURCES", { agent_id, resources: [addition] });
    await does("GROW_VOLUME", { agent_id, volume, addition }, binary);
    const grown = { ...volume, scalar: { value: 120 } };
    expect(await reserved()).toContain('"scalar":{"value":120}');
    await does("SHRINK_VOLUME", { agent_id, volume: grown, subtract: { value: 20 } }, binary);
    await does("UNRESERVE_RESOURCES", { agent_id, resources: [addition] });
    await does("DESTROY_VOLUMES", { agent_id, volumes: [volume] });
    await does("UNRESERVE_RESOURCES", { agent_id, resources: [disk] });
    expect(await reserved()).not.toContain("reservations");
  });
});

describe("the operator API's events", () => {
  interface Heard {
    readonly type: string;
    readonly [part: string]: unknown;
  }
  const heard = (client: MesosClient, type: string): Heard | undefined =>
    (client.events as unknown as Heard[]).find((event) => event.type === type);

  /**
   * @mesos operator-call SUBSCRIBE differs
   * @mesos operator-event FRAMEWORK_ADDED works
   * @mesos operator-event FRAMEWORK_UPDATED works: also when its scheduler connects or disconnects
   * @mesos operator-event FRAMEWORK_REMOVED works
   * @mesos operator-event HEARTBEAT works: every 15 s
   */
  it("begin with the state, go on with each change, and tell that they are alive", async () => {
    const client = bench.client();
    await bench.during(client.open('{"type":"SUBSCRIBE"}', "/api/v1"));
    const next = (type: string): Promise<Heard> => bench.until(type, () => heard(client, type));
    expect(await next("SUBSCRIBED")).toMatchObject({
      subscribed: {
        get_state: {
          get_tasks: { tasks: [{ task_id: { value: "one" } }] },
          get_frameworks: { frameworks: [...anyBuiltIn, { framework_info: { name: "spark" } }] },
          get_agents: { agents: [{ agent_info: { id: { value: "n1" } } }, {}] },
        },
        heartbeat_interval_seconds: 15,
      },
    });
    const other = bench.client();
    await bench.during(other.subscribe({ user: "root", name: "storm", failover_timeout: 5 }));
    expect(await next("FRAMEWORK_ADDED")).toMatchObject({
      framework_added: { framework: { framework_info: { name: "storm" } } },
    });
    other.close();
    expect(await next("FRAMEWORK_UPDATED")).toMatchObject({
      framework_updated: { framework: { connected: false } },
    });
    expect(await next("FRAMEWORK_REMOVED")).toMatchObject({
      framework_removed: { framework_info: { name: "storm" } },
    });
    await next("HEARTBEAT");
    const beats = (): number => client.events.filter(({ type }) => type === "HEARTBEAT").length;
    const before = beats();
    await bench.cluster.clock.advanceSettled(30_000);
    expect(await bench.until("two more", () => (beats() > before + 1 ? beats() : undefined))).toBe(
      before + 2,
    );
    client.close();
  });

  it("end with the master, whose successor is to be asked", async () => {
    const client = bench.client();
    await bench.during(client.open('{"type":"SUBSCRIBE"}', "/api/v1"));
    bench.changeMaster();
    expect(await bench.until("the end", () => (client.ended ? true : undefined))).toBe(true);
  });
});

describe("the operator API refuses", () => {
  it.each([
    [{}, 400, "Failed to validate master::Call: Expecting 'type' to be present"],
    [
      { type: "TEARDOWN" },
      400,
      "Failed to validate master::Call: Expecting 'teardown' to be present",
    ],
    /** @mesos operator-call UNKNOWN works: 501 */
    [{ type: "UNKNOWN" }, 501, "UNKNOWN is not supported"],
    [
      { type: "MARK_AGENT_GONE", mark_agent_gone: { agent_id: { value: "n9" } } },
      400,
      "there is no node 'n9'",
    ],
  ])("%j", async (call, status, text) => {
    const answer = await send(call);
    expect(answer.status).toBe(status);
    expect(answer.text).toContain(text);
  });

  it("a principal what it may not", async () => {
    bench.principals.take([samplePrincipal("ann", { read: ["eng"] })]);
    const client = bench.client(undefined, "Bearer token-of-ann");
    const call = { type: "DRAIN_AGENT", drain_agent: { agent_id: { value: "n1" } } };
    const answer = await client.send(JSON.stringify(call), {}, "POST", "/api/v1");
    expect(answer.status).toBe(403);
    expect(answer.text).toMatch(/^principal 'ann' may not drain node 'n1'/);
    const seen = await client.send('{"type":"GET_TASKS"}', {}, "POST", "/api/v1");
    expect(JSON.parse(seen.text)).toMatchObject({ get_tasks: { tasks: [] } });
  });
});
