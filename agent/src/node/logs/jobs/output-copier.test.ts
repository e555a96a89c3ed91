import * as fc from "fast-check";
import { copiedTask, OutputBench } from "../../../../test/benches/output-bench";
import { someOf } from "../../../../test/share";
import { sleep } from "../../../ports/clock";
import { pieceBytes } from "./copy-loop";

const task = copiedTask("nightly.20260101T020000Z.0.1");
const lines = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, index) => `line ${from + index}`);
const text = (all: readonly string[]): string => all.map((line) => `${line}\n`).join("");

describe("the output of a task", () => {
  let bench: OutputBench;
  beforeEach(() => {
    bench = new OutputBench();
  });

  it("is on two other nodes within a second, and complete with its end", async () => {
    bench.write(task, "begins");
    bench.hear(task);
    await bench.pass(0);
    expect(await bench.nodes.n2.read(task.id)).toBe(
      "begins\n(the rest of the output was lost with node 'n1')\n",
    );
    bench.write(task, ...lines(0, 3));
    await bench.pass(1000);
    expect(await bench.nodes.n3.read(task.id)).toContain("line 2\n(the rest");
    bench.write(task, "ends");
    bench.end(task, 3);
    await bench.pass(0);
    for (const node of Object.values(bench.nodes))
      expect(await node.read(task.id)).toBe(text(["begins", ...lines(0, 3), "ends"]));
    const [file] = bench.nodes.n2.shelf.files.values();
    expect(file?.data.toString()).toMatch(/ end F 3\n$/);
  });

  it("costs nothing while the task is silent", async () => {
    bench.write(task, "begins");
    bench.hear(task);
    await bench.pass(2000);
    const calls = bench.nodes.n2.received.length;
    await bench.pass(3_600_000);
    expect(bench.nodes.n2.received).toHaveLength(calls);
    expect(bench.logOf(task).endReads).toBe(1);
  });

  it.each(["can be watched", "cannot be watched", "fills the disk", "floods the week"])(
    "is read once a second for both nodes, if its log %s",
    async (circumstance) => {
      const log = bench.logOf(task);
      log.canBeWatched = circumstance !== "cannot be watched";
      if (circumstance === "fills the disk") bench.shelves.week.fails = new Error("no space left");
      if (circumstance === "floods the week") Object.assign(log, { isFlood: true, readMs: 9000 });
      jest.spyOn(bench.nodes.n3, "keep").mockImplementationOnce(async (piece) => {
        await sleep(bench.clock, 300);
        return bench.nodes.n3.keep(piece);
      });
      bench.hear(task);
      await bench.pass(500);
      for (const line of lines(0, 30)) {
        bench.write(task, line);
        await bench.pass(1000);
        for (const node of Object.values(bench.nodes))
          expect(await node.read(task.id)).toContain(`${line}\n(the rest`);
      }
      expect(log.endReads).toBe(2 + 30);
    },
  );

  it("is completed when the engine learns of the end after the agent", async () => {
    bench.write(task, "begins");
    bench.logOf(task).state = "TASK_FINISHED";
    bench.hear(task);
    await bench.pass(1500);
    bench.write(task, "last words");
    bench.logOf(task).end("TASK_FINISHED");
    await bench.pass(500);
    expect(await bench.nodes.n2.read(task.id)).toBe("begins\nlast words\n");
    expect(bench.logOf(task).endReads).toBe(3);
  });

  it("has each line once after the clock was set back", async () => {
    bench.write(task);
    bench.hear(task);
    for (const [at, line] of lines(0, 20).entries()) {
      if (at === 10) bench.clock.setWallMs(bench.clock.wallMs() - 3_600_000);
      bench.write(task, line);
      if (at % 3 === 0) await bench.restart();
      await bench.pass(1000);
    }
    bench.end(task);
    await bench.pass(0);
    expect(await bench.nodes.n2.read(task.id)).toBe(text(lines(0, 20)));
  });

  it.each([
    ["a burst that the copy can hold", 0, 15_000, false],
    ["more than the copy holds", 0, 30_000, true],
    ["lines that the engine has dropped", 5, 10, true],
  ])("says only where it must that a returning node lacks %s", async (_, dropped, count, isGap) => {
    bench.write(task, "begins");
    bench.hear(task);
    await bench.pass(1000);
    bench.nodes.n2.state = "away";
    bench.write(task, ...lines(0, count));
    await bench.pass(1000);
    bench.logOf(task).lines.splice(0, dropped);
    bench.end(task);
    bench.nodes.n2.state = "there";
    await bench.pass(5000);
    const copy = (await bench.nodes.n2.read(task.id)) ?? "";
    expect(copy.match(/output is missing here/g) ?? []).toHaveLength(Number(isGap));
    expect(copy.endsWith(text(lines(isGap ? count - 5 : 0, count)))).toBe(true);
  });

  it("of other frameworks, and of jobs that keep none, is copied nowhere", async () => {
    const others = [
      { ...task, framework: "marathon" },
      { ...task, labels: {} },
      copiedTask(task.id, { "covey.output-kib": "0" }),
    ];
    for (const other of others) {
      bench.write(other, "begins");
      bench.hear(other);
    }
    await bench.pass(5000);
    expect(bench.nodes.n2.received).toEqual([]);
  });

  it("of a container that is gone is not asked for again", async () => {
    bench.hear(task);
    await bench.pass(60_000);
    expect(bench.nodes.n2.received).toHaveLength(1);
  });

  it("is complete after a restart of the agent that missed the end", async () => {
    bench.write(task, ...lines(0, 5));
    bench.hear(task);
    await bench.pass(5000);
    bench.nodes.n3.state = "away";
    bench.write(task, "last words");
    bench.end(task);
    await bench.pass(0);
    bench.nodes.n3.state = "there";
    await bench.restart();
    await bench.pass(0);
    expect(await bench.nodes.n3.read(task.id)).toBe(text([...lines(0, 5), "last words"]));
  });

  it("arrives once and in order, whatever happens to agents and answers", async () => {
    const step = fc.oneof(
      { weight: 4, arbitrary: fc.integer({ min: 1, max: 30 }) },
      fc.constantFrom("restart", "there", "away", "mute", "pause"),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), async (steps) => {
        const world = new OutputBench();
        let count = 0;
        world.write(task);
        world.hear(task);
        for (const one of steps) {
          if (typeof one === "number") world.write(task, ...lines(count, (count += one)));
          else if (one === "restart") await world.restart();
          else if (one === "pause") await world.pass(1500);
          else world.nodes.n2.state = one;
          await world.pass(100);
        }
        world.nodes.n2.state = "there";
        world.end(task);
        await world.pass(120_000);
        for (const node of Object.values(world.nodes))
          expect(await node.read(task.id)).toBe(text(lines(0, count)));
      }),
      { numRuns: someOf(300) },
    );
  });

  it("that comes too fast is skipped to its end, at a bounded rate", async () => {
    const long = (from: number, to: number) => lines(from, to).map((line) => line.padEnd(400, "."));
    bench.write(task, "begins");
    bench.hear(task);
    const seconds = 20;
    let count = 0;
    for (let second = 0; second < seconds; second++) {
      bench.write(task, ...long(count, (count += 2000)));
      await bench.pass(1000);
    }
    const bytes = bench.nodes.n2.received.reduce((sum, { data }) => sum + data.length, 0);
    expect(bytes).toBeLessThan(seconds * pieceBytes * 1.5);
    expect(bytes).toBeGreaterThan(seconds * pieceBytes * 0.8);
    bench.end(task);
    await bench.pass(30_000);
    const copy = (await bench.nodes.n2.read(task.id)) ?? "";
    expect(copy.endsWith(text(long(count - 2300, count)))).toBe(true);
    expect(copy).toContain("(output is missing here");
    // No line is there twice.
    const found = copy.split("\n").filter((line) => line.startsWith("line"));
    expect(new Set(found).size).toBe(found.length);
  });
});
