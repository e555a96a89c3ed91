import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { deadlineIn } from "./waiting";

test("a deadline's signal fires also after a garbage collection", async () => {
  setFlagsFromString("--expose-gc");
  const { signal } = deadlineIn(300, new AbortController().signal);
  const fired = once(signal, "abort");
  await setImmediate();
  runInNewContext("gc()");
  await fired;
  expect(signal.aborted).toBe(true);
});
