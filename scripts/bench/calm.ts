import { cpus } from "node:os";
import { waitFor } from "../wait";

/** A share of all processors. The load average would show a bench for minutes after its end. */
const busyMost = 0.15;
const patience = { deadlineMs: 120_000, everyMs: 2000 };

interface Times {
  readonly idleMs: number;
  readonly allMs: number;
}

/** Waits until the work of the bench before, such as Docker's cleanup, has passed. Never rejects. */
export async function awaitCalm(): Promise<void> {
  let last: Times | undefined;
  await waitFor("idle processors", patience, () => {
    const before = last;
    last = processorTimes();
    return !!before && last.idleMs - before.idleMs >= (1 - busyMost) * (last.allMs - before.allMs);
  }).catch(() => {
    console.error("bench: other programs keep the processors busy, so the figures prove little");
  });
}

function processorTimes(): Times {
  const all = cpus().map(({ times }) => times);
  const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0);
  return {
    idleMs: sum(all.map(({ idle }) => idle)),
    allMs: sum(all.flatMap((times) => Object.values(times))),
  };
}
