import * as fc from "fast-check";
import { RateLimiter } from "./rate-limiter";

test("calls beyond the rate wait for their turn, and more than may wait are refused", () => {
  const pace = new RateLimiter();
  const rate = { callsPerSecond: 10, queue: 2 };
  const turns = [0, 0, 0, 0, 150].map((nowMs) => pace.take(rate, nowMs));
  expect(turns).toEqual([
    { kind: "wait", waitMs: 0 },
    { kind: "wait", waitMs: 100 },
    { kind: "wait", waitMs: 200 },
    { kind: "refused", retryMs: 100 },
    { kind: "wait", waitMs: 150 },
  ]);
});

test("no call waits longer than ten seconds, whatever the queue", () => {
  const pace = new RateLimiter();
  const rate = { callsPerSecond: 0.1, queue: 100 };
  pace.take(rate, 0);
  expect(pace.take(rate, 0)).toEqual({ kind: "wait", waitMs: 10_000 });
  expect(pace.take(rate, 0)).toEqual({ kind: "refused", retryMs: 10_000 });
});

test("two calls are never closer together than the rate allows", async () => {
  const gaps = fc.array(fc.nat({ max: 500 }), { minLength: 2, maxLength: 50 });
  await fc.assert(
    fc.property(gaps, fc.integer({ min: 1, max: 100 }), (pauses, callsPerSecond) => {
      const pace = new RateLimiter();
      let nowMs = 0;
      const begun: number[] = [];
      for (const pause of pauses) {
        nowMs += pause;
        const turn = pace.take({ callsPerSecond, queue: 5 }, nowMs);
        if (turn.kind === "wait") begun.push(nowMs + turn.waitMs);
      }
      for (const [index, atMs] of begun.entries())
        expect(atMs - (begun[index - 1] ?? -Infinity)).toBeGreaterThan(
          1000 / callsPerSecond - 1e-6,
        );
    }),
  );
});
