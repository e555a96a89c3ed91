/**
 * Chronos' REST API (mesos/chronos, scheduler/api): its paths, and what it does to jobs. The jobs
 * themselves are those of Covey.
 */
import type { JobView } from "../../contract/index";
import type { JobsCommands } from "../../frameworks/jobs/commands";
import { errorMessage } from "../../model/error-message";
import { Semaphore } from "../../model/semaphore";
import { type CommandedFramework, ControlError } from "../../ports/control";
import type { ChronosDoor, ChronosRequest } from "../../ports/control/chronos-door";
import { notingWrites } from "../mesos/writes";
import type { Clock } from "../../ports/clock";
import { mapInSlices } from "../../ports/slices";
import { type ChronosJob, readChronosJob } from "./definition";
import { fromJob } from "./from-job";
import { graphOf, summariesOf } from "./graph";
import { chronosName } from "./kept";
import { jobNameOf } from "./names";
import { removeJob } from "./remove-job";
import { metricsOf, slowestJobs, statisticsOf } from "./statistics";
import { storeJob } from "./store-job";
import { type MadeJob, toJob } from "./to-job";

export interface ChronosApiOptions {
  readonly jobs: CommandedFramework<JobsCommands>;
  readonly clock: Clock;
  /** The image for jobs that name none, unless the caller has one. */
  readonly commandImage?: string | undefined;
}

interface Asked {
  readonly jobs: JobsCommands;
  readonly request: ChronosRequest;
  readonly options: ChronosApiOptions;
  /** Jobs are stored one at a time, so that two names cannot both find one name of Covey free. */
  readonly storing: Semaphore;
}

type Answer = (asked: Asked, name: string) => unknown;

/** By method and path; `*` is a part of the path, which the answer gets. */
export const routes: Readonly<Record<string, Answer>> = {
  "GET jobs": async (asked) => shown(asked, await asked.jobs.listJobs()),
  "GET jobs/search": search,
  "GET jobs/summary": async ({ jobs, options }) =>
    summariesOf(await jobs.listJobs(), options.clock),
  "POST iso8601": put,
  "PUT iso8601": put,
  "POST dependency": put,
  "PUT dependency": put,
  "GET job/*": async (asked, name) => (await shown(asked, [find(asked.jobs, name)]))[0],
  "PUT job/*": run,
  "DELETE job/*": ({ jobs }, name) => removeJob(jobs, find(jobs, name)),
  "GET job/stat/*": ({ jobs }, name) => statisticsOf(jobs, find(jobs, name)),
  "DELETE task/kill/*": stop,
  "GET graph/dot": async ({ jobs }) => graphOf(await jobs.listJobs()).dot,
  "GET graph/csv": async ({ jobs }) => graphOf(await jobs.listJobs()).csv,
  "GET stats/*": ({ jobs }, percentile) => slowestJobs(jobs, percentile),
  "GET metrics": ({ jobs }) => metricsOf(jobs),
  "GET leader": ({ request }) => ({ leader: request.leader }),
};

/** The other commands set a state, so a second call changes nothing more. */
const unrepeatable: readonly (keyof JobsCommands)[] = ["startRun", "deleteJob"];

export function createChronosApi(options: ChronosApiOptions): ChronosDoor {
  const storing = new Semaphore(1);
  return {
    answer: async (request, master) => {
      const { answer, part } = routeOf(request);
      return await notingWrites(master.commandsOf(options.jobs), unrepeatable, (jobs) =>
        answer({ jobs, request, options, storing }, part),
      );
    },
  };
}

function routeOf({ method, path }: ChronosRequest): {
  readonly answer: Answer;
  readonly part: string;
} {
  const exact = routes[`${method} ${path.join("/")}`];
  if (exact) return { answer: exact, part: "" };
  const part = path.at(-1) ?? "";
  const answer = routes[`${method} ${[...path.slice(0, -1), "*"].join("/")}`];
  if (answer) return { answer, part };
  throw new ControlError(
    "not-found",
    `${method} /v1/scheduler/${path.join("/")} is not among the requests of Chronos that Covey answers: ${Object.keys(routes).join(", ")}`,
  );
}

async function shown({ jobs, options }: Asked, views: readonly JobView[]): Promise<object[]> {
  const namesOf = (all: readonly JobView[]): Map<string, string> =>
    new Map(all.map(({ spec }) => [spec.name, chronosName(spec)]));
  const names = namesOf(views.some(({ spec }) => spec.after) ? await jobs.listJobs() : []);
  return mapInSlices(options.clock, views, (view) =>
    fromJob(view, (name) => names.get(name), options.clock.wallMs()),
  );
}

/** Takes the posted name, or the job's name in Covey. Throws ControlError `not-found` for any other. */
function find(jobs: JobsCommands, name: string): JobView {
  const view = jobs.job(jobNameOf(name));
  if ([chronosName(view.spec), view.spec.name].includes(name)) return view;
  throw new ControlError("not-found", `there is no job '${name}': GET jobs lists those there are`);
}

async function search(asked: Asked): Promise<object[]> {
  const {
    name = "",
    command = "",
    any = "",
    limit,
    offset,
  } = Object.fromEntries(asked.request.query);
  const has = (text: string, part: string): boolean =>
    text.toLowerCase().includes(part.toLowerCase());
  const isAnyAlone = any !== "" && name + command === "";
  const from = Number(offset ?? 0);
  const all = await shown(asked, await asked.jobs.listJobs());
  const found = (all as { name: string; command: string }[]).filter(
    (job) =>
      (!isAnyAlone && has(job.name, name) && has(job.command, command)) ||
      (any !== "" && (has(job.name, any) || has(job.command, any))),
  );
  return found.slice(from, from + Number(limit ?? 10));
}

function put({ jobs, request, options, storing }: Asked): Promise<void> {
  const { job, made } = read(request, options);
  return storing.run(() => storeJob(jobs, job, made));
}

/** Mesos holds a job of Chronos to its `mem` and its `cpus`. */
function withHardLimits(spec: MadeJob["spec"]): MadeJob["spec"] {
  const container = { cpuHardLimit: true, ...spec.container };
  return { ...spec, memLimitMiB: spec.memMiB, container };
}

function read(
  { body, commandImage }: ChronosRequest,
  options: ChronosApiOptions,
): { readonly job: ChronosJob; readonly made: MadeJob } {
  try {
    const job = readChronosJob(body);
    const place = {
      nowMs: options.clock.wallMs(),
      commandImage: commandImage ?? options.commandImage,
    };
    const made = toJob(job, place);
    return { job, made: { ...made, spec: withHardLimits(made.spec) } };
  } catch (error) {
    throw new ControlError("invalid", errorMessage(error), { cause: error });
  }
}

async function run({ jobs, request }: Asked, name: string): Promise<void> {
  const { spec, paused } = find(jobs, name);
  // Chronos takes the request, and drops the task of a disabled job.
  if (paused) return;
  const words = request.query.get("arguments")?.trim() ?? "";
  await jobs.startRun(spec.name, { args: words === "" ? [] : [words], env: {} });
}

async function stop({ jobs }: Asked, name: string): Promise<void> {
  const { spec } = find(jobs, name);
  const open = (await jobs.runs(spec.name)).filter(({ state }) => openStates.includes(state));
  for (const { id } of open) await jobs.stopRun(spec.name, id);
}

const openStates: readonly string[] = ["waiting", "running", "unknown"];
