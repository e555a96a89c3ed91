/** Holds a prediction against what the containers and disks of a simulated cluster then do. */
import { thingKey } from "../../src/contract/text/effect-words";
import type { Effect, Scenario } from "../../src/contract/what-if";
import { leastOf } from "../../src/model/scale";
import type { ServiceSpec } from "../../src/model/service";
import { workloadOf } from "../../src/model/task/task-labels";
import { jobName, type Program, whatIfOf } from "./what-if-cluster";

/** Longer than an election, the wait for agents, and the replacement of lost instances. */
const watchedMs = 75_000;
const lookMs = 500;
const untouched = { kind: "service", outcome: "stays-up", reason: "it is not listed" } as const;

export interface Tally {
  /** Predictions of an outage or of missing room. */
  alarms: number;
  needless: number;
  /** How often each outcome was predicted. */
  readonly outcomes: Map<string, number>;
}

function runningOf({ cluster: { world } }: Program, name: string): number {
  return [...world.machines.values()]
    .flatMap((machine) => (machine.up ? machine.running() : []))
    .filter(({ spec }) => workloadOf(spec.labels) === name).length;
}

/** A service works while enough of its containers run, and the service that it uses works. */
function works(program: Program, { name, env }: ServiceSpec): boolean {
  const used = program.specs.find((one) => env["PEER"]?.startsWith(`${one.name}.`));
  const isEnough = runningOf(program, name) >= (program.quorums.get(name) ?? 1);
  return isEnough && (!used || works(program, used));
}

/** Kills one node, and sometimes two. Throws where the prediction was too good. */
export async function predictKillCompare(program: Program, tally: Tally): Promise<void> {
  const { cluster, random, specs } = program;
  const { world } = cluster;
  const deaths = random.chance(0.15) ? 2 : 1;
  const nodes = [...new Set(Array.from({ length: deaths }, () => random.pick(world.names)))];
  const [scenario] = (await world.settled(whatIfOf(cluster).whatIf(nodes))).scenarios as [Scenario];
  const effects = new Map(scenario.effects.map((one) => [thingKey(one), one]));
  const effectOn = ({ name }: ServiceSpec) =>
    effects.get(`service ${name}`) ?? effects.get(`system ${name}`);
  checkLosses(program, scenario);
  for (const node of nodes) world.powerOff(node);
  const stopped = new Set<string>();
  for (let passedMs = 0; passedMs < watchedMs; passedMs += lookMs) {
    for (const spec of specs) if (!works(program, spec)) stopped.add(spec.name);
    await cluster.pass(lookMs);
  }
  const hasMaster = effects.get("cluster master")?.outcome !== "down";
  expect(world.master() !== undefined).toBe(hasMaster);
  const judged = specs.map((spec) => {
    const effect = effectOn(spec) ?? { ...untouched, name: spec.name };
    const truth = truthOf(program, spec, stopped.has(spec.name));
    if (isTooGood(effect, truth)) throw new Error(JSON.stringify({ effect, truth }));
    return { spec, effect, truth };
  });
  if (hasMaster) {
    await compareJob(program, effects.get(`job ${jobName}`), tally);
    const waiting = judged.filter(({ effect }) => awaitsForget(effect));
    if (waiting.length > 0 || judged.some(isLate)) await followRecovery(program, nodes, waiting);
  }
  for (const { spec, effect, truth } of judged) {
    const last = isLate({ spec, effect }) ? truthOf(program, spec, true) : truth;
    count(tally, effect.outcome, isNeedless(effect, last));
  }
}

interface Predicted {
  readonly spec: ServiceSpec;
  readonly effect: Effect;
}

/** Such a service looks for its place only after the forget. */
function isLate({ spec, effect }: Predicted): boolean {
  return effect.outcome === "does-not-fit" && Boolean(spec.volumes ?? spec.exclusive);
}

/** The real fate of a service. */
interface Truth {
  readonly outcome: "stays-up" | "pauses" | "down";
  readonly missing: number;
  readonly hasMaster: boolean;
}

