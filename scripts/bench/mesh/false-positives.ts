import { join } from "node:path";
import { handOut } from "../../jobs/hand-out";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";
import { grid, type Tally } from "./anomalies";
import type { LifeguardJob, LifeguardOutcome } from "./lifeguard-run";
import { coveyVariant, lifeguardVariant, swimVariant, variants, type Variant } from "./variants";

const counted = {
  falseDeaths: "false deaths",
  atHealthy: "false deaths at healthy members",
  messages: "messages",
  bytes: "bytes",
} as const;

/** Lifeguard's interval experiment in simulated time, on all cores. */
export function runFalsePositivesBench(rounds: number): Promise<Figure[]> {
  const queue: LifeguardJob[] = [];
  for (let round = 1; round <= rounds; round++)
    for (const { name } of variants) queue.push(...grid.map((cell) => ({ name, round, cell })));
  const total = queue.length;
  return withScratch(async (interrupted) => {
    const outcomes: LifeguardOutcome[] = [];
    await handOut(join(__dirname, "lifeguard-run.ts"), {
      next: () => (interrupted.aborted ? undefined : queue.shift()),
      done: (outcome: LifeguardOutcome) => {
        if (outcomes.push(outcome) % 35 === 0) console.error(`${outcomes.length} of ${total} runs`);
      },
    });
    interrupted.throwIfAborted();
    return figuresOf(outcomes);
  });
}

function figuresOf(outcomes: readonly LifeguardOutcome[]): Figure[] {
  const sum = ({ name }: Variant, key: keyof Tally): number =>
    outcomes.reduce((all, one) => all + (one.name === name ? one[key] : 0), 0);
  const share = (variant: Variant, key: keyof Tally, goal?: number): Figure => ({
    name: `${variant.name}: ${counted[key]}, of SWIM's`,
    unit: "%",
    samples: [(100 * sum(variant, key)) / sum(swimVariant, key)],
    ...(goal !== undefined && { goal }),
    ...(variant.published && { peer: { name: "paper", samples: [variant.published[key]] } }),
  });
  return [
    ...variants.flatMap((variant) =>
      (["falseDeaths", "atHealthy"] as const).map((key) => ({
        name: `${variant.name}: ${counted[key]}`,
        unit: "",
        samples: [sum(variant, key)],
      })),
    ),
    share(lifeguardVariant, "falseDeaths", 1.5),
    share(lifeguardVariant, "atHealthy", 1.9),
    share(lifeguardVariant, "messages"),
    share(lifeguardVariant, "bytes", 98),
    share(coveyVariant, "falseDeaths", 1.5),
    share(coveyVariant, "messages"),
  ];
}
