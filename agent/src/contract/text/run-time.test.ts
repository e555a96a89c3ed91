import type { AttemptView } from "../job";
import { runTimeMs } from "./run-time";

type Span = readonly [startedMs?: number, endedMs?: number];

it.each<[string, Span[], number | undefined]>([
  [
    "leaves out the wait before a retry",
    [
      [0, 14],
      [1800, 1814],
    ],
    28,
  ],
  [
    "counts parts that run side by side once",
    [
      [5, 20],
      [0, 10],
      [6, 8],
    ],
    20,
  ],
  ["counts a running attempt until now", [[0, 14], [1990]], 24],
  ["is unknown before a container starts", [[]], undefined],
])("the time of a run %s", (_name, spans, ms) => {
  const attempts = spans.map(([startedMs, endedMs]) => ({ startedMs, endedMs }) as AttemptView);
  expect(runTimeMs({ attempts, endedMs: undefined }, 2000)).toBe(ms);
});

it("stands still when the run has ended, even if nobody saw the end of its attempt", () => {
  expect(runTimeMs({ attempts: [{ startedMs: 0 } as AttemptView], endedMs: 30 }, 2000)).toBe(30);
});
