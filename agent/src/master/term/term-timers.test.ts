import { runningMaster } from "../../../test/benches/master-bench";
import { inOwnTurn, VirtualClock } from "../../../test/fakes/virtual-clock";
import { serviceSpec } from "../../../test/samples/specs";
import { TermTimers } from "./term-timers";

it("runs a timer unless it is cancelled, or its term has ended before or after it was set", () => {
  const clock = new VirtualClock();
  const timers = new TermTimers(clock);
  const ran: string[] = [];
  timers.after(10, () => ran.push("due"));
  timers.after(10, () => ran.push("cancelled")).cancel();
  timers.after(30, () => ran.push("pending"));
  clock.advance(20);
  timers.stop();
  timers.after(10, () => ran.push("late"));
  clock.advance(100);
  expect(ran).toEqual(["due"]);
});

it("no timer of a built-in framework outlives its term for long", async () => {
  const { bench, master } = await runningMaster(serviceSpec("web"));
  const { clock } = bench;
  await clock.advanceSettled(60_000);
  master.stop("another voter is master");
  await clock.advanceSettled(10_000);
  const quietFromMs = clock.nowMs();
  // The clock moves for a timer that fires, and stays for a cancelled one.
  let lastFiredMs = quietFromMs;
  await inOwnTurn(() => clock.runSettled(48 * 3_600_000, () => (lastFiredMs = clock.nowMs())));
  expect(lastFiredMs).toBe(quietFromMs);
});
