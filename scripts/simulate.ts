/**
 * `npm run simulate -- [--hours N] [--from-seed S] [--cores C] [--each]` runs whole clusters with
 * random faults, seed by seed from S on, until N simulated hours have passed. Ctrl-C ends it after
 * the current seeds, and says how to continue. `--seed S` runs only that seed. Exits with 0 only if
 * no rule was broken; for a broken rule it shows the shortest sequence of faults. A seed's hash is
 * the same on every machine. With `--jobs`, each seed is a year of jobs, held against what their
 * definitions promise. With `--volumes`, the clusters have volumes, held against their rules.
 * With `--pool`, their services scale and yield. With `--images`, they keep own images.
 */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { withScratch } from "./bench/scratch";
import { handOut } from "./jobs/hand-out";
import { runScript } from "./script";
import { SeedRange } from "./seed-range";
import type { SeedOutcome } from "./simulated-seed";

const progressMs = 10_000;

interface Options {
  readonly hours: number;
  readonly first: number;
  readonly only: boolean;
  readonly cores: number;
  /** Prints a line for each seed. */
  readonly each: boolean;
  readonly subject: "jobs" | "volumes" | "pool" | "images" | undefined;
}

function parseOptions(): Options {
  const { values } = parseArgs({
    options: {
      hours: { type: "string", default: "1" },
      "from-seed": { type: "string" },
      seed: { type: "string" },
      cores: { type: "string", default: String(availableParallelism()) },
      each: { type: "boolean", default: false },
      volumes: { type: "boolean", default: false },
      pool: { type: "boolean", default: false },
      images: { type: "boolean", default: false },
      jobs: { type: "boolean", default: false },
    },
  });
  const { seed, each } = values;
  const subject = (["jobs", "volumes", "pool", "images"] as const).find((name) => values[name]);
  if (seed !== undefined && values["from-seed"] !== undefined)
    throw new Error("--seed is one seed alone, --from-seed the first of many: give one of them");
  const hours = Number(values.hours);
  if (!(hours > 0)) throw new Error(`--hours '${values.hours}' must be a number above 0`);
  const name = seed === undefined ? "--from-seed" : "--seed";
  const first = wholeNumber(name, seed ?? values["from-seed"] ?? "1", 0);
  const cores = wholeNumber("--cores", values.cores, 1);
  return {
    hours,
    first,
    only: seed !== undefined,
    cores,
    each: each || seed !== undefined,
    subject,
  };
}

function wholeNumber(option: string, text: string, least: number): number {
  const value = Number(text);
  if (text.trim() === "" || !Number.isSafeInteger(value) || value < least)
    throw new Error(`${option} '${text}' must be a whole number, ${least} or above`);
  return value;
}

async function main(): Promise<number> {
  const options = parseOptions();
  return withScratch(async (interrupted) => {
    const seeds = new SeedRange(options, () => performance.now());
    interrupted.addEventListener("abort", () => seeds.stop());
    const told = setInterval(() => console.log(seeds.progress()), progressMs);
    const tell = (outcome: SeedOutcome): void => {
      seeds.done(outcome);
      if (options.each) console.log(lineOf(outcome));
      if (outcome.transcript !== undefined) console.log(outcome.transcript);
    };
    try {
      await handOut(join(__dirname, `simulated-${options.subject ?? "seed"}.ts`), {
        processes: options.only ? 1 : options.cores,
        next: () => seeds.take(),
        done: tell,
      });
    } finally {
      clearInterval(told);
    }
    console.log(seeds.result());
    return seeds.broken.length === 0 ? 0 : 1;
  });
}

function lineOf({ seed, simulatedMs, hash, transcript }: SeedOutcome): string {
  const seconds = (simulatedMs / 1000).toFixed(1).padStart(6);
  return `${transcript === undefined ? "ok    " : "BROKEN"} seed ${seed} ${seconds} s ${hash}`;
}

runScript("simulate", main, 2);
