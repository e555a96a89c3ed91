import { once } from "node:events";
import { Readable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { PacedQueue } from "./paced-queue";

test("a burst of several streams takes many turns, and each stream keeps its order", async () => {
  let [nowMs, turnMs, longestMs, turns] = [0, 0, 0, 0];
  const watch = (): void => {
    turnMs = nowMs;
    turns++;
    watching = setImmediate(watch);
  };
  let watching = setImmediate(watch);
  const queue = new PacedQueue({ nowMs: () => nowMs });
  const sent = Array.from({ length: 500 }, (_, index) => index);
  const receive = async (): Promise<number[]> => {
    const [source, got] = [Readable.from(sent), [] as number[]];
    source.on("data", (one: number) =>
      queue.run(() => {
        got.push(one);
        longestMs = Math.max(longestMs, ++nowMs - turnMs);
      }, source),
    );
    await once(source, "end");
    return new Promise((resolve) => queue.run(() => resolve([...got]), source));
  };
  const all = await Promise.all([receive(), receive(), receive()]);
  clearImmediate(watching);
  expect(all).toEqual([sent, sent, sent]);
  expect(longestMs).toBeLessThan(50);
  // Each turn uses its whole slice, because a busy master has few turns.
  expect(turns).toBeLessThan(120);
});

test("work whose promises are costly takes a turn each, in the order of arrival", async () => {
  const answered: number[] = [];
  const queue = new PacedQueue({ nowMs: () => 50 * answered.length });
  const reads = [0, 1, 2, 3, 4];
  queue.run(() => answered.push(0));
  for (const read of reads.slice(1)) queue.run(() => queueMicrotask(() => answered.push(read)));
  // The immediates that follow an arrival belong to its turn.
  await nextTurn();
  for (const read of reads) {
    expect(answered).toEqual(reads.slice(0, read + 1));
    await nextTurn();
  }
});

test("cheap work does not wait", () => {
  const [queue, work] = [new PacedQueue({ nowMs: () => 0 }), jest.fn()];
  for (let count = 0; count < 100; count++) queue.run(work);
  expect(work).toHaveBeenCalledTimes(100);
});

test("a source that must wait is paused until it may go on", async () => {
  const [queue, work] = [new PacedQueue({ nowMs: () => 0 }), jest.fn()];
  const source = { pause: jest.fn(), resume: jest.fn(), mustWait: jest.fn(() => true) };
  queue.run(work, source);
  await nextTurn();
  expect([source.pause.mock.calls.length, work.mock.calls.length]).toEqual([1, 0]);
  source.mustWait.mockReturnValue(false);
  await nextTurn();
  expect([source.resume.mock.calls.length, work.mock.calls.length]).toEqual([1, 1]);
});

test("the rest of a work gets a turn of its own, before the end of its source", async () => {
  const done: string[] = [];
  const queue = new PacedQueue({ nowMs: () => 50 * done.length });
  const source = { pause: jest.fn(), resume: jest.fn() };
  queue.run(() => done.push("other"));
  queue.run(() => {
    done.push("parse");
    queue.run(() => done.push("handle"), source);
  }, source);
  queue.run(() => done.push("end"), source);
  while (!done.includes("parse")) await nextTurn();
  expect([done, source.resume.mock.calls]).toEqual([["other", "parse"], []]);
  while (done.length < 4) await nextTurn();
  expect(done).toEqual(["other", "parse", "handle", "end"]);
});
