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

test.each([
  ["long ticks", 60, 1],
  ["long messages", 1, 60],
  ["long ticks and long messages", 60, 60],
])("a steady stream of %s starves neither, and no turn has two of them", (_what, tickMs, ms) => {
  const { rest, work, runTimers } = bench();
  const done = { ticks: 0, messages: 0 };
  let longOnes = 0;
  const run = (kind: keyof typeof done, takesMs: number): void => {
    done[kind]++;
    if (takesMs > 1) longOnes++;
    work(takesMs);
  };
  for (let turn = 0; turn < 60; turn++) {
    longOnes = 0;
    runTimers();
    rest.after(() => run("ticks", tickMs));
    if (!rest.isOn) run("messages", ms);
    expect(longOnes).toBeLessThan(2);
  }
  expect(Math.min(done.ticks, done.messages)).toBeGreaterThan(25);
});
