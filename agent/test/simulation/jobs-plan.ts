import type { JobInput } from "../../src/contract/index";
import type { TaskSpec } from "../../src/model/task/task";
import { SeededRandom } from "../fakes/seeded-random";
import type { Fate } from "./jobs-containers";

/** Their clocks change at different moments, by an hour or half of it, some at midnight. */
const zones = [
  "Europe/Berlin",
  "America/New_York",
  "America/Santiago",
  "Australia/Lord_Howe",
  "Pacific/Auckland",
  "Asia/Beirut",
  "America/Havana",
  "Atlantic/Azores",
  "America/Nuuk",
] as const;

/** Each comes about once a week, most of them in the night from Saturday to Sunday. */
export function weekly(random: SeededRandom): string {
  const hour = random.integer(0, 3);
  const minute = random.pick([0, 15, 30]);
  return random.pick([
    `${minute} ${hour} * * 0`,
    `0,10 ${hour} * * 0`,
    `*/20 ${hour} * * 0`,
    `${minute} ${hour} 1,8,15,22 * *`,
    `R/2026-01-0${hour + 1}T0${hour}:${minute === 0 ? "00" : minute}:00Z/PT168H`,
  ]);
}

const timeoutMs = 8000;

/** Jobs for a year: six with schedules, and five that follow them. */
export function planYear(seed: string): JobInput[] {
  const random = new SeededRandom(`${seed}/jobs`);
  const timed = ["a", "b", "c", "d", "e", "f"].map((name) => {
    const schedule = weekly(random);
    return {
      ...jobWith(name, random),
      schedule,
      // Followers need to know who has succeeded, so the others have no limit that may come first.
      ...(name > "c" && random.chance(0.5) && { timeoutMs }),
      ...(!schedule.startsWith("R") && { timeZone: random.pick(zones) }),
    };
  });
  const following = {
    after_a: ["a"],
    after_b_c: ["b", "c"],
    last: ["after-b-c", "a"],
    report: ["a", "after-a"],
    end: ["last"],
  };
  const followers = Object.entries(following).map(([name, after]) => ({
    ...jobWith(name.replaceAll("_", "-"), random),
    after,
  }));
  return [...timed, ...followers];
}

/** A job with some of all the things that a definition can say. */
export function jobWith(name: string, random: SeededRandom): JobInput {
  const some = <T extends object>(probability: number, fields: () => T): Partial<T> =>
    random.chance(probability) ? fields() : {};
  return {
    name,
    image: `${name}:1`,
    cpus: 0.1,
    memMiB: 10,
    killGraceMs: 1000,
    overlap: random.pick(["skip", "queue", "replace", "allow"] as const),
    missed: random.pick(["latest", "all", "none"] as const),
    keep: { runs: 1000 },
    ...some(0.5, () => ({ retries: random.integer(1, 3), retryDelayMs: random.pick([0, 2000]) })),
    ...some(0.3, () => ({ mayRepeat: true })),
    ...(random.chance(0.2) ? { everywhere: true } : some(0.3, () => ({ parallel: 3 }))),
  };
}

/** Most containers end soon and well, some fail, and some take long. The same task always does the same. */
export function fateOf({ id }: TaskSpec): Fate {
  const random = new SeededRandom(id);
  const kind = random.next();
  const lastsMs =
    kind < 0.6
      ? random.between(0, 2000)
      : kind < 0.9
        ? random.between(2000, 15_000)
        : random.between(15_000, 60_000);
  return { lastsMs, exitCode: random.chance(0.2) ? 1 : 0 };
}
