import { SchedulerBench } from "../../test/benches/scheduler-bench";
import { Probes, probesFramework } from "../../test/samples/probes-framework";
import { nodeInfo } from "../../test/samples/specs";

let bench: SchedulerBench;

/** The entry in the list of frameworks is all that the master and its API are told. */
beforeAll(async () => {
  const racks = { n1: { rack: "r1" }, n2: { rack: "r2" } };
  bench = await SchedulerBench.listen("127.77.30.42", {}, racks, [
    { ...probesFramework, begin: (host) => new Probes(host) },
  ]);
});
afterAll(() => bench.close());

async function ask(method: string, path: string, body?: object): Promise<[number, unknown]> {
  const text = body === undefined ? "" : JSON.stringify(body);
  const answer = await bench.during(bench.client().send(text, {}, method, path));
  return [answer.status, answer.text && (JSON.parse(answer.text) as unknown)];
}

it("a framework that is added brings its route, its collection and its tasks", async () => {
  const probe = { name: "disk", image: "probe:1" };
  expect(await ask("PUT", "/v1/probes/disk", probe)).toEqual([204, ""]);
  expect(
    await ask("PUT", "/v1/probes/net", { ...probe, name: "net", where: { rack: "r2" } }),
  ).toEqual([204, ""]);
  await bench.cluster.clock.advanceSettled(100);
  expect(await ask("GET", "/v1/probes")).toEqual([200, { disk: ["n1", "n2"], net: ["n2"] }]);
  expect(bench.cluster.tasks()).toHaveLength(3);
});

it("its requests are checked as all others are", async () => {
  expect(await ask("PUT", "/v1/probes/disk", { name: "disk" })).toMatchObject([
    400,
    { field: "image" },
  ]);
  expect(await ask("PUT", "/v1/probes/disk", { name: "net", image: "a" })).toMatchObject([
    400,
    { field: "name" },
  ]);
  expect(await ask("GET", "/v1/probes/disk")).toMatchObject([405, { rule: "one of PUT" }]);
});

it("a new master finds its tasks and what it has stored", async () => {
  const before = bench.cluster.tasks();
  bench.acting.stop("killed");
  bench.acting = bench.cluster.master("n2");
  bench.acting.start(2);
  for (const agent of bench.cluster.agents.values()) agent.attach(nodeInfo("n2").address);
  await bench.cluster.clock.advanceSettled(20_000);
  expect(await ask("GET", "/v1/probes")).toEqual([200, { disk: ["n1", "n2"], net: ["n2"] }]);
  expect(bench.cluster.tasks()).toEqual(before);
});
