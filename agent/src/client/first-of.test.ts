import * as fc from "fast-check";
import { errorsOf, firstOf, type Attempt } from "./first-of";

const ms = fc.integer({ min: 1, max: 50 });
const plans = fc.array(fc.record({ takesMs: ms, aloneMs: ms, works: fc.boolean() }), {
  maxLength: 6,
});

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

test("the first result wins, each later one is discarded, and only losers are aborted", async () =>
  await fc.assert(
    fc.property(plans, async (all) => {
      const made: { at: number; signal: AbortSignal }[] = [];
      const discarded: number[] = [];
      const attempts = all.map(
        ({ takesMs, aloneMs, works }, at): Attempt<number> =>
          async ({ signal, nextIn }) => {
            nextIn(aloneMs);
            await new Promise((resolve) => setTimeout(resolve, takesMs));
            if (!works) throw new Error(String(at));
            made.push({ at, signal });
            return at;
          },
      );
      const outcome = firstOf(attempts, new AbortController().signal, (late) =>
        discarded.push(late),
      ).catch(errorsOf);
      await jest.runAllTimersAsync();
      expect(made.length > 0).toBe(all.some(({ works }) => works));
      expect(await outcome).toEqual(made[0]?.at ?? all.map((_, at) => new Error(String(at))));
      expect(discarded).toEqual(made.slice(1).map(({ at }) => at));
      expect(made.map(({ signal }) => signal.aborted)).toEqual(made.map((_, rank) => rank > 0));
    }),
    { seed: 1, numRuns: 50 },
  ));
