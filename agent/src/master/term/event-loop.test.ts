import { EventLoop } from "./event-loop";
import { Rest } from "./rest";

function bench() {
  const [time, timers, offer] = [{ nowMs: 0 }, [] as (() => void)[], jest.fn(() => [])];
  const after = (_: number, run: () => void) => (timers.push(run), { cancel: jest.fn() });
  const rest = new Rest({ after });
  const world = { perform: jest.fn(), quiet: jest.fn(), failed: jest.fn(), offer, rest };
  const loop = new EventLoop({ ...world, mayAct: () => true, nowMs: () => time.nowMs });
  const work = (takesMs: number): void => {
    time.nowMs += 10;
    loop.run(() => ((time.nowMs += takesMs), []));
  };
  return { rest, offer, work, runTimers: () => timers.splice(0).forEach((run) => run()) };
}

test("after long work, ticks and offers wait until the timers have run", () => {
  const { rest, offer, work, runTimers } = bench();
  const tick = jest.fn();
  work(60);
  work(1);
  rest.after(tick);
  expect([offer.mock.calls.length, tick.mock.calls.length]).toEqual([0, 0]);
  runTimers();
  work(1);
  expect([offer.mock.calls.length, tick.mock.calls.length]).toEqual([1, 1]);
});

test("a slice of work delays nothing", () => {
  const { rest, work } = bench();
  const tick = jest.fn();
  work(20);
  rest.after(tick);
  expect(tick).toHaveBeenCalledTimes(1);
});
