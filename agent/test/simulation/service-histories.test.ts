/** The bench checks the scheduler's invariants after each input. `service-stories.test.ts` has its decisions. */
import { someOf } from "../share";
import { faultInHistory } from "./service-history";

jest.setTimeout(600_000);

const seeds = Array.from({ length: someOf(50) }, (_, index) => index + 1);

test.each(seeds)("the services' scheduler keeps its invariants in history %d", async (seed) => {
  expect(await faultInHistory(seed)).toBeUndefined();
});
