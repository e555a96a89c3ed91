/**
 * A master with its HTTPS API and simulated agents, and a Mesos scheduler in its own process that
 * fills it through `POST /api/v1/scheduler`.
 */
import { builtInFrameworks } from "../../agent/src/frameworks/built-in";
import { fork } from "node:child_process";
import { once } from "node:events";
import { createApi } from "../../agent/src/api/http/api";
import { compatRoutes } from "../../agent/src/compat/routes/compat-routes";
import type { MediaType } from "../../agent/src/compat/mesos/codec";
import { createSchedulerApi } from "../../agent/src/compat/mesos/scheduler/scheduler-api";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { noResources } from "../../agent/src/model/sharing/resources";
import { TestAuthority } from "../../agent/test/fakes/certificates";
import { FakeControl } from "../../agent/test/fakes/control";
import { silentLog } from "../../agent/test/fakes/silent-log";
import { nodeInfo } from "../../agent/test/samples/specs";
import { waitFor } from "../wait";
import { CoreClock } from "./core-clock";
import type { Figure } from "./figure";
import { Fleet } from "./fleet";
import { measureSizes } from "./measure-sizes";
import { coreMs } from "./mesh/core-time";
import type { SchedulerWork } from "./scheduler-client";
import { SchedulerClient } from "./scheduler-client";
import { newTerm } from "./term-world";

const count = 5000;
const tasks = 100_000;
const mediaTypes: readonly MediaType[] = ["application/json", "application/x-protobuf"];
/**
 * Microseconds of the master's core time from the scheduler's connection until an agent has the
 * launch: 10,000 placements a second.
 */
const goal = 100;
const token = "the-token-of-this-bench";
const host = "127.0.0.1";
/**
 * The number of tasks that report. Each report needs a call, which takes much longer than one
 * launch among many.
 */
const reports = 10_000;
/** How often the state is checked. */
const lookMs = 5;

async function measure(type: MediaType): Promise<Figure[]> {
  const ports = [{ begin: 31_000, end: 32_000 }];
  const resources = { ...noResources, cpus: 48, memMiB: 256_000, diskMiB: 2_000_000, ports };
  const nodes = Array.from({ length: count }, (_, n) => nodeInfo(`node${n}`, { resources }));
  const clock = new CoreClock();
  const term = newTerm(nodes, {}, clock);
  const fleet = await Fleet.attached(term, nodes);
  const tls = await (await TestAuthority.make()).issue("n1", host);
  const control = Object.assign(new FakeControl("n1"), {
    subscribe: (...asked: Parameters<typeof term.schedulers.subscribe>) =>
      term.schedulers.subscribe(...asked),
  });
  const api = createApi({
    clock: systemClock,
    frameworks: builtInFrameworks,
    control: () => ({ agent: control, master: control }),
    token,
    tls,
    log: silentLog,
    extension: compatRoutes({
      mesos: {
        "/api/v1/scheduler": () =>
          Promise.resolve(createSchedulerApi({ clock: systemClock, log: silentLog })),
      },
    }),
  });
  await api.listen(host, 0);
  const tasksPerOffer = Math.ceil(tasks / count);
  const work: SchedulerWork = { port: api.port(), ca: tls.ca, token, type, tasks, tasksPerOffer };
  const scheduler = fork(__filename, ["scheduler"]);
  const ended = once(scheduler, "exit");
  const failed = ended.then(() => {
    throw new Error("the scheduler has ended before its work was done");
  });
  failed.catch(() => undefined);
  await Promise.race([once(scheduler, "message"), failed]);
  const patience = { deadlineMs: Infinity, everyMs: lookMs, afterPause: () => clock.pass() };
  const decided = timer();
  scheduler.send(work);
  await Promise.race([waitFor("all launches", patience, () => fleet.launched === tasks), failed]);
  const one = decided(tasks);
  const acknowledged = timer();
  fleet.work(reports);
  await Promise.race([
    waitFor("all acknowledgements", patience, () => fleet.acknowledged === reports),
    failed,
  ]);
  const other = acknowledged(reports);
  scheduler.disconnect();
  await ended;
  await api.close();
  const name = `${tasks} tasks by ${type}, ${count} nodes`;
  return [
    { name: `${name}: a placement`, unit: "us", samples: [one.coreUs], goal },
    { name: `${name}: decided in a second of the wall`, unit: "", samples: [1e6 / one.wallUs] },
    { name: `${name}: its status, acknowledged by a call`, unit: "us", samples: [other.coreUs] },
  ];
}

function timer(): (tasks: number) => { readonly coreUs: number; readonly wallUs: number } {
  const begun = { coreMs: coreMs(), wallMs: performance.now() };
  return (tasks) => ({
    coreUs: ((coreMs() - begun.coreMs) * 1000) / tasks,
    wallUs: ((performance.now() - begun.wallMs) * 1000) / tasks,
  });
}

/** The scheduler's process; it ends with its parent, or when the parent disconnects. */
function schedule(): void {
  process.once("message", (work: SchedulerWork) => {
    const client = new SchedulerClient(work);
    process.once("disconnect", () => {
      process.exit(0);
    });
    void client.subscribe();
  });
  process.send?.("ready");
}

if (process.argv[2] === "scheduler") schedule();
else void measureSizes(mediaTypes, measure);
