import { failovers } from "../../agent/test/simulation/failovers";
import { allSeeds, eachSeed } from "../../agent/test/simulation/seeds";
import type { Figure } from "./figure";

/** Repeats only that seed, in all settings. */
const replay = "npm run bench -- election --rounds 50";
/** Failovers in one simulated world: few enough to keep it short, many enough to use many seeds. */
const failoversPerSeed = 50;
/** hashicorp/raft with a raft_multiplier of 1, as HashiCorp advises for production: 1 to 3 s. */
const peer = { name: "Consul's servers, published", samples: [1000, 3000] };
const slowestPeer = { name: "Consul's servers, published, at most", samples: [3000] };
/** For all settings together; a run takes a minute or two of one core. */
const deadlineMs = 600_000;

const settings = [3, 5, 7].flatMap((voters) => [0, 0.05, 0.2].map((loss) => ({ voters, loss })));

/**
 * Measures the time from the kill of the acting master until another may act, in simulated time,
 * `rounds` times for each setting. The seeds are 1, 2, ..., so every run gives the same figures.
 * Throws if two masters ever act at once.
 */
export function runElectionBench(rounds: number): Promise<Figure[]> {
  const giveUpAtMs = performance.now() + deadlineMs;
  const figures = settings.flatMap(({ voters, loss }) => {
    const measure = (seed: number): number[] => {
      if (performance.now() > giveUpAtMs)
        throw new Error(`not done after ${deadlineMs / 60_000} minutes: ask for fewer --rounds`);
      return failovers(seed, { voters, loss }, Math.min(failoversPerSeed, rounds));
    };
    const all = allSeeds(Math.ceil(rounds / failoversPerSeed));
    const samples = eachSeed(all, measure, replay).flat().slice(0, rounds);
    const name = `${voters} voters, ${loss * 100} % loss`;
    // With loss there is no goal; the figure only shows its cost.
    const goals =
      loss === 0
        ? { p50: { goal: 1000, peer }, p99: { goal: 3000, peer: slowestPeer } }
        : undefined;
    return [
      { name: `${name}: p50`, unit: "ms", samples, ...goals?.p50 },
      { name: `${name}: p99`, unit: "ms", samples, quantile: 0.99, ...goals?.p99 },
    ];
  });
  return Promise.resolve(figures);
}
