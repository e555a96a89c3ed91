import { SeededRandom } from "../../../test/fakes/seeded-random";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { sampleJob } from "../../../test/samples/jobs";
import { emptyDesiredState } from "../../model/desired-state";
import type { FrameworkHost } from "../../ports/framework";
import { JobsFramework } from "./jobs";

const clock = new VirtualClock();

function newFramework(): JobsFramework {
  const host: Partial<FrameworkHost> = {
    clock,
    random: new SeededRandom(1),
    recovering: () => false,
    records: { read: () => new Promise(() => undefined), write: () => Promise.resolve() },
  };
  return new JobsFramework(host as FrameworkHost, () => undefined);
}

it("the jobs count when the store answers, and not in a new master's copy before that", () => {
  const framework = newFramework();
  let looks = 0;
  const items = {
    get "jobs/nightly"() {
      looks++;
      return {};
    },
  };
  const at = { nowMs: clock.nowMs(), wallMs: clock.wallMs() };
  expect(framework.desired({ ...emptyDesiredState, items }, false, at)).toEqual([]);
  expect(looks).toBe(0);
  framework.desired({ ...emptyDesiredState, items }, true, at);
  expect(looks).toBe(1);
});

it("a new master loads the jobs' time zones ahead, one in a step, and passes over an unknown one", () => {
  const zones = ["Asia/Tokyo", "Mars/Olympus", "Asia/Tokyo", "Europe/Oslo"];
  const jobs = zones.map((timeZone, index) => ({ ...sampleJob(`job-${index}`).spec, timeZone }));
  const items = Object.fromEntries(jobs.map((job) => [`jobs/${job.name}`, job]));
  const formats = jest.spyOn(Intl, "DateTimeFormat");
  const loaded: unknown[][] = [];
  const steps = newFramework().readAhead({ ...emptyDesiredState, items });
  for (let isDone = false; !isDone; formats.mockClear()) {
    isDone = steps.next().done === true;
    loaded.push(formats.mock.calls.map(([, options]) => options?.timeZone));
  }
  formats.mockRestore();
  expect(loaded.filter((step) => step.length > 0)).toEqual([
    ["Asia/Tokyo"],
    ["Mars/Olympus"],
    ["Europe/Oslo"],
  ]);
});
