import { isFull } from "../share";
import { SeedFailure, seeds } from "./seeds";
import { randomProgram } from "./what-if-cluster";
import { predictKillCompare, type Tally } from "./what-if-outcomes";

/** A cluster takes a tenth of a second, so `npm test` runs half of its usual share. */
const all = seeds(isFull ? 1000 : 500);
/** A hundred clusters have too few alarms for an exact rate. */
const needlessMost = isFull ? 0.05 : 0.1;

it("predicts no outage or loss too small, and few that do not come", async () => {
  const tally: Tally = { alarms: 0, needless: 0, outcomes: new Map() };
  for (const seed of all)
    await randomProgram(seed)
      .then((program) => predictKillCompare(program, tally))
      .catch((error: unknown) => {
        throw new SeedFailure(seed, error);
      });
  // The replay of one seed has no rate.
  if (all.length === 1) return;
  expect(tally.outcomes.size).toBe(5);
  expect(tally.needless).toBeLessThan(tally.alarms * needlessMost);
}, 3_600_000);
