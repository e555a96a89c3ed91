/** A master's term with 10,000 jobs: its core time from the time of 1000 until all are launched. */
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { jobsRole } from "../../agent/src/model/job";
import type { Figure } from "./figure";
import { Fleet } from "./fleet";
import { simulatedNodes } from "./jobs/simulated-nodes";
import { dueAtOnce, timetable } from "./jobs/timetable";
import { measureSizes } from "./measure-sizes";
import { coreMs } from "./mesh/core-time";
import { newTerm } from "./term-world";

/** For the master to read the jobs. */
const aheadMs = 5000;
const dayMs = 24 * 3_600_000;

async function measure(): Promise<Figure[]> {
  const nowMs = Date.now();
  const dueMs = Math.ceil((nowMs + aheadMs) / 1000) * 1000;
  const jobs = timetable({ dueMs, steadyMs: nowMs + dayMs, chainsMs: nowMs + dayMs }, nowMs);
  const items = Object.fromEntries(jobs.map((job) => [`${jobsRole}/${job.name}`, job]));
  const nodes = simulatedNodes();
  const term = newTerm(nodes, {}, systemClock, { items });
  const fleet = await Fleet.attached(term, nodes);
  await sleep(dueMs - Date.now() - 50);
  if (Date.now() >= dueMs) throw new Error("the jobs were due before the master knew them");
  const before = coreMs();
  while (fleet.launched < dueAtOnce) await sleep(5);
  const name = `the master's processor time for these ${dueAtOnce}`;
  return [{ name, unit: "ms", samples: [coreMs() - before] }];
}

void measureSizes([dueAtOnce], measure);
