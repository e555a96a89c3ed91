import { TickTurns } from "./tick-turns";

/** Returns the names that tick in each turn. Each framework except `idle` is always due. */
function turnsOf(costMs: Record<string, number>, count: number, pauseMs = 0): string[] {
  let [nowMs, ticked] = [0, [] as string[]];
  const tick = (name: string): void => {
    ticked.push(name);
    nowMs += costMs[name] ?? 0;
  };
  const turns = new TickTurns(
    { nowMs: () => (nowMs += pauseMs) },
    {
      tickKernel: () => tick("kernel"),
      frameworks: () => ["services", "jobs", "idle"],
      isDue: (name) => name !== "idle",
      tick,
    },
  );
  return Array.from({ length: count }, () => {
    ticked = [];
    turns.turn();
    return ticked.join();
  });
}

test("cheap ticks share a turn", () => {
  expect(turnsOf({}, 2)).toEqual(["kernel,services,jobs", "kernel,services,jobs"]);
});

test("costly ticks take a turn each, and none is starved", () => {
  const turns = turnsOf({ kernel: 50, services: 50, jobs: 50 }, 6);
  expect(turns).toEqual(["kernel", "services", "jobs", "kernel", "services", "jobs"]);
});

test("each turn ticks something, however long the process pauses", () => {
  expect(turnsOf({}, 4, 100)).toEqual(["kernel", "services", "jobs", "kernel"]);
});
