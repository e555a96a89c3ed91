/** A program with a hasty watchdog. It carries out the orders on its input. */
import { createInterface } from "node:readline";
import { createLog } from "../../src/adapters/log/log";
import { systemClock } from "../../src/adapters/system/clock";
import { startWatchdog } from "../../src/adapters/system/watchdog";

const orders: Readonly<Record<string, () => unknown>> = {
  answer: () => process.stdout.write("here\n"),
  stop: () => process.kill(process.pid, "SIGSTOP"),
  block: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
  spin: () => {
    for (;;);
  },
};
const beatMs = 50;

startWatchdog(systemClock, createLog({ level: "warn", name: "n1" }), { beatMs, waitS: 0.5 });
// A beat comes first, so that the watchdog counts from none.
createInterface(process.stdin).on("line", (order) =>
  setTimeout(() => orders[order]?.(), 2 * beatMs),
);
