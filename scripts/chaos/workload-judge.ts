/** The rules for jobs, volumes, links and scaling. Each function returns a sentence for each fault. */
import { formatTime, type RunView, type VolumeView } from "../../agent/src/contract/index";
import { liveTasks } from "./judge";
import type { Picture } from "./picture";
import type { Line, Testimony } from "./witness";

export const tickEveryMs = 10_000;
export const elastic = { min: 2, max: 5, each: 10 } as const;
/** So many calls in a row rarely miss a dead instance that a link still leads to. */
const callsInARow = 40;

/** The workloads of a healed cluster. */
export interface WorkloadPicture {
  /** Calendar time. The jobs' times after `sinceMs` are judged. */
  readonly sinceMs: number;
  readonly healedMs: number;
  /** The runs of the scheduled job, and of the job that follows it. */
  readonly ticks: readonly RunView[];
  readonly tocks: readonly RunView[];
  readonly volume: VolumeView;
  /** The text of the file on the volume. */
  readonly journal: string;
  /** How many of the testimony's lines were confirmed at the healing, and before the file was read. */
  readonly linesAtHealing: number;
  readonly linesAtReading: number;
  readonly load: number;
}

/** Rules that hold at all times. `wishes`: the numbers of instances that `elastic` has wanted. */
export function breaches({ starts, lines }: Testimony, wishes: Iterable<number>): string[] {
  const twice = repeated([...starts.values()], ({ job, timeMs }) => `${job} ${timeMs}`).map(
    ([one, other]) =>
      `${one.job} ran twice for ${formatTime(one.timeMs)}: as ${one.task} and as ${other.task}`,
  );
  const rewritten = repeated(lines, ({ number }) => String(number)).map(
    ([one, other]) =>
      `line ${one.number} was confirmed by ${one.writer} and by ${other.writer}: the volume had two writers, or lost the line`,
  );
  const beyond = [...wishes]
    .filter((wish) => wish < elastic.min || wish > elastic.max)
    .map((wish) => `elastic wanted ${wish} instances, not ${elastic.min} to ${elastic.max}`);
  return [...twice, ...rewritten, ...beyond];
}

/** Pairs each item with the first one that has its key. */
function repeated<T>(all: readonly T[], keyOf: (one: T) => string): (readonly [T, T])[] {
  const firsts = new Map<string, T>();
  return all.flatMap((one) => {
    const first = firsts.get(keyOf(one));
    if (first !== undefined) return [[first, one] as const];
    firsts.set(keyOf(one), one);
    return [];
  });
}

/** Rules that hold after healing. The testimony has only the calls since then. */
export function workloadComplaints(
  picture: Picture,
  work: WorkloadPicture,
  heard: Testimony,
): readonly string[] {
  return [
    ...ofJobs(work, heard),
    ...ofVolume(work, heard.lines),
    ...ofLinks(picture, heard),
    ...ofScale(picture, work.load),
  ];
}

/** A round that was due after the healing has succeeded, and each time up to it is accounted for. */
function ofJobs(work: WorkloadPicture, heard: Testimony): readonly string[] {
  const { sinceMs, healedMs, tocks } = work;
  const anew = tocks.filter((run) => run.state === "succeeded" && run.nominalMs >= healedMs);
  const lastMs = Math.min(...anew.map(({ nominalMs }) => nominalMs));
  if (anew.length === 0) {
    const newest = (runs: readonly RunView[]): string => describeRuns(runs.slice(0, 3));
    return [
      `no round of jobs has succeeded since the healing: tick has ${newest(work.ticks)}; tock has ${newest(tocks)}`,
    ];
  }
  const wrong: string[] = [];
  const firstMs = (Math.floor(sinceMs / tickEveryMs) + 1) * tickEveryMs;
  for (let timeMs = firstMs; timeMs <= lastMs; timeMs += tickEveryMs)
    wrong.push(...ofTime(work, heard, timeMs));
  return wrong;
}

