import type { IncomingMessage } from "node:http";
import { waitFor } from "../../../../../scripts/wait";
import { AgentClient, HeardEvents, listedTask } from "../../../../test/benches/console-client";
import { type Name, ThreeAgents } from "../../../../test/benches/three-agents";
import { samplePrincipal } from "../../../../test/fakes/principals";
import { serviceSpec } from "../../../../test/samples/specs";
import { sampleService } from "../../../../test/samples/views";
import type { Changes, ClusterEvents } from "../../../contract/console";
import { streamLimits } from "../console";
import { streamTimes } from "../event-stream";

const ann = samplePrincipal("ann", { read: ["eng"] });
let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([ann]);
  const { control } = agents.at("n1");
  control.live = [listedTask("web.1"), listedTask("spark.1", { role: "eng/spark" })];
  control.serviceViews = [sampleService(serviceSpec("web"))];
});

afterEach(() => agents.close());

const clientAt = (name: Name, token = agents.token) =>
  AgentClient.withToken(agents.at(name).url, agents.ca, token);

async function listen(name: Name, token?: string, query = ""): Promise<HeardEvents<ClusterEvents>> {
  return new HeardEvents(await clientAt(name, token).send(`/v1/events${query}`), agents.clock);
}

const idsIn = ({ tasks }: Changes) => tasks?.put.map(({ id }) => id);

test.each(["n1", "n3"] as const)(
  "%s sends everything, and then only what changes",
  async (name) => {
    const events = await listen(name);
    const snapshot = await events.first("changes");
    expect(snapshot).toMatchObject({
      tasks: { whole: true },
      nodes: { whole: true },
      jobs: { put: [] },
    });
    expect(snapshot.problem).toBeUndefined();
    expect(idsIn(snapshot)).toEqual(["web.1", "spark.1"]);
    expect(JSON.stringify(snapshot)).not.toContain("not for the stream");
    expect(events.all("cluster")).toMatchObject([{ node: name, term: 7, master: { name: "n1" } }]);

    events.clear();
    const { control } = agents.at("n1");
    control.live = [control.live[0]!, listedTask("web.2")];
    expect(await events.first("changes")).toEqual({
      tasks: {
        whole: false,
        put: [expect.objectContaining({ id: "web.2", cpus: 1 })],
        removed: ["spark.1"],
      },
    });
    events.clear();
    await events.first("beat");
    expect(events.all("changes")).toEqual([]);
  },
);

test("the stream says that there is no master, and goes on with the next", async () => {
  const events = await listen("n3");
  await events.first("changes");
  events.clear();
  await agents.at("n1").api.close();
  agents.elect(undefined);
  await events.first("cluster", ({ problem }) => problem?.includes("knows no master") === true);
  agents.at("n2").control.live = [listedTask("web.9")];
  agents.elect("n2");
  expect((await events.first("changes")).tasks).toMatchObject({
    whole: true,
    put: [{ id: "web.9" }],
  });
  expect(events.all("cluster").at(-1)).toMatchObject({ master: { name: "n2" } });
  expect(events.all("cluster").at(-1)?.problem).toBeUndefined();
});

test("the stream of a master that steps down follows its successor", async () => {
  const events = await listen("n1");
  await events.first("changes");
  agents.at("n2").control.live = [listedTask("web.9")];
  agents.elect("n2");
  const changes = await events.first("changes", (one) => idsIn(one)?.includes("web.9") === true);
  expect(changes.tasks?.whole).toBe(true);
});

test("a principal hears only of its roles, and anew when its rights change", async () => {
  const events = await listen("n3", "token-of-ann");
  const snapshot = await events.first("changes");
  expect([idsIn(snapshot), snapshot.services?.put]).toEqual([["spark.1"], []]);
  events.clear();
  agents.at("n1").control.live = [listedTask("web.2")];
  expect((await events.first("changes")).tasks).toEqual({
    whole: false,
    put: [],
    removed: ["spark.1"],
  });

  agents.principals.take([{ ...ann, rights: { read: ["services"] } }]);
  await events.first("identity", ({ may }) => may.services);
  const anew = await events.first("changes", ({ services }) => services !== undefined);
  expect([idsIn(anew), anew.services?.put.length]).toEqual([["web.2"], 1]);
});

test.each(["n1", "n3"] as const)(
  "at %s, the stream ends when its token is removed",
  async (name) => {
    const events = await listen(name, "token-of-ann");
    await events.first("changes");
    agents.principals.take([{ ...ann, tokens: [] }]);
    await expect(events.ended()).resolves.toBeUndefined();
  },
);

test("?service= narrows the stream to that service's tasks", async () => {
  const changes = await (await listen("n3", agents.token, "?service=web")).first("changes");
  expect([Object.keys(changes), idsIn(changes)]).toEqual([["tasks", "ended"], ["web.1"]]);
});

test("a wrong query and a missing token are refused", async () => {
  expect(await clientAt("n3").ask("/v1/events?all=1")).toMatchObject({ status: 400 });
  expect(await clientAt("n3", "wrong").ask("/v1/events")).toMatchObject({ status: 401 });
});

test("a request that was passed on is not passed on again", async () => {
  const headers = { "covey-forwarded": "1" };
  expect(await clientAt("n3").ask("/v1/events", { headers })).toMatchObject({ status: 503 });
});

test("the number of readers is bounded, and one that leaves makes room", async () => {
  const open = () => clientAt("n1").send("/v1/events");
  const readers: IncomingMessage[] = [];
  while (readers.length < streamLimits.events) readers.push(await open());
  expect(await clientAt("n1").ask("/v1/events")).toMatchObject({ status: 409 });
  for (const reader of readers) reader.destroy();
  await waitFor("room again", async () => (await open()).destroy().statusCode === 200);
});

test("a reader that takes nothing is cut off, and the master stops looking", async () => {
  const { control } = agents.at("n1");
  const task = listedTask("web.1");
  // More than the buffers of a connection hold.
  control.live = [{ ...task, status: { ...task.status, message: "x".repeat(32 * 1024 * 1024) } }];
  const stalled = await clientAt("n1").send("/v1/events");
  const looksWithin = (ms: number): boolean => {
    control.calls.length = 0;
    agents.clock.advance(ms);
    return control.calls.includes("live tasks");
  };
  expect(looksWithin(streamTimes.stalledMs - 1)).toBe(true);
  await waitFor("the last look", () => !looksWithin(streamTimes.stalledMs));
  stalled.destroy();
});

test.each(["n1", "n3"] as const)(
  "%s sends a collection of megabytes as one event",
  async (name) => {
    const ids = Array.from({ length: 10_000 }, (_, index) => `w\u{1F426}b.${index}`);
    agents.at("n1").control.live = ids.map((id) => listedTask(id));
    expect(idsIn(await (await listen(name)).first("changes"))).toEqual(ids);
  },
);
