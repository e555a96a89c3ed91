import type { JobInput } from "../../src/contract/index";
import { SeededRandom } from "../fakes/seeded-random";
import { clockChanges, type ClockChange } from "./jobs-calendar";
import { jobWith, planYear } from "./jobs-plan";
import { brokenPromises } from "./jobs-promises";
import { killMaster, troubles, type TroubleKind } from "./jobs-troubles";
import { JobsYear } from "./jobs-year";

const dayMs = 86_400_000;
/** The calendar of each simulated world begins here. */
const newYearMs = Date.UTC(2026, 0, 1);
export const troubleKinds = Object.keys(troubles) as readonly TroubleKind[];

export const kept = "all promises are kept";

export interface YearOutcome {
  readonly what: TroubleKind | "changes of the clocks";
  /** Sentences for people; none: every promise was kept. */
  readonly broken: readonly string[];
  /** How often something broke. */
  readonly troubles: number;
  /** Kills of a master between the storing of a run and the report of its start. */
  readonly between: number;
  readonly containers: number;
  readonly simulatedMs: number;
  /** Of all that was logged and done. */
  readonly hash: string;
  /** The last events. */
  readonly story: string;
}

/**
 * Jobs through the first days of a year, while things of one kind break again and again. The seed
 * says which: six in a row break everything.
 */
export function yearOf(seed: number, days = 365): Promise<YearOutcome> {
  const kind = troubleKinds[seed % troubleKinds.length] ?? "lost nodes";
  return told(seed, kind, async (year) => {
    for (const job of planYear(year.seed)) await year.put(job);
    await year.live(newYearMs + days * dayMs, () => troubles[kind](year));
  });
}

/** For people: what was broken, with the last events and the command that repeats it. */
export function verdict({ what, broken, story }: YearOutcome, replay = ""): string {
  if (broken.length === 0) return kept;
  return [`${what}:`, ...broken, "the last of it:", story, replay].join("\n");
}

/** The days of these years on which clocks change somewhere, each with all changes. */
export function changeDays(years: number, zones: readonly string[]): ClockChange[][] {
  const days = new Map<number, ClockChange[]>();
  for (const zone of zones)
    for (const change of clockChanges(zone, newYearMs, newYearMs + years * 365 * dayMs)) {
      const day = Math.floor(change.atMs / dayMs);
      days.set(day, [...(days.get(day) ?? []), change]);
    }
  return [...days].sort(([a], [b]) => a - b).map(([, changes]) => changes);
}

/**
 * Two jobs for each zone whose clocks change on one day, while masters die: one at a fixed time that
 * the clocks leave out or show twice, and one at intervals.
 */
export function dayOf(changes: readonly ClockChange[]): Promise<YearOutcome> {
  const times = changes.map(({ atMs }) => atMs);
  const day = Math.floor(Math.min(...times) / dayMs);
  return told(day, "changes of the clocks", async (year) => {
    year.skipTo(Math.min(...times) - dayMs / 2);
    for (const [index, change] of changes.entries())
      for (const job of jobsAround(change, `${index}`)) await year.put(job);
    await year.live(Math.max(...times) + dayMs / 2, () => killMaster(year));
  });
}

function jobsAround({ zone, lastMinute }: ClockChange, name: string): JobInput[] {
  const random = new SeededRandom(`${zone}/${lastMinute}`);
  const minute = (lastMinute + random.pick([-29, 31]) + 1440) % 1440;
  const hour = Math.floor(lastMinute / 60);
  const hours = [-1, 0, 1, 2].map((more) => (hour + more + 24) % 24).sort((a, b) => a - b);
  const schedules = {
    [`fixed-${name}`]: `${minute % 60} ${Math.floor(minute / 60)} * * *`,
    [`often-${name}`]: `*/30 ${hours.join()} * * *`,
  };
  return Object.entries(schedules).map(([job, schedule]) => ({
    ...jobWith(job, random),
    schedule,
    timeZone: zone,
    cpus: 0.01,
    memMiB: 4,
    parallel: 1,
    everywhere: false,
  }));
}

async function told(
  seed: number,
  what: YearOutcome["what"],
  story: (year: JobsYear) => Promise<void>,
): Promise<YearOutcome> {
  const year = new JobsYear(`${what}/${seed}`);
  const { containers, world } = year;
  let broken: readonly string[];
  try {
    await year.start();
    await story(year);
    broken = brokenPromises(await year.history());
  } catch (error) {
    broken = [String(error)];
  }
  return {
    what,
    broken,
    troubles: year.broken,
    between: year.between,
    containers: containers.all.length,
    simulatedMs: world.clock.nowMs(),
    hash: world.invariants.hash(),
    story: world.invariants.story(),
  };
}
