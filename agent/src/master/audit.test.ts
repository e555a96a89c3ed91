import { type MasterBench, runningMaster, servicesOf } from "../../test/benches/master-bench";
import { serviceSpec } from "../../test/samples/specs";
import { guardedMaster } from "../api/access/guarded-master";
import { wholeAccess } from "../api/access/access";
import type { AuditEntry, AuditQuery, AuditView } from "../contract/audit";
import { type AuditReport, doerOf, type WatchControl } from "../ports/control/watch";
import type { Master } from "./master";
import { activityKept } from "./term/audit-log";

const textsOf = (master: Master) => master.control.activity().map(({ text }) => text);
const storedIn = ({ store }: MasterBench, folder: string) =>
  [...store.records.keys()].filter((key) => key.startsWith(folder));

function note(master: Master, text: string, more: Partial<AuditReport> = {}): Promise<void> {
  const deed = { kind: "cluster", name: "", text } as const;
  return master.control.record({ ...deed, ...doerOf("ann"), outcome: "done", ...more });
}

async function exported(
  bench: MasterBench,
  log: Pick<WatchControl, "audit">,
  query: Partial<AuditQuery> = { by: "ann" },
) {
  const all: AuditEntry[] = [];
  for (let after: string | undefined = ""; after !== undefined;) {
    const page: AuditView = await bench.settled(log.audit({ limit: 1000, ...query, after }), 20);
    all.push(...page.entries);
    after = page.next;
  }
  return all;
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
  await bench.settled(note(master, "did something"));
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

test("10,000 reports of one moment take few writes, and the next master exports each once", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  let writes = 0;
  bench.store.afterRecords = () => (writes += 1);
  const texts = Array.from({ length: 10_000 }, (_, number) => `change ${number}`);
  await bench.settled(Promise.all(texts.map((text) => note(master, text))), 1000);
  expect(writes).toBeLessThan(15);
  const next = await succeed(bench, master);
  expect(textsOf(next).slice(0, 2)).toEqual(["n2 became master in term 2", "change 9999"]);
  expect(textsOf(next)).toHaveLength(activityKept);
  const all = await exported(bench, next.control, { by: "ann", limit: 777 });
  expect(all.map(({ text }) => text)).toEqual(texts);
  const ofCluster = await exported(bench, next.control, { cause: "cluster" });
  expect(ofCluster.at(-1)?.text).toBe("n2 became master in term 2");
});

test("1,000 changes from 100 callers add few writes to their own", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  let writes = 0;
  bench.store.afterRecords = () => (writes += 1);
  const asAnn = guardedMaster(master.control, wholeAccess("ann"));
  const callers = Array.from({ length: 100 }, async (_, number) => {
    for (let weight = 1; weight <= 10; weight++)
      await asAnn.putRole({ name: `r${number}`, weight, guarantee: {}, limit: {} });
  });
  await bench.settled(Promise.all(callers), 20_000);
  expect(await exported(bench, master.control)).toHaveLength(1000);
  expect(writes).toBeLessThan(100);
});

test("whenever the master dies, each change has an entry, and each answered one is done", async () => {
  const seen = new Set<string>();
  for (let lifeMs = 0; lifeMs <= 24; lifeMs++) {
    const { bench, master } = await runningMaster(serviceSpec("web"));
    const kept: AuditReport[] = [];
    const keep = (report: AuditReport) =>
      master.control.record(report).catch(() => void kept.push(report));
    const asAnn = guardedMaster(master.control, wholeAccess("ann"), keep);
    const answered: string[] = [];
    for (const name of ["a", "b", "c"])
      asAnn.putPrincipal({ name, rights: {}, tokens: [], certificates: [] }).then(
        () => answered.push(name),
        () => undefined,
      );
    await bench.clock.advanceSettled(lifeMs);
    const answeredInLife = [...answered];
    const next = await succeed(bench, master);
    const outcomes = async () =>
      new Map((await exported(bench, next.control)).map(({ name, outcome }) => [name, outcome]));
    const found = await outcomes();
    for (const { name } of next.control.principals()) seen.add(found.get(name) ?? "no entry");
    expect(answeredInLife.filter((name) => found.get(name) !== "done")).toEqual([]);

    await bench.settled(Promise.all([...kept, ...kept].map((one) => next.control.record(one))));
    const later = await outcomes();
    expect(answered.filter((name) => later.get(name) !== "done")).toEqual([]);
    expect(await exported(bench, next.control)).toHaveLength(found.size);
  }
  expect([...seen].sort()).toEqual(["done", "unknown"]);
});

test("a search by time finds an entry that was delivered late", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  for (const day of ["03", "01", "02"])
    await bench.settled(note(master, day, { atMs: Date.parse(`2020-01-${day}`) }));
  const range = { since: Date.parse("2020-01-01"), until: Date.parse("2020-01-02") };
  expect(await exported(bench, master.control, range)).toMatchObject([{ text: "01" }]);
});

test("the activity of version 0.2.0 moves into the log", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  const old = { id: "01-01", atMs: 7, ...doerOf("ann"), kind: "node", name: "n", text: "old" };
  bench.store.records.set("activity/01-01", JSON.stringify(old)).set("activity/damaged", "{");
  bench.beforeMigration = () => Promise.resolve();
  const next = await succeed(bench, master);
  expect(await exported(bench, next.control)).toMatchObject([{ atMs: 7, text: "old" }]);
  expect(storedIn(bench, "activity/")).toEqual([]);
});

test("what happens while the store is unavailable is stored when it is back", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  bench.store.away = "No cluster leader";
  bench.turn(master, "n3", "dead");
  await bench.clock.advanceSettled(20_000);
  expect(textsOf(master)[0]).toBe("node 'n3' is lost");
  bench.store.away = undefined;
  await bench.clock.advanceSettled(20_000);
  expect(textsOf(await succeed(bench, master))).toContain("node 'n3' is lost");
});

test("a damaged page is named in the export, and the longest entries fit into a write", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  const long = "\0".repeat(100_000);
  const notes = Array.from({ length: 100 }, () => note(master, long, { name: long, role: long }));
  await bench.settled(Promise.all(notes), 1000);
  for (const folder of ["audit/pages/", "audit/index/"])
    bench.store.records.set(storedIn(bench, folder)[0]!, "{");
  const next = await succeed(bench, master);
  expect(textsOf(next)[1]).toHaveLength(503);
  expect((await exported(bench, next.control, {}))[0]?.text).toMatch(/^page .* is damaged/);
});

test("a store that refuses records is named as the reason, and stops nothing else", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  bench.store.withoutRecords = "the token may not read the records";
  const next = await succeed(bench, master);
  expect(() => next.control.activity()).toThrow("the token may not read the records");
  expect(next.control.liveTasks()).toHaveLength(1);
  expect(next.control.storeProblems()).toMatchObject([{ cause: "audit-forbidden" }]);
  const kept: string[] = [];
  const keep = ({ outcome }: AuditReport) => Promise.resolve(void kept.push(outcome));
  await bench.settled(guardedMaster(next.control, wholeAccess(), keep).drain("n3", 1000));
  expect(kept).toEqual(["unknown", "done"]);
});