function truthOf(program: Program, spec: ServiceSpec, hasStopped: boolean): Truth {
  const paused = hasStopped ? "pauses" : "stays-up";
  return {
    outcome: works(program, spec) ? paused : "down",
    missing: spec.everywhere ? 0 : Math.max(0, leastOf(spec) - runningOf(program, spec.name)),
    hasMaster: program.cluster.world.master() !== undefined,
  };
}

/** The members of a system may elect a leader, which these containers do not show. */
function concernsSystem({ kind, cause }: Effect): boolean {
  return kind === "system" || cause?.kind === "system";
}

function isTooGood(effect: Effect, truth: Truth): boolean {
  const isShorter = truth.missing > (effect.instances?.missing ?? 0);
  return {
    "stays-up": truth.outcome !== "stays-up" || isShorter,
    pauses: truth.outcome === "down" || isShorter,
    // Every dependency of these programs is known, so only a lost majority leaves a doubt.
    unknown: truth.hasMaster && !concernsSystem(effect),
    "does-not-fit": false,
    down: false,
  }[effect.outcome];
}

/** undefined: the prediction is no alarm that the truth could refute. */
function isNeedless(effect: Effect, truth: Truth): boolean | undefined {
  return {
    "stays-up": undefined,
    unknown: undefined,
    pauses: concernsSystem(effect) ? undefined : truth.outcome === "stays-up",
    "does-not-fit": truth.missing === 0,
    down: truth.outcome !== "down",
  }[effect.outcome];
}

function count(tally: Tally, outcome: string, wasNeedless: boolean | undefined): void {
  tally.outcomes.set(outcome, (tally.outcomes.get(outcome) ?? 0) + 1);
  tally.alarms += Number(wasNeedless !== undefined);
  tally.needless += Number(wasNeedless === true);
}

async function compareJob(program: Program, effect: Effect | undefined, tally: Tally) {
  const { world, jobs } = program.cluster;
  const { id } = await world.settled(jobs.startRun(jobName, { args: [], env: {} }));
  const starts =
    (await world.until(() => runningOf(program, jobName) > 0, 8000, 250)) !== undefined;
  await world.settled(jobs.stopRun(jobName, id));
  if (!effect && !starts) throw new Error("the job finds no node, but nothing was predicted");
  if (effect) count(tally, effect.outcome, starts);
}

function awaitsForget(effect: Effect | undefined): boolean {
  return effect?.outcome === "down" && /^(covey forget \w+( && )?)+$/.test(effect.recovery ?? "");
}

/** Advice is a promise. */
async function followRecovery(
  program: Program,
  nodes: readonly string[],
  waiting: readonly Predicted[],
): Promise<void> {
  const { world } = program.cluster;
  for (const node of nodes) await world.settled(world.masterControl().forget(node));
  await program.cluster.pass(30_000);
  const still = waiting.find(({ spec }) => !works(program, spec));
  if (still) throw new Error(`it is down after the forget: ${JSON.stringify(still.effect)}`);
}

/** The containers write numbered rows, so the disks that survive show what is lost. */
function checkLosses({ cluster, specs, quorums, written }: Program, scenario: Scenario): void {
  const { world, rules } = cluster;
  const living = world.names.filter((node) => !scenario.nodes.includes(node));
  const rowsOf = (id = ""): number =>
    Math.max(...living.map((node) => world.machine(node).volumes.data.get(id) ?? -1));
  for (const { name } of specs.filter((one) => one.volumes && !quorums.has(one.name))) {
    const { loss } = scenario.effects.find((one) => thingKey(one) === `volume ${name}`) ?? {};
    const { storage, standby } = cluster.member(name);
    const { rows = 0, source } = rules.confirmed.get(`${name}/0`) ?? {};
    // `VolumeRules` watches the rows on a shared storage.
    if (!loss && storage === undefined) expect(rowsOf(source)).toBeGreaterThanOrEqual(rows);
    if (loss?.kind !== "since-standby") continue;
    const sinceMs = world.clock.nowMs() - (loss.ageMs ?? 0);
    expect(rowsOf(standby?.copy?.id)).toBeGreaterThanOrEqual(rowsAt(written, name, sinceMs));
  }
}

function rowsAt(written: Program["written"], volume: string, thenMs: number): number {
  return written.findLast(({ atMs }) => atMs <= thenMs)?.rows.get(`${volume}/0`) ?? 0;
}
