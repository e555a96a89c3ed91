import type { JobInput } from "../../src/contract/index";
import type { Fate } from "./jobs-containers";
import { brokenPromises } from "./jobs-promises";
import { JobsYear } from "./jobs-year";

// These runs take many seconds, more on a busy machine.
jest.setTimeout(120_000);

const daily = { name: "a", image: "a:1", cpus: 0.1, memMiB: 10, schedule: "0,10 3 * * *" };
const follower = { name: "b", image: "b:1", cpus: 0.1, memMiB: 10 };
const well: Fate = { lastsMs: 1000, exitCode: 0 };
const badly: Fate = { lastsMs: 1000, exitCode: 1 };
const long: Fate = { lastsMs: 20_000, exitCode: 0 };

/** Four runs. The cluster gets the first definitions and is held against the others. */
async function brokenOf(
  jobs: readonly (readonly [JobInput, JobInput])[],
  fate: Fate,
  more?: (year: JobsYear) => Promise<void>,
): Promise<string> {
  const year = new JobsYear("quiet", () => fate);
  await year.start();
  for (const [given, promised] of jobs) await year.put(given, promised);
  await year.live(year.wallMs + 2 * 86_400_000, () => false);
  await more?.(year);
  return brokenPromises(await year.history()).join("\n");
}

describe("who watches jobs", () => {
  it("finds nothing where all promises are kept", async () => {
    const after = { ...follower, after: ["a"] };
    const jobs = [
      [daily, daily],
      [after, after],
    ] as const;
    expect(await brokenOf(jobs, well)).toBe("");
  });

  it.each<readonly [string, Partial<JobInput>, Partial<JobInput>, Fate]>([
    ["lost the run of 2026-01-01T03:10:00.000Z", { schedule: "0 3 * * *" }, {}, well],
    ["which is no time of its schedule", {}, { schedule: "0 3 * * *" }, well],
    ["although all was well: run 20260101T030000Z had not", {}, { overlap: "queue" }, long],
    ["was the last of 1 retries", { retries: 2, retryDelayMs: 0 }, { retries: 1 }, badly],
    ["while a.20260101T030000Z.0.1 still ran", { overlap: "allow" }, { overlap: "queue" }, long],
    ["run 20260101T030000Z lacks 2 of its containers", {}, { parallel: 3 }, well],
    ["a.20260101T030000Z.0.1 failed and was not tried again", {}, { retries: 1 }, badly],
  ])("notices that a job %s", async (what, given, promised, fate) => {
    expect(
      await brokenOf(
        [
          [
            { ...daily, ...given },
            { ...daily, ...promised },
          ],
        ],
        fate,
      ),
    ).toContain(what);
  });

  it("notices a container that repeats a run that has succeeded", async () => {
    const again = async ({ world, containers }: JobsYear): Promise<void> => {
      const { engine } = world.machine("n4");
      const [spec] = containers.specs.values();
      if (!spec) throw new Error("nothing ran");
      await world.settled(engine.create({ ...spec, id: "again" }).then((id) => engine.start(id)));
    };
    expect(await brokenOf([[daily, daily]], well, again)).toMatch(
      /again started at .* although a\.20260101T030000Z\.0\.1 had succeeded/,
    );
  });

  it.each<readonly [string, Partial<JobInput>, Partial<JobInput>]>([
    ["nothing followed the round", {}, { after: ["a"] }],
    ["follows no new success of a and c", { after: ["a"] }, { after: ["a", "c"] }],
  ])("notices a follower of which it says: %s", async (what, given, promised) => {
    const jobs = [
      [daily, daily],
      [
        { ...follower, ...given },
        { ...follower, ...promised },
      ],
    ] as const;
    expect(await brokenOf(jobs, well)).toContain(what);
  });

  it("notices a follower that does not wait for a parent of its round", async () => {
    const middle = { ...follower, name: "m", after: ["a"] };
    const jobs = [
      [daily, daily],
      [middle, middle],
      [
        { ...follower, after: ["a"] },
        { ...follower, after: ["a", "m"] },
      ],
    ] as const;
    expect(await brokenOf(jobs, well)).toContain("started before m had succeeded in its round");
  });

  describe("and a follower that starts while its parent still runs on one node", () => {
    it.each([
      { isGivenUp: true, isCalm: false, isExcused: true },
      { isGivenUp: true, isCalm: true, isExcused: false },
      { isGivenUp: false, isCalm: false, isExcused: false },
    ])("excuses it only for a node given up in a fault: %j", async (given) => {
      const year = new JobsYear("quiet", () => well);
      await year.start();
      await year.put({ ...daily, everywhere: true, mayRepeat: true });
      await year.put({ ...follower, after: ["a"] });
      await year.live(year.wallMs + 86_400_000, () => false);
      const history = await year.history();
      const [parent] = history.jobs;
      const late = parent?.containers.at(-1);
      const attempt = parent?.runs
        .flatMap((run) => run.attempts)
        .find(({ task }) => task === late?.task);
      if (!late || !attempt) throw new Error("nothing ran");
      late.untilMs += 5000;
      if (given.isGivenUp) Object.assign(attempt, { state: "TASK_UNREACHABLE" });
      const broken = brokenPromises({ ...history, calm: given.isCalm ? history.calm : [] });
      expect(broken).toEqual(
        given.isExcused ? [] : [expect.stringContaining("before a had succeeded")],
      );
    });
  });
});
