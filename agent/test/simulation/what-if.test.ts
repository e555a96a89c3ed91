import { SeedFailure, seeds } from "./seeds";
import { randomProgram } from "./what-if-cluster";
import { predictKillCompare, type Tally } from "./what-if-outcomes";

it("predicts no outage or loss too small, and few that do not come", async () => {
  const tally: Tally = { alarms: 0, needless: 0, outcomes: new Map() };
  for (const seed of seeds(1000))
    await randomProgram(seed)
      .then((program) => predictKillCompare(program, tally))
      .catch((error: unknown) => {
        throw new SeedFailure(seed, error);
      });
  expect(tally.outcomes.size).toBe(5);
  expect(tally.needless).toBeLessThanOrEqual(tally.alarms * 0.05);
}, 3_600_000);
