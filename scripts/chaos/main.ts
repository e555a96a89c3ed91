/**
 * `npm run chaos -- [--minutes N] [--seed S] [--round R] [--hosts 5] [--folder DIR] [--json]
 * [--verbose] [--encryption] [--isolation MODE]`: applies random faults to a cluster in a lab under
 * load and checks its invariants. Exits with 0 only if none was broken. See docs/internals/lab.md
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { isolations, type Isolation } from "../../agent/src/model/node/cluster-network";
import { withScratch } from "../bench/scratch";
import { missingForLab } from "../lab/lab-programs";
import { coveyDir } from "../paths";
import { runScript } from "../script";
import { ChaosCluster } from "./chaos-cluster";
import { formatReport, reportOf } from "./report";
import { ChaosRun, Violation } from "./run";
import { Story } from "./story";

const webInstances = 6;
const boundMs = 150_000;
const linesOfStory = 60;
const linesOfLog = 400;

interface Options {
  readonly minutes: number;
  readonly seed: number;
  readonly round: number;
  readonly hosts: number;
  readonly folder: string | undefined;
  readonly encryption: boolean;
  readonly isolation: Isolation | undefined;
  readonly json: boolean;
  readonly verbose: boolean;
}

function parseOptions(): Options {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    options: {
      minutes: text,
      seed: text,
      round: text,
      hosts: text,
      folder: text,
      encryption: { type: "boolean", default: false },
      isolation: text,
      json: { type: "boolean", default: false },
      verbose: { type: "boolean", default: false },
    },
  });
  const minutes = Number(values.minutes ?? "5");
  if (!(minutes > 0)) throw new Error(`--minutes '${values.minutes ?? ""}' must be above 0`);
  const whole = (name: "seed" | "round" | "hosts", preset: number, least: number): number => {
    const number = Number(values[name] ?? preset);
    if (Number.isSafeInteger(number) && number >= least) return number;
    throw new Error(`--${name} '${values[name] ?? ""}' must be a whole number, at least ${least}`);
  };
  return {
    minutes,
    seed: whole("seed", Math.floor(Math.random() * 1_000_000), 0),
    round: whole("round", 1, 1),
    hosts: whole("hosts", 5, 4),
    folder: values.folder === undefined ? undefined : resolve(values.folder),
    encryption: values.encryption || values.isolation !== undefined,
    isolation: isolationOf(values.isolation),
    json: values.json,
    verbose: values.verbose,
  };
}

function isolationOf(given: string | undefined): Isolation | undefined {
  const found = isolations.find((one) => one === given);
  if (found === given) return found;
  throw new Error(`--isolation '${given ?? ""}' must be one of ${isolations.join(", ")}`);
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function chaos(options: Options, signal: AbortSignal): Promise<number> {
  const { seed, round, hosts, minutes } = options;
  const folder = options.folder ?? join(process.env["TMPDIR"] ?? "/tmp", "chaos");
  const story = new Story(say, options.verbose);
  const cluster = new ChaosCluster(
    folder,
    options.encryption ? "encryption" : "none",
    options.isolation,
  );
  cluster.lab.refuseWhereThere();
  try {
    story.tell(`seed ${seed}: ${hosts} hosts, ${minutes} min of faults`);
    await cluster.up(hosts, webInstances, signal);
    const settings = { seed, minutes, firstRound: round, webInstances, boundMs, signal };
    const figures = await new ChaosRun(cluster, story, settings).run();
    say(formatReport(figures));
    say(`machine load (1 min): ${(loadavg()[0] ?? 0).toFixed(2)}`);
    const { convergedMs, ranMs } = figures;
    if (options.json) say(JSON.stringify({ seed, ranMs, convergedMs, kinds: reportOf(figures) }));
    return 0;
  } catch (error) {
    if (signal.aborted || !(error instanceof Violation)) throw error;
    await tell(error, cluster, { story, options });
    return 1;
  } finally {
    await cluster.down();
  }
}

async function tell(
  error: Violation,
  cluster: ChaosCluster,
  { story, options }: { readonly story: Story; readonly options: Options },
): Promise<void> {
  const { seed, hosts, minutes } = options;
  mkdirSync(coveyDir, { recursive: true });
  const file = join(coveyDir, `chaos-${seed}.log`);
  const logs = await cluster.logs(linesOfLog);
  writeFileSync(file, `${story.last(Infinity).join("\n")}\n\n${error.message}\n\n${logs}`);
  say(["", ...story.last(linesOfStory), "", `violated: ${error.message}`].join("\n"));
  say(`the whole story, with the agents' logs: ${file}`);
  const encrypted = options.encryption ? " --encryption" : "";
  const flag = options.isolation ? ` --isolation ${options.isolation}` : encrypted;
  say(`again: npm run chaos -- --minutes ${minutes} --seed ${seed} --hosts ${hosts}${flag}`);
}

async function main(): Promise<number> {
  const options = parseOptions();
  const missing = missingForLab();
  if (missing !== undefined) throw new Error(`a lab cannot be made here: ${missing}`);
  return withScratch((signal) => chaos(options, signal));
}

runScript("chaos", main);
