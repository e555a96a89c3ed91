import type { RunResult } from "../../contract";
import { connectedSteps, roundOf, type Step } from "./flow";

/** Begins at `atMs`, and takes 5 ms. */
function run(atMs: number, more: Partial<RunResult> = {}): RunResult {
  const times = { nominalMs: atMs, startedMs: atMs, endedMs: atMs + 5 };
  return { id: `${atMs}`, cause: "after", state: "succeeded", ...times, ...more };
}

const scheduled = { cause: "schedule" } as const;
const steps: Step[] = [
  { name: "ingest", after: [], runs: [run(100, scheduled), run(200, scheduled)] },
  { name: "clean", after: ["ingest"], runs: [run(106), run(206), run(300, { cause: "request" })] },
  { name: "enrich", after: ["ingest"], runs: [run(107), run(207, { state: "failed" })] },
  { name: "report", after: ["clean", "enrich"], runs: [run(113)] },
  { name: "alone", after: [], runs: [] },
];

function idsAround(job: string, id: string): Record<string, string> {
  const anchor = steps.find(({ name }) => name === job)!.runs.find((one) => one.id === id)!;
  return Object.fromEntries([...roundOf(steps, job, anchor)].map(([name, one]) => [name, one.id]));
}

it("finds the steps before, after and beside a job", () => {
  const names = connectedSteps("clean", steps).map(({ name }) => name);
  expect(names).toEqual(["ingest", "clean", "enrich", "report"]);
});

it("finds the same round from each of its runs", () => {
  const round = { ingest: "100", clean: "106", enrich: "107", report: "113" };
  for (const [job, id] of Object.entries(round)) expect(idsAround(job, id)).toEqual(round);
});

it("shows no run after a step that failed", () => {
  expect(idsAround("enrich", "207")).toEqual({ ingest: "200", clean: "206", enrich: "207" });
});

it("gives a run that somebody asked for no earlier steps", () => {
  expect(idsAround("clean", "300")).toEqual({ clean: "300" });
});

it("goes by the round that a run names, whatever has succeeded since", () => {
  const round = { job: "ingest", run: "100" };
  const late = run(900, { round, nominalMs: 100 });
  const all = [
    { name: "ingest", after: [], runs: [run(100, scheduled), run(200, scheduled)] },
    { name: "clean", after: ["ingest"], runs: [run(800, { round, nominalMs: 100 })] },
    { name: "report", after: ["clean"], runs: [late] },
  ];
  expect([...roundOf(all, "report", late).values()].map(({ id }) => id)).toEqual([
    "900",
    "800",
    "100",
  ]);
});
