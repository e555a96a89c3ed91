import { Lineage } from "./lineage";

function lineageOf(jobs: Readonly<Record<string, readonly string[]>>): Lineage {
  const lineage = new Lineage();
  for (const [job, after] of Object.entries(jobs)) lineage.set(job, after);
  return lineage;
}

it("a job whose parents have different roots is the root of its followers", () => {
  const lineage = lineageOf({ c: ["a"], d: ["a", "c"], e: ["d", "b"], f: ["e"], g: ["e", "f"] });
  expect(
    "abcdefg"
      .split("")
      .map((job) => lineage.rootOf(job))
      .join(""),
  ).toBe("abaaeee");
  lineage.set("b", ["c"]);
  expect(lineage.rootOf("g")).toBe("a");
  expect([lineage.reaches("c", "b"), lineage.reaches("d", "b")]).toEqual([true, false]);
});

it("finds the root of a long chain, and ends in a cycle", () => {
  const chain = Array.from({ length: 50_000 }, (_, n) => [`j${n + 1}`, [`j${n}`]] as const);
  expect(lineageOf(Object.fromEntries(chain)).rootOf("j50000")).toBe("j0");
  expect(["a", "b"]).toContain(lineageOf({ a: ["b"], b: ["a"] }).rootOf("a"));
});
