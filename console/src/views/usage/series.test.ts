import type { UsagePoint, UsageView } from "../../contract";
import { requestSeries, resourceSeries } from "./series";

const stepMs = 300_000;

/** Each step is its requests and its errors. */
function viewOf(...steps: (readonly [number, number] | undefined)[]): UsageView {
  const requests = steps.flatMap((step, at) =>
    step ? { atMs: at * stepMs, requests: step[0], errors: step[1], p50Ms: 8, p95Ms: 40 } : [],
  );
  const points = steps.map((_step, at) => ({ atMs: at * stepMs }) as UsagePoint);
  return { fromMs: 0, toMs: steps.length * stepMs, stepMs, points, requests, silent: [] };
}

it("has no chart of what was never measured", () => {
  const view = viewOf(undefined);
  expect(requestSeries(view, stepMs)).toEqual([]);
  expect(requestSeries({ ...view, requests: undefined }, stepMs)).toEqual([]);
  expect(resourceSeries({ ...view, points: [] })).toEqual([]);
});

it("gives an idle step a rate of zero, but no share of errors and no response time", () => {
  const series = requestSeries(viewOf([3000, 30], undefined, [600, 0]), 3 * stepMs);
  expect(series.map(({ solid }) => solid.values)).toEqual([
    [10, 0, 2],
    [1, undefined, 0],
    [40, undefined, 40],
  ]);
});

it.each([
  ["a third over", [1000, 0], 100_000, 10],
  ["a few seconds old", [7, 0], 3000, undefined],
  ["still without a count", undefined, 100_000, undefined],
  ["over before the answer came", [3000, 0], stepMs + 4000, 10],
] as const)(
  "shows no fall of a steady rate if the last step is %s",
  (_name, last, passedMs, rate) => {
    const [rates] = requestSeries(viewOf([3000, 0], last), stepMs + passedMs);
    expect(rates?.solid.values).toEqual([10, rate]);
  },
);

it.each([
  [1, "1 in all, highest 12/h"],
  [20, "20 in all, highest 4/min"],
  [15_000_000, "15 million in all, highest 50,000/s"],
])("chooses the unit for %d requests in a step", (requests, summary) => {
  expect(requestSeries(viewOf([requests, 0]), stepMs)[0]?.summary).toBe(summary);
});

it("weighs the share of errors by requests, and ends its scale at 100 %", () => {
  expect(requestSeries(viewOf([1, 1], [999, 0]), 2 * stepMs)[1]).toMatchObject({
    summary: "0.1 % of all, highest 100 %",
    top: 100,
  });
});

it("claims no rate of zero for a step in which the nodes measured nothing", () => {
  const view = { ...viewOf(undefined, [300, 0]), points: [] };
  expect(requestSeries(view, 2 * stepMs)[0]?.solid.values).toEqual([undefined, 1]);
});
