import { formatComparison } from "./earlier";
import { toRow } from "./figure";

const row = (name: string, unit: string, ...samples: number[]) => toRow({ name, unit, samples });

it("compares figures of the same name and unit, and shows the others without a ratio", () => {
  const today = [row("place", "us", 30, 32, 40), row("start", "ms", 900), row("new", "ms", 1)];
  const earlier = [row("gone", "ms", 2), row("start", "s", 1), row("place", "us", 16)];
  const lines = formatComparison(today, earlier, "v1").trimEnd().split("\n");
  expect(lines.map((line) => line.trim().split(/ {2,}/))).toEqual([
    ["figure", "today", "v1", "ratio"],
    ["place", "32 us (30 to 40)", "16 us (16 to 16)", "2.00"],
    ["start", "900 ms (900 to 900)", "1 s (1 to 1)", "-"],
    ["new", "1 ms (1 to 1)", "-", "-"],
    ["gone", "-", "2 ms (2 to 2)", "-"],
  ]);
});