/** `tick` has one record for the time, and `tock` has one if that is a success. */
function ofTime(work: WorkloadPicture, { starts }: Testimony, timeMs: number): readonly string[] {
  const covers = ({ nominalMs, untilMs = nominalMs }: RunView): boolean =>
    nominalMs <= timeMs && timeMs <= untilMs;
  const ticks = work.ticks.filter(covers);
  const follows = ticks.some(({ state }) => state === "succeeded");
  const jobs = [
    { job: "tick", runs: ticks, wanted: 1 },
    { job: "tock", runs: work.tocks.filter(covers), wanted: follows ? 1 : 0 },
  ];
  return jobs.flatMap(({ job, runs, wanted }) => {
    const what = `${job} for ${formatTime(timeMs)}`;
    if (runs.length !== wanted)
      return [`${what} has ${runs.length} records, not ${wanted}: ${describeRuns(runs)}`];
    const start = [...starts.values()].find((one) => one.job === job && one.timeMs === timeMs);
    const fault = faultOfRun(runs[0], start?.task);
    return fault === undefined ? [] : [`${what} ${fault}: ${describeRuns(runs)}`];
  });
}

/** `started`: the task that has told the witness of its start. */
function faultOfRun(run: RunView | undefined, started: string | undefined): string | undefined {
  if (run && run.endedMs === undefined) return "has not ended";
  if (started === undefined)
    return run?.state === "succeeded" ? "counts as a success, but never ran" : undefined;
  const isRecorded = run?.attempts.some(({ task }) => task === started);
  return isRecorded ? undefined : `ran as ${started}, which no record has`;
}

function describeRuns(runs: readonly RunView[]): string {
  const each = runs.map(({ id, state, message }) => `${id} ${state} ${message}`.trim());
  return each.join(", ") || "no run";
}

/** The file counts from 1 without a gap or a repeat, has each confirmed line, and grows again. */
function ofVolume(work: WorkloadPicture, confirmed: readonly Line[]): readonly string[] {
  const lines = work.journal.split("\n").slice(0, -1).map(parseLine);
  const misplaced = lines.findIndex(({ number }, index) => number !== index + 1);
  const lost = confirmed
    .slice(0, work.linesAtReading)
    .filter(({ number, writer }) => lines[number - 1]?.writer !== writer);
  const unsettled = work.volume.members.filter(({ state, move }) => state !== "claimed" || move);
  return [
    ...(misplaced < 0
      ? []
      : [`line ${misplaced + 1} of the volume has the number ${lines[misplaced]?.number}`]),
    ...(lost[0]
      ? [`the volume lacks ${lost.length} confirmed lines, first line ${lost[0].number}`]
      : []),
    ...(work.linesAtReading > work.linesAtHealing
      ? []
      : ["no line was written to the volume since the healing"]),
    ...unsettled.map(({ state, summary }) => `the volume is ${state}: ${summary}`),
  ];
}

function parseLine(text: string): Line {
  const [number, writer = ""] = text.split(" ");
  return { number: Number(number), writer };
}

/** The last calls of each client have all reached instances of `web`, and each of them. */
function ofLinks(picture: Picture, { calls }: Testimony): readonly string[] {
  const targets = tasksOf(picture, "web");
  return tasksOf(picture, "caller").flatMap((caller) => {
    const answers = calls.get(caller) ?? [];
    const good = answers.slice(answers.findLastIndex((one) => !targets.includes(one)) + 1);
    if (good.length < callsInARow)
      return [`only the last ${good.length} of ${answers.length} calls of ${caller} reached web`];
    const missed = targets.filter((one) => !good.includes(one));
    return missed.length === 0 ? [] : [`the link of ${caller} never leads to ${missed.join(", ")}`];
  });
}

function ofScale(picture: Picture, load: number): readonly string[] {
  const wanted = instancesFor(load);
  const { length } = tasksOf(picture, "elastic");
  const { scale } = picture.services.find(({ spec }) => spec.name === "elastic") ?? {};
  return length === wanted
    ? []
    : [`elastic has ${length} tasks at a load of ${load}, not ${wanted}: ${scale?.reason ?? ""}`];
}

export function instancesFor(load: number): number {
  return Math.min(elastic.max, Math.max(elastic.min, Math.ceil(load / elastic.each)));
}

function tasksOf(picture: Picture, service: string): readonly string[] {
  return liveTasks(picture).flatMap((task) => (task.service === service ? [task.id] : []));
}
