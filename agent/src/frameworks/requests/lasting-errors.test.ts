import * as fc from "fast-check";
import { recent } from "../../model/requests";
import { lastingErrors } from "./lasting-errors";

type Stretch = readonly [slots: number, requests: number, errors: number];

/** The stretches come oldest first, with the numbers of each of their slots. */
function judged(stretches: readonly Stretch[], alert = { percent: 2, minErrors: 10 }) {
  const slots = stretches
    .flatMap(([length, requests, errors]) => Array.from({ length }, () => ({ requests, errors })))
    .reverse()
    .slice(0, recent.slots);
  const [requests, errors] = [slots.map((one) => one.requests), slots.map((one) => one.errors)];
  return lastingErrors({ requests, errors }, alert);
}

test("a share just above the limit is found after six slots, however busy the good time was", () => {
  const good: Stretch = [20, 1e6, 0];
  expect(judged([good, [5, 100, 2]])).toBeUndefined();
  expect(judged([good, [6, 100, 2]])).toEqual({ requests: 600, errors: 12, withinMs: 90_000 });
});

test("a quiet site that fails all its requests is found, but not by its first nine", () => {
  expect(judged([[9, 1, 1]])).toBeUndefined();
  expect(judged([[10, 1, 1]])).toMatchObject({ errors: 10 });
});

test("the program's limits apply", () => {
  const slots: Stretch[] = [[20, 1000, 10]];
  expect(judged(slots)).toBeUndefined();
  expect(judged(slots, { percent: 1, minErrors: 200 })).toBeDefined();
  expect(judged(slots, { percent: 1, minErrors: 201 })).toBeUndefined();
});

test("a minute of good requests ends it, but a minute without requests does not", () => {
  const bad: Stretch = [10, 100, 50];
  expect(judged([bad, [3, 100, 0]])).toBeDefined();
  expect(judged([bad, [4, 100, 0]])).toBeUndefined();
  expect(judged([bad, [8, 0, 0]])).toBeDefined();
});

test("no burst of up to a minute is found, whatever its size and the errors around it", async () => {
  const property = fc.property(
    fc.nat(5),
    fc.nat(1e6),
    fc.nat(20),
    fc.nat(19),
    (slots, size, since, usual) => {
      const around = (length: number): Stretch => [length, 1000, usual];
      expect(judged([around(20), [slots, size, size], around(since)])).toBeUndefined();
    },
  );
  await fc.assert(property, { seed: 1 });
});
