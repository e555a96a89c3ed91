import { gunzipSync } from "node:zlib";
import { HistoryBench } from "../../../../test/benches/history-bench";

let bench: HistoryBench;
beforeEach(() => {
  bench = new HistoryBench();
});

const numbers = (length: number) => Array.from({ length }, (_none, at) => String(at));
const ended = async () => (await bench.instances.ended("web")).instances;
const copiesOnN2 = () => bench.n2.calls.filter((call) => call === "keepOutput").length;

async function crash(task: string, ...lines: string[]): Promise<void> {
  bench.n1.run(task).write(...lines);
  await bench.n1.end(task);
}

describe("the output of ended instances", () => {
  it("keeps the first cause of each crash loop, and the last failures", async () => {
    for (const at of numbers(100)) await crash(`web.v1.a${at}`, `failure ${at}`);
    bench.n1.run("web.v1.steady").write("another cause");
    await bench.minutes(11);
    await bench.n1.end("web.v1.steady");
    for (const at of numbers(100)) await crash(`web.v1.b${at}`, "again");
    bench.n1.kill();
    expect(await bench.read("web.v1.a0")).toEqual(["failure 0"]);
    expect(await bench.read("web.v1.steady")).toEqual(["another cause"]);
    expect(await bench.read("web.v1.b99")).toEqual(["again"]);
    expect(await ended()).toHaveLength(3 + 1 + 10);
  });

  it("takes room from the largest service on a small disk", async () => {
    for (const { shelves } of bench.all) shelves.instances.free = 20_000_000;
    await crash("db.v1.a", "small");
    for (const at of numbers(30)) await crash(`web.v1.a${at}`, "x".repeat(200_000));
    expect(await bench.read("db.v1.a")).toEqual(["small"]);
    expect((await ended()).map(({ task }) => task.slice(7))).toEqual([
      "a29",
      "a28",
      "a2",
      "a1",
      "a0",
    ]);
  });

  it("says that it is cut only to a reader who reaches the cut", async () => {
    await crash("web.v1.whole", ...numbers(2000));
    await crash("web.v1.long", ...numbers(2001));
    await crash("web.v1.wide", ...numbers(20).map(() => "x".repeat(16_384)));
    expect(await bench.read("web.v1.whole")).toEqual(numbers(2000));
    for (const task of ["web.v1.long", "web.v1.wide"])
      expect((await bench.read(task))?.[0]).toMatch(/earlier output is missing/);
    expect(await bench.read("web.v1.long", { tail: 1 })).toEqual(["2000"]);
    expect(await bench.read("web.v1.long", { tail: 0 })).toEqual([]);
    expect(await bench.read("web.v1.long", { sinceMs: bench.clock.wallMs() })).toEqual([]);
  });

  it("has the lines that the week has given up", async () => {
    const container = bench.n1.run("web.v1.a");
    container.write("starts");
    await bench.minutes(1);
    expect(bench.n1.shelves.week.files.size).toBe(1);
    bench.n1.shelves.week.free = 0;
    await bench.minutes(10);
    expect([...bench.n1.shelves.week.files.keys()]).toEqual([expect.stringMatching(/_disk$/)]);
    container.write("fails");
    await bench.n1.end("web.v1.a");
    expect(await bench.read("web.v1.a")).toEqual(["starts", "fails"]);
  });

  it("is not kept for another framework, whose readers have other rights", async () => {
    bench.n1.run("web.v1.a", { framework: "web", labels: { "covey.service": "web" } }).write("x");
    await bench.minutes(2);
    await bench.n1.end("web.v1.a");
    expect(await bench.read("web.v1.a")).toBeUndefined();
  });

  it("reaches the neighbour from a node whose disk is full", async () => {
    for (const shelf of Object.values(bench.n1.shelves)) shelf.fails = new Error("no space left");
    await crash("web.v1.a", "cannot write");
    expect(await bench.read("web.v1.a")).toEqual(["cannot write"]);
  });
});

describe("the output of running instances", () => {
  it("is sent once while it is quiet, and outlives the node", async () => {
    bench.n1.run("web.v1.a").write("ready");
    await bench.minutes(60);
    expect([copiesOnN2(), await ended()]).toEqual([1, []]);
    bench.n1.kill();
    expect(await bench.read("web.v1.a")).toEqual(["ready", expect.stringMatching(/is missing/)]);
    expect(await ended()).toMatchObject([{ outcome: "lost", node: "n1" }]);
  });

  it.each(["is alone", "floods", "runs beside a flood", "has a full disk"])(
    "is on the neighbour 10 s after a line, if the instance %s",
    async (circumstance) => {
      const { n1, n2, clock } = bench;
      const { log } = n1.run("web.v1.a");
      const flood = circumstance === "floods" ? log : n1.run("loud.v1.a").log;
      await bench.minutes(1);
      if (circumstance.includes("flood")) Object.assign(flood, { isFlood: true, readMs: 100_000 });
      if (circumstance.includes("disk")) n1.shelves.week.fails = new Error("no space left");
      for (const text of ["first", "second", "third"]) {
        log.write(text);
        if (flood !== log) flood.write("more");
        await clock.advanceSettled(10_000);
        const copy = await n2.logs?.instances.answers.readOutput({ task: "web.v1.a" }, "n3");
        expect(atob(copy?.copy?.data ?? "")).toContain(text);
        await clock.advanceSettled(4000);
      }
    },
  );

  it("shares one watch with the week, which still gets each line", async () => {
    const { log } = bench.n1.run("web.v1.a");
    for (const text of numbers(30)) {
      log.write(text);
      await bench.minutes(0.25);
      expect(log.watches.size).toBe(1);
    }
    await bench.minutes(1);
    const files = [...bench.n1.shelves.week.files.values()];
    expect(files.map(({ data }) => gunzipSync(data).toString().match(/\d+$/gm))).toEqual([
      numbers(30),
    ]);
  });

  it("is renewed every 5 minutes if its log cannot be watched", async () => {
    Object.assign(bench.n1.run("web.v1.a").log, { canBeWatched: false }).write("ready");
    await bench.minutes(31);
    expect(copiesOnN2()).toBe(1 + 6);
  });

  it("costs 100 chatty instances one copy in two seconds, and each gets its turn", async () => {
    const all = numbers(100).map((at) => bench.n1.run(`web.v1.a${at}`));
    await bench.minutes(1);
    for (let round = 0; round < 40; round++) {
      for (const one of all) one.write("line");
      await bench.minutes(0.1);
    }
    expect(copiesOnN2()).toBeLessThanOrEqual(120);
    expect(bench.n2.shelves.instances.files.size).toBe(100);
  });

  it("leaves no copy on a former neighbour, where it would later look lost", async () => {
    bench.n1.run("web.v1.a").write("ready");
    bench.n2.kill();
    await bench.minutes(2);
    expect(bench.n3.shelves.instances.files.size).toBe(1);
    bench.n2.start();
    await bench.minutes(2);
    expect(bench.all.map(({ shelves }) => shelves.instances.files.size)).toEqual([0, 1, 0]);
  });
});
