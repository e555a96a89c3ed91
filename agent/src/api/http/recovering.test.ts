import { builtInIds, builtInNames, builtInRoles } from "../../../test/samples/built-in";
import { servicesOf } from "../../../test/benches/master-bench";
/**
 * The answers of a new master while agents are returning: n1 is back with its task, n2 is not.
 * Unknown figures are reported as unknown, and never as 0.
 */
import { SchedulerBench } from "../../../test/benches/scheduler-bench";
import type { CallAnswer } from "../../../test/benches/mesos-client";
import { nodeInfo, serviceSpec } from "../../../test/samples/specs";

let bench: SchedulerBench;

beforeAll(async () => {
  bench = await SchedulerBench.listen("127.77.30.41");
  const { cluster, acting } = bench;
  await bench.during(servicesOf(acting.control).putService(serviceSpec("web", { instances: 2 })));
  await bench.during(acting.control.putRole({ name: "eng", weight: 2, guarantee: {}, limit: {} }));
  acting.stop("killed");
  bench.acting = cluster.master("n2");
  bench.acting.start(2);
  cluster.agent("n1").attach(nodeInfo("n2").address);
  await cluster.clock.advanceSettled(100);
});
afterAll(() => bench.close());

/** No time passes during a request, so recovery does not end. */
const get = (path: string): Promise<CallAnswer> => bench.client().send("", {}, "GET", path);
const call = (type: string): Promise<CallAnswer> =>
  bench.client().send(JSON.stringify({ type }), {}, "POST", "/api/v1");

it.each([
  ["/v1/tasks", () => get("/v1/tasks")],
  ["/v1/frameworks/services/supply", () => get("/v1/frameworks/services/supply")],
  ["/state", () => get("/state")],
  ["GET_STATE", () => call("GET_STATE")],
  ["GET_TASKS", () => call("GET_TASKS")],
  /** @mesos operator-call GET_ROLES also: 503 while agents are still connecting to a new master */
  ["GET_ROLES", () => call("GET_ROLES")],
  [
    /**
     * @mesos operator-call UPDATE_QUOTA also: 503 without `force` while agents are still connecting
     *   to a new master
     */
    "UPDATE_QUOTA without force",
    () => {
      const update_quota = { quota_configs: [{ role: "eng", limits: { cpus: { value: 1 } } }] };
      const client = bench.client();
      return bench.during(
        client.send(JSON.stringify({ type: "UPDATE_QUOTA", update_quota }), {}, "POST", "/api/v1"),
      );
    },
  ],
])("%s is refused, for a second", async (_what, ask) => {
  const { status, headers } = await ask();
  expect([status, headers["retry-after"]]).toEqual([503, "1"]);
});

/** Fields that are missing in the part of the answer at `path`. */
interface Unknown {
  readonly path: string;
  readonly fields: readonly string[];
}

const away = ["total", "used", "tasks", "attributes"];

it.each<[string, () => Promise<CallAnswer>, known: object, Unknown]>([
  [
    "/v1/nodes",
    () => get("/v1/nodes"),
    [{ name: "n1", total: { cpus: 4 }, used: { cpus: 0.1 }, tasks: 1 }, { name: "n2" }],
    { path: "1", fields: away },
  ],
  [
    "/v1/nodes/n2",
    () => get("/v1/nodes/n2"),
    { attached: false, status: "alive" },
    { path: "", fields: away },
  ],
  [
    "/v1/frameworks",
    () => get("/v1/frameworks"),
    [{ id: "services", connected: true, offers: 0 }, ...builtInIds.slice(1)],
    { path: "0", fields: ["tasks"] },
  ],
  // Services have counts even now: their phase shows that the counts are not complete.
  [
    "/v1/services",
    () => get("/v1/services"),
    [
      {
        phase: "deploying",
        problem: expect.stringContaining("what runs is not yet known") as string,
      },
    ],
    { path: "0", fields: [] },
  ],
  [
    "/v1/roles",
    () => get("/v1/roles"),
    [{ name: "eng", weight: 2, stated: true }, ...builtInRoles],
    { path: "0", fields: ["consumed", "dominantShare"] },
  ],
  /**
   * @mesos operator-call GET_AGENTS also: `recovered_agents` have not connected to the new master
   *   yet
   */
  // Agents that are unavailable appear as `recovered_agents`, as in Mesos. This list has no figures.
  [
    "GET_AGENTS",
    () => call("GET_AGENTS"),
    {
      get_agents: {
        agents: [{ agent_info: { id: { value: "n1" } } }],
        recovered_agents: [{ id: { value: "n2" } }],
      },
    },
    { path: "get_agents.recovered_agents.0", fields: ["total_resources", "active"] },
  ],
  [
    "GET_FRAMEWORKS",
    () => call("GET_FRAMEWORKS"),
    {
      get_frameworks: {
        frameworks: builtInNames.map((value) => ({ framework_info: { id: { value } } })),
      },
    },
    { path: "get_frameworks.frameworks.0", fields: ["allocated_resources"] },
  ],
  [
    "/metrics/snapshot",
    () => get("/metrics/snapshot"),
    { "master/slaves_active": 1, "master/slaves_disconnected": 1, "master/tasks_failed": 0 },
    {
      path: "",
      fields: [
        "master/cpus_total",
        "master/cpus_percent",
        "master/mem_used",
        "master/tasks_running",
      ],
    },
  ],
])(
  "%s says what is known, and leaves out the rest",
  async (_what, ask, known, { path, fields }) => {
    const { status, text } = await ask();
    const answer = JSON.parse(text) as object;
    expect(status).toBe(200);
    expect(answer).toMatchObject(known);
    const steps = path === "" ? [] : path.split(".");
    const part = steps.reduce((all, step) => (all as Record<string, object>)[step] ?? {}, answer);
    expect(Object.keys(part)).not.toHaveLength(0);
    expect(Object.keys(part).filter((name) => fields.includes(name))).toEqual([]);
  },
);
