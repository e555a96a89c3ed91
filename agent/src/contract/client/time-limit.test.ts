import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { timeLimit } from "./time-limit";

it.each([
  ["alone", undefined],
  ["beside another signal", new AbortController().signal],
])("a time limit %s fires also after a garbage collection", async (_how, other) => {
  setFlagsFromString("--expose-gc");
  const signal = timeLimit(300, other);
  const fired = once(signal, "abort");
  await setImmediate();
  runInNewContext("gc()");
  await fired;
  expect(signal.reason).toMatchObject({ name: "TimeoutError" });
});

it("the other signal ends it earlier, with its reason", () => {
  const other = new AbortController();
  const signal = timeLimit(60_000, other.signal);
  other.abort("left");
  expect(signal.reason).toBe("left");
});
