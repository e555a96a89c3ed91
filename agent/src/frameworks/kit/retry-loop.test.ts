import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { ControlError } from "../../ports/control";
import { withoutRepeatedErrors } from "../../ports/log";
import { type RetriedWork, RetryLoop } from "./retry-loop";

let clock: VirtualClock;
let lines: string[];

beforeEach(() => {
  clock = new VirtualClock();
  lines = [];
});

function loopOf(work: Pick<RetriedWork, "attempt" | "isLeft">): RetryLoop {
  const error = (_: string, fields = {}): void => void lines.push(JSON.stringify(fields));
  const log = withoutRepeatedErrors({ ...silentLog, error }, clock);
  const host = { log, after: (ms: number, act: () => void) => clock.after(ms, act) };
  return new RetryLoop(host, { name: "testing", pauseMs: 1000, ...work });
}

it("repeats an attempt until it succeeds, and keeps quiet about expected failures", async () => {
  const attempt = jest
    .fn<Promise<void>, []>()
    .mockRejectedValueOnce(new ControlError("store-unavailable", "no leader"))
    .mockRejectedValueOnce(new Error("the node does not answer"))
    .mockResolvedValue();
  loopOf({ attempt }).now();
  await clock.advanceSettled(60_000);
  expect(attempt).toHaveBeenCalledTimes(3);
  expect(lines).toEqual([]);
});

it("makes one attempt in each pause while work is left, however often it is asked", async () => {
  let left = 3;
  const attempt = (): Promise<void> => {
    left--;
    return Promise.resolve();
  };
  const loop = loopOf({ attempt, isLeft: () => left > 0 });
  loop.soon();
  loop.soon();
  await clock.advanceSettled(1500);
  expect(left).toBe(2);
  await clock.advanceSettled(60_000);
  expect(left).toBe(0);
});

it("logs a lasting programming error once in ten minutes", async () => {
  const error = new TypeError("spec.links is not iterable");
  loopOf({ attempt: () => Promise.reject(error) }).now();
  await clock.advanceSettled(590_000);
  expect(lines).toEqual([expect.stringMatching(/testing.*is not iterable.*retry-loop\.test/)]);
  await clock.advanceSettled(20_000);
  expect(lines).toHaveLength(2);
});

it("logs at most 20 different errors in ten minutes", async () => {
  let count = 0;
  loopOf({ attempt: () => Promise.reject(new TypeError(`f${count++} is not a function`)) }).now();
  await clock.advanceSettled(100_000);
  expect(lines).toHaveLength(20);
});

it.each([
  ["JSON", (): unknown => JSON.parse("hunter2")],
  ["a conversion", (): unknown => BigInt("x\n    at hunter2")],
  ["a property of a string", (): unknown => "a" in ("hunter2" as unknown as object)],
])("logs where %s failed, but not the value that the message quotes", async (_, fail) => {
  loopOf({ attempt: () => Promise.resolve(void fail()) }).now();
  await clock.advanceSettled(10);
  expect(lines).toEqual([expect.stringMatching(/Error.*retry-loop\.test/)]);
  expect(lines.join()).not.toContain("hunter2");
});
