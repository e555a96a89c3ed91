import type { FoundLine } from "../../contract";
import { excerptOf, passagesOf } from "./passages";

function match(task: string, before: number[], at: number, after: number[]): FoundLine {
  const line = (time: number) =>
    ({ time: `${time}`, stream: "stdout", text: `${task}${time}` }) as const;
  return { ...line(at), task, node: "n1", before: before.map(line), after: after.map(line) };
}

function shown(...oldestFirst: FoundLine[]): string[] {
  return passagesOf(oldestFirst.reverse()).map((lines) =>
    lines.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join(" "),
  );
}

it("shows shared lines once, and lets no other task interrupt a passage", () => {
  expect(shown(match("a", [1], 2, [3]), match("b", [2], 3, []), match("a", [3], 4, [5]))).toEqual([
    "a1 [a2] a3 [a4] a5",
    "b2 [b3]",
  ]);
});

it("joins matches in a row, and parts those with unseen lines between them", () => {
  expect(shown(match("a", [], 1, []), match("a", [], 2, [3]), match("a", [7], 8, []))).toEqual([
    "[a1] [a2] a3",
    "a7 [a8]",
  ]);
});

it.each([0, 299, 301, 5000, 9750])("keeps the longest match at %d of a long line", (at) => {
  const found = "x".repeat(250);
  const excerpt = excerptOf((".".repeat(at) + found).padEnd(10_000, "."), at);
  expect(excerpt).toContain(found);
  expect(excerpt.length).toBeLessThanOrEqual(602);
});

it("leaves a line of usual length whole", () => {
  expect(excerptOf("x".repeat(600), 590)).toBe("x".repeat(600));
});
