/**
 * The answers that Mesos' pollers and its DNS need from a master (src/master/readonly_handler.cpp).
 */
import { ApiBench } from "../../../test/benches/api-bench";
import { sampleListedFramework, sampleListedTask } from "../../../test/samples/figures";
import { RecordedMetrics } from "../../../test/fakes/recorded-metrics";
import { sampleNode } from "../../../test/samples/views";
import { mesosLists } from "../../contract/index";
import { portion } from "../../model/sharing/portion";
import { ControlError } from "../../ports/control";

let bench: ApiBench;

beforeEach(async () => {
  bench = await ApiBench.listen("127.77.5.12", new RecordedMetrics());
  const { fake } = bench;
  fake.knownMaster = { name: "n1", address: "127.77.5.12", api: "https://127.77.5.12:7440" };
  const ended = sampleListedTask("b", "f7-1", "TASK_FINISHED");
  const named = sampleListedTask("c", "f7-2");
  fake.listed = {
    ...fake.listed,
    nodes: [sampleNode("n1"), sampleNode("n2")],
    frameworks: [sampleListedFramework("f7-1"), sampleListedFramework("f7-2")],
    tasks: [
      sampleListedTask("a", "f7-1"),
      { ...named, spec: { ...named.spec, catalogName: "web" } },
    ],
    past: [ended],
  };
  const reservations = [{ kind: "static", role: "eng" }] as const;
  fake.reservedViews = [{ node: "n1", portions: [portion({ reservations, cpus: 1 })] }];
});
afterEach(() => bench.close());

async function get(path: string, headers?: Record<string, string>): Promise<unknown> {
  const { status, text } = await bench.ask("GET", path, headers);
  expect([path, status]).toEqual([path, 200]);
  return JSON.parse(text);
}

describe("a tool made for Mesos", () => {
  const basic = Buffer.from("anybody:the-token-of-this-bench").toString("base64");

  it.each(mesosLists)(
    "gets %s, under /master too, by HTTP Basic, and nothing without",
    async (path) => {
      const authorization = `Basic ${basic}`;
      expect(await get(`/master${path}`, { authorization })).toEqual(await get(path));
      expect(await bench.getWithoutToken(path)).toMatchObject({ status: 401 });
    },
  );

  it.each(mesosLists)(
    "gets %s by any method, with a final slash or a longer path",
    async (path) => {
      const { text } = await bench.get(path);
      for (const method of ["GET", "POST", "PUT", "DELETE"])
        for (const asked of [path, `${path}/`, `/master${path}/n1/x`]) {
          expect([method, asked, (await bench.ask(method, asked)).text]).toEqual([
            method,
            asked,
            text,
          ]);
        }
      expect((await bench.ask("POST", `${path}/`, {})).status).toBe(401);
      expect((await bench.get(`${path}x`)).status).toBe(404);
    },
  );

  it("gets /health and /redirect in these forms too, and keeps its query", async () => {
    expect((await bench.ask("POST", "/health/", {})).status).toBe(200);
    expect((await bench.ask("POST", "/master/redirect/")).status).toBe(307);
    expect(await get("/tasks/?task_id=c")).toMatchObject({ tasks: [{ id: "c" }] });
  });

  it("gets the version of the API, and Covey's beside it", async () => {
    expect(await get("/version")).toEqual({ version: "1.11.0", covey_version: "0.1.0" });
  });

  it.each(["/ping", "/service/marathon/ping"])("gets pong at %s without a token", async (path) => {
    expect(await bench.getWithoutToken(path)).toMatchObject({ status: 200, text: "pong" });
  });

  it("gets agents and frameworks, all or one", async () => {
    expect(await get("/slaves")).toMatchObject({ slaves: [{ id: "n1" }, { id: "n2" }] });
    expect(await get("/slaves?slave_id=n2")).toMatchObject({ slaves: [{ id: "n2" }] });
    expect(await get("/frameworks?framework_id=f7-1")).toMatchObject({
      frameworks: [{ id: "f7-1", tasks: [{ id: "a" }], completed_tasks: [{ id: "b" }] }],
    });
  });

  it("gets tasks, the newest first, as many as it asks for", async () => {
    const ids = async (query: string): Promise<string[]> => {
      const { tasks } = (await get(`/tasks${query}`)) as { tasks: { id: string }[] };
      return tasks.map(({ id }) => id);
    };
    expect(await ids("")).toEqual(["c", "a", "b"]);
    expect(await ids("?order=asc&limit=1&offset=1")).toEqual(["a"]);
    expect(await ids("?framework_id=f7-1")).toEqual(["a", "b"]);
    expect(await ids("?task_id=c")).toEqual(["c"]);
  });

  it("gets a summary that counts tasks", async () => {
    const counts = { TASK_RUNNING: 1, TASK_FINISHED: 1, TASK_FAILED: 0 };
    const summary = await get("/state-summary");
    expect(summary).toMatchObject({
      hostname: "127.77.5.12",
      cluster: "demo",
      slaves: [{ id: "n1", TASK_RUNNING: 2, framework_ids: ["f7-1", "f7-2"] }, { TASK_RUNNING: 0 }],
      frameworks: [{ id: "f7-1", ...counts, slave_ids: ["n1"] }, { id: "f7-2" }],
    });
    expect(JSON.stringify(summary)).not.toContain("completed_tasks");
  });

  it("gets roles with their quota", async () => {
    await bench.fake.putRole({ name: "eng", weight: 2, guarantee: { cpus: 1 }, limit: {} });
    expect(await get("/roles")).toMatchObject({
      roles: [{ name: "eng", weight: 2, quota: { role: "eng", guarantee: { cpus: 1 } } }],
    });
  });
});

describe("/state", () => {
  it("has what is reserved of an agent, and by which name DNS is to call a task", async () => {
    expect(await get("/state")).toMatchObject({
      slaves: [
        { reserved_resources: { eng: { cpus: 1 } }, unreserved_resources: { cpus: 3 } },
        { reserved_resources: {}, unreserved_resources: { cpus: 4 } },
      ],
      frameworks: [{}, { tasks: [{ discovery: { visibility: "CLUSTER", name: "web" } }] }],
    });
  });

  it("is there while nobody knows what is reserved", async () => {
    bench.fake.reserved = () => {
      throw new ControlError("store-unavailable", "Consul is unavailable");
    };
    expect(await get("/state")).not.toHaveProperty("slaves.0.unreserved_resources");
  });

  it("names the door as the leader to who stands behind one, and nothing that is no address", async () => {
    const asked = async (door: string): Promise<unknown> =>
      get("/state", {
        authorization: "Bearer the-token-of-this-bench",
        "covey-mesos-door": door,
      });
    expect(await asked("127.0.0.1:5050")).toMatchObject({
      leader: "master@127.0.0.1:5050",
      leader_info: { hostname: "127.0.0.1", port: 5050 },
    });
    for (const other of ["evil/:80", "", "a b:1"])
      expect(await asked(other)).toMatchObject({ leader: "master@127.77.5.12:7440" });
  });
});
