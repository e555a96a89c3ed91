import { formatComparison, inTurns, type Turns } from "./comparison";
import { toRow } from "./figure";

const row = (name: string, unit: string, ...samples: number[]) => toRow({ name, unit, samples });
const cellsOf = (today: Turns, earlier: Turns) =>
  formatComparison(today, earlier, "v1")
    .split("\n")
    .map((line) => line.split(/ {2,}/));

it("compares figures of the same name and unit, and shows the others without a ratio", () => {
  const today = [
    row("provider CPU", "us", 30, 32, 40),
    row("start", "ms", 900),
    row("new", "ms", 1),
  ];
  const earlier = [
    row("gone", "ms", 2),
    row("start", "s", 1),
    row("new", "ms"),
    row("provider CPU, 1000 covey_service", "us", 16),
  ];
  expect(cellsOf([today], [earlier])).toEqual([
    ["figure", "today", "v1", "ratio"],
    ["provider CPU", "32 us (32 to 32)", "16 us (16 to 16)", "2 x (2 to 2)"],
    ["start", "900 ms (900 to 900)", "1 s (1 to 1)", "-"],
    ["new", "1 ms (1 to 1)", "-", "-"],
    ["gone", "-", "2 ms (2 to 2)", "-"],
  ]);
});

it("finds equal versions equal on a machine that becomes slower with each run", async () => {
  let slowness = 100;
  const run = () => Promise.resolve([row("place", "us", (slowness *= 1.1))]);
  const [today = [], earlier = []] = await inTurns([run, run], 4);
  expect(cellsOf(today, earlier)[1]?.[3]).toBe("1 x (0.91 to 1.1)");
});
