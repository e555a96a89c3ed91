import { type MasterBench, runningMaster, servicesOf } from "../../test/benches/master-bench";
import { serviceSpec } from "../../test/samples/specs";
import { doerOf } from "../ports/control/watch";
import type { Master } from "./master";
import { activityKept } from "./term/activity-log";

const textsOf = (master: Master) => master.control.activity().map(({ text }) => text);
const storedIn = ({ store }: MasterBench) =>
  [...store.records.keys()].filter((key) => key.startsWith("activity/"));

function note(master: Master, text: string): void {
  master.control.note({ kind: "cluster", name: "", text }, doerOf("ann"));
}

async function succeed(bench: MasterBench, master: Master): Promise<Master> {
  master.stop("killed");
  const next = bench.master("n2");
  next.start(2);
  expect(() => next.control.activity()).toThrow("the master has just changed");
  bench.attachAll("n2");
  await bench.clock.advanceSettled(10_000);
  return next;
}

test("the log tells of masters and nodes, newest first, and survives a change of master", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  for (const status of ["suspect", "alive", "dead", "dead", "alive"] as const)
    bench.turn(master, "n3", status);
  note(master, "did something");
  await bench.clock.advanceSettled(1000);
  expect(textsOf(await succeed(bench, master))).toEqual([
    "n2 became master in term 2",
    "did something",
    "node 'n3' is back",
    "node 'n3' is lost",
    "node 'n3' has joined",
    "node 'n2' has joined",
    "node 'n1' has joined",
    "n1 became master in term 1",
  ]);
});

test("a rollback that nobody asked for is noted for the readers of services", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web", { rollback: true }));
  await bench.clock.advanceSettled(120_000);
  for (const agent of bench.agents.values()) agent.hasty = true;
  const broken = serviceSpec("web", { rollback: true, image: "web:2" });
  await bench.settled(servicesOf(master.control).putService(broken), 120_000);
  expect(master.control.activity()[0]).toMatchObject({
    cause: "cluster",
    role: "services",
    text: expect.stringMatching(
      /^service 'web' was rolled back, because version \w+ failed$/,
    ) as unknown,
  });
});

test("a flood of changes takes few writes, and the store keeps only the newest", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  let writes = 0;
  bench.store.afterRecords = () => (writes += 1);
  for (let number = 1; number <= 4 * activityKept; number++) note(master, `change ${number}`);
  await bench.clock.advanceSettled(10_000);
  expect(writes).toBeLessThan(15);
  expect(storedIn(bench)).toHaveLength(activityKept);
  const next = await succeed(bench, master);
  expect(textsOf(next).slice(0, 2)).toEqual([
    "n2 became master in term 2",
    `change ${4 * activityKept}`,
  ]);
  expect([textsOf(next).length, storedIn(bench).length]).toEqual([activityKept, activityKept]);
});

test("what happens while the store is away is stored when it is back", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  bench.store.away = "No cluster leader";
  bench.turn(master, "n3", "dead");
  await bench.clock.advanceSettled(20_000);
  expect(textsOf(master)[0]).toBe("node 'n3' is lost");
  bench.store.away = undefined;
  await bench.clock.advanceSettled(20_000);
  expect(textsOf(await succeed(bench, master))).toContain("node 'n3' is lost");
});

test("a damaged entry is dropped, and a long text is cut", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  note(master, "x".repeat(100_000));
  await bench.clock.advanceSettled(1000);
  bench.store.records.set("activity/damaged", "{");
  const next = await succeed(bench, master);
  expect(textsOf(next)[1]).toHaveLength(503);
  expect(storedIn(bench)).not.toContain("activity/damaged");
});

test("a store that refuses records is named as the reason, and stops nothing else", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  bench.store.withoutRecords = "the token may not read the records";
  const next = await succeed(bench, master);
  expect(() => next.control.activity()).toThrow("the token may not read the records");
  expect(next.control.liveTasks()).toHaveLength(1);
});
