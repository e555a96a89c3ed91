import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { benchIn } from "./earlier";
import { toRow } from "./figure";

const figures = [toRow({ name: "start", unit: "ms", samples: [3] })];

afterEach(() => jest.restoreAllMocks());

/** Runs the bench of a checkout that prints `output` and ends with an error. */
function figuresAfter(output: string) {
  const checkout = mkdtempSync(join(tmpdir(), "covey-checkout-"));
  const scripts = { bench: "cat output; false" };
  writeFileSync(join(checkout, "package.json"), JSON.stringify({ scripts }));
  writeFileSync(join(checkout, "output"), output);
  return benchIn(checkout, "nodes", 1).finally(() => rmSync(checkout, { recursive: true }));
}

it("takes the figures of an earlier commit that misses a goal", async () => {
  expect(await figuresAfter(`missed: start\n${JSON.stringify({ figures })}\n`)).toEqual(figures);
});

it.each([
  ["lacks the bench", "demo   the demo's own times\n"],
  ["fails half-way", ""],
])("goes on without the figures of an earlier commit that %s", async (_how, output) => {
  const report = jest.spyOn(console, "error").mockImplementation(() => undefined);
  expect(await figuresAfter(output)).toEqual([]);
  expect(report).toHaveBeenCalledWith(expect.stringMatching(/'nodes' in .* gave no figures/u));
});
