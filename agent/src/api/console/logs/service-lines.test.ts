import { waitFor } from "../../../../../scripts/wait";
import { AgentClient, HeardEvents, listedTask } from "../../../../test/benches/console-client";
import { type Name, ThreeAgents } from "../../../../test/benches/three-agents";
import { samplePrincipal } from "../../../../test/fakes/principals";
import { sampleTask } from "../../../../test/samples/views";
import type { LogEvents } from "../../../contract/console";
import { noInstances } from "../../http/history-routes";
import { mergeLimits } from "./merged-logs";

const ann = samplePrincipal("ann", { read: ["services"] });
let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([ann, samplePrincipal("eve", { read: ["eng"] })]);
  agents.at("n1").control.live = [listedTask("web.1"), listedTask("api.1")];
  agents.at("n2").output.said.set("api.1", ["of another service"]);
});

afterEach(() => agents.close());

const clientAt = (name: Name, principal = "ann") =>
  AgentClient.withToken(agents.at(name).url, agents.ca, `token-of-${principal}`);

async function listen(path = "/v1/services/web/lines?tail=7", at: Name = "n3") {
  const events = new HeardEvents<LogEvents>(await clientAt(at).send(path), agents.clock);
  const texts = () => events.all("lines").flatMap((lines) => lines.map(({ text }) => text));
  const hear = (text: string) =>
    waitFor(`the line '${text}'`, events.patience, () => texts().includes(text));
  return { events, texts, hear };
}

describe("the lines of a service", () => {
  test("come from all its instances, and a new instance joins with all that it has said", async () => {
    const { events, texts, hear } = await listen();
    await hear("two ü");
    expect(events.all("lines")[0]).toEqual([
      { task: "web.1", node: "n2", stream: "stdout", atMs: 1000, text: "one" },
    ]);
    agents.at("n3").output.said.set("web.2", ["\n\nevent: end\ndata: {}"]);
    agents.at("n1").control.live.push(listedTask("web.2", { node: "n3" }));
    await hear("\n\nevent: end\ndata: {}");
    expect([texts().length, events.all("end")]).toEqual([3, []]);
    expect(agents.at("n2").output.queries).toMatchObject([{ tail: 7, follow: true }]);
    expect(agents.at("n3").output.queries).toMatchObject([{ tail: 1000 }]);
  });

  test("include an instance that ended before it was seen running", async () => {
    const { events, hear } = await listen();
    await hear("one");
    agents.at("n2").output.finish("web.2", "out of memory");
    agents.at("n1").control.ended = [listedTask("web.2", { state: "TASK_FAILED" })];
    await hear("out of memory");
    expect(
      events
        .all("sources")
        .at(-1)
        ?.tasks.map(({ task }) => task),
    ).toEqual(["web.1", "web.2"]);
  });

  test("come from the copy of an ended instance whose node is silent", async () => {
    const time = "2026-01-01T00:00:00Z";
    const line = { stream: "stdout", time, text: Buffer.from("kept"), isEnd: true } as const;
    await agents.close();
    agents = await ThreeAgents.start({
      instances: { ...noInstances, lines: () => Promise.resolve([line]) },
    });
    agents.principals.take([ann]);
    const { control, archive } = agents.at("n1");
    control.taskViews = [{ ...sampleTask("web.1", "web"), node: "n2", state: "TASK_FAILED" }];
    control.ended = [listedTask("web.1", { state: "TASK_FAILED" })];
    archive.silent.add("n2");
    await agents.at("n2").api.close();
    const { texts, hear } = await listen();
    await hear("kept");
    expect(texts()).toEqual(["kept"]);
  });

  test("go on without a master, and nothing is repeated under the next", async () => {
    const { texts, hear } = await listen();
    await hear("two ü");
    await agents.at("n1").api.close();
    agents.elect(undefined);
    agents.at("n2").output.finish("web.1", "one", "two ü", "three");
    await hear("three");
    agents.at("n2").output.said.set("web.2", ["four"]);
    agents.at("n2").control.live = [listedTask("web.1"), listedTask("web.2")];
    agents.elect("n2");
    await hear("four");
    expect(texts()).toEqual(["one", "two ü", "three", "four"]);
  });

  test("resume after a restart of a node's agent, without a gap or a double", async () => {
    const { events, texts, hear } = await listen();
    await hear("two ü");
    agents.at("n2").output.said.set("web.1", ["one", "two ü", "three"]);
    await agents.at("n2").restart();
    await hear("three");
    expect(texts()).toEqual(["one", "two ü", "three"]);
    const problems = events.all("sources").map(({ tasks }) => tasks[0]?.problem);
    expect(problems).toContain("the connection to n2 broke");
    expect(problems.at(-1)).toBeUndefined();
  });

  test("are those of a bounded number of instances, and the stream says how many are missing", async () => {
    const ids = Array.from({ length: mergeLimits.running + 3 }, (_, index) => `web.${index}`);
    for (const id of ids) agents.at("n2").output.said.set(id, []);
    agents.at("n1").control.live = ids.map((id) => listedTask(id));
    const { tasks, leftOut } = await (await listen()).events.first("sources");
    expect([tasks.length, leftOut]).toEqual([mergeLimits.running, 3]);
  });

  test("need the right to read, and end with it, on the nodes too", async () => {
    expect(await clientAt("n3", "eve").ask("/v1/services/web/lines")).toMatchObject({
      status: 403,
    });
    const { events, hear } = await listen();
    await hear("one");
    agents.principals.take([{ ...ann, rights: {} }]);
    await events.ended();
    await agents.at("n2").output.ended;
  });

  test.each(["Web/lines", "web/lines?tail=-1", "web/lines?since=yesterday"])(
    "are refused for %s",
    async (path) => {
      expect(await clientAt("n3").ask(`/v1/services/${path}`)).toMatchObject({ status: 400 });
    },
  );
});

describe("the lines of a task", () => {
  const path = "/v1/tasks/web.1/lines";

  test("end with the task", async () => {
    const { events, texts, hear } = await listen(`${path}?since=1970-01-01T00:00:02Z`, "n2");
    await hear("two ü");
    agents.at("n2").output.finish("web.1", "one", "two ü", "bye");
    await events.ended();
    expect([texts(), events.all("end")]).toEqual([["two ü", "bye"], [{}]]);
  });

  test("are at its node, for those who may read its role", async () => {
    const { headers } = (await clientAt("n1").send(path)).resume();
    expect(headers.location).toBe(`${agents.at("n2").url}${path}?at=n2`);
    expect(await clientAt("n2", "eve").ask(path)).toMatchObject({ status: 403 });
  });
});
