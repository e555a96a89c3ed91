/** Runs a job with `run_on_deploy` after it was stored, and waits for its success. */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  endOfOutput,
  fingerprint,
  jobsOf,
  missingLinks,
  runVariables,
} from "@covey/agent/contract";
import type { JobView, RunView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError } from "../../plugin";
import { accessOf, callsUntil, persist, withCluster } from "../cluster-client";
import { told } from "../problems";
import { type Deadline, deadlineIn, describeDuration, pause } from "../waiting";
import { emptyJob, jobInput } from "./job-input";
import type { JobModel } from "./schema";

const patienceMs = 3_600_000;
const pollMs = 250;
const outputMs = 10_000;
const shownLines = 20;
/** Begins the key of a deploy's run. The fingerprint of the job and a random part follow. */
const ofDeploy = "deploy";

interface Context {
  readonly signal: AbortSignal;
  saveState(state: JobModel): void;
}

/** How long a deploy waits for a run of a job with this time limit. */
export function runWithinMs(timeoutMs: number | null | undefined): number {
  return Math.max(patienceMs, timeoutMs ?? 0);
}

/**
 * @param resumes whether an earlier deploy has left the job unfinished, so that its run may count
 * @throws PluginError unless the run succeeds
 */
export async function runOnDeploy(
  context: Context,
  job: JobModel,
  resumes: boolean,
): Promise<JobModel> {
  if (job.run_on_deploy !== true) return job;
  // If the run fails, the next plan sees this difference and runs the job again.
  context.saveState({ ...job, run_on_deploy: null });
  const { name } = job;
  const deadline = deadlineIn(runWithinMs(job.timeout_ms), context.signal);
  await withCluster(accessOf(job.cluster), async (client) => {
    await backUp(client, job, deadline);
    const run = await told(`Job '${name}' could not be run`, async () => {
      const view = await persist(deadline, () => client.findJob(name, callsUntil(deadline)));
      const key = `${ofDeploy}${fingerprint(view?.spec ?? null)}`;
      const left = resumes ? await leftRun(client, name, key, deadline) : undefined;
      return toEnd(client, left ?? (await begin(client, name, key, deadline)), deadline);
    });
    if (run.state === "succeeded") return backUp(client, job, deadline);
    const links =
      job.network === "cluster"
        ? await missingLinks([name], client, { signal: context.signal })
        : "";
    throw new PluginError(
      `Job '${name}' did not succeed`,
      await explainRun(client, run, deadline, links),
    );
  });
  return job;
}

async function backUp(client: CoveyClient, job: JobModel, deadline: Deadline): Promise<void> {
  for (const volume of job.backs_up ?? []) {
    const summary = `Volume '${volume}' could not be backed up for job '${job.name}'`;
    const env = { [runVariables.extra]: "1" };
    const request = { args: [], env, key: randomBytes(6).toString("hex") };
    const ask = () => client.requestRun(jobsOf(volume).backup, request, callsUntil(deadline));
    const run = await told(summary, async () =>
      toEnd(client, await persist(deadline, ask), deadline),
    );
    if (run.state !== "succeeded")
      throw new PluginError(summary, await explainRun(client, run, deadline));
  }
}

/** For a run that a deploy has waited for in vain. `more` follows its output. */
export async function explainRun(
  client: CoveyClient,
  run: RunView,
  deadline: Deadline,
  more = "",
): Promise<string> {
  const [end, next] = isOpen(run)
    ? [
        `has not ended after ${describeDuration(deadline.ms)}`,
        `The run goes on. Deploy again to wait for it, or end it with 'covey stop ${run.job} ${run.id}'. If the job needs more time, raise its 'timeout'.`,
      ]
    : ["has ended", "The next deploy runs the job again."];
  return `Run ${run.id} ${end} (${run.state}): ${run.message}${await lastOutput(client, run)}${more}\n\n${next}`;
}

/**
 * The refreshed job, without `run_on_deploy` if a deploy still owes its run. A killed deploy has
 * stored another definition than the state's, and a recovered state knows nothing of a failed run.
 */
export function withOwedRun(found: JobModel, state: JobModel, { last }: JobView): JobModel {
  const isOwed =
    (last !== undefined && isOfDeploy(last) && last.state !== "succeeded") ||
    !isDeepStrictEqual(definitionOf(found), definitionOf(state));
  return isOwed && state.run_on_deploy === true ? { ...found, run_on_deploy: null } : found;
}

/** The state of an earlier release lacks the defaults of newer attributes. */
function definitionOf(job: JobModel): unknown {
  const given = Object.entries(job).filter(([, value]) => value !== null);
  return jobInput({ ...job, ...emptyJob, ...Object.fromEntries(given) });
}

function isOfDeploy({ id }: RunView): boolean {
  return id.includes(`-${ofDeploy}`);
}

/** The last deploy's run, if it is of this definition and has not failed. */
async function leftRun(
  client: CoveyClient,
  name: string,
  key: string,
  deadline: Deadline,
): Promise<RunView | undefined> {
  const run = (await persist(deadline, () => client.runs(name, callsUntil(deadline)))).find(
    isOfDeploy,
  );
  return run?.id.includes(`-${key}`) && (isOpen(run) || run.state === "succeeded")
    ? run
    : undefined;
}

function begin(
  client: CoveyClient,
  name: string,
  key: string,
  deadline: Deadline,
): Promise<RunView> {
  // With a key, a request that is repeated after a change of master starts no second run.
  const request = { args: [], env: {}, key: `${key}${randomBytes(6).toString("hex")}` };
  return persist(deadline, () => client.requestRun(name, request, callsUntil(deadline)));
}

function isOpen({ state }: RunView): boolean {
  return state === "waiting" || state === "running";
}

export async function toEnd(
  client: CoveyClient,
  first: RunView,
  deadline: Deadline,
): Promise<RunView> {
  const call = callsUntil(deadline);
  const { job: name, id } = first;
  let run = first;
  while (isOpen(run)) {
    await pause(pollMs, deadline);
    deadline.throwIfInterrupted();
    if (deadline.passed) break;
    run = await persist(deadline, () => client.run(name, id, call));
  }
  return run;
}

export async function lastOutput(client: CoveyClient, { job, id }: RunView): Promise<string> {
  try {
    const call = { signal: AbortSignal.timeout(outputMs) };
    const said = await endOfOutput((query) => client.runOutput(job, id, query, call), shownLines);
    return `\n\nIts last output:\n${said}`;
  } catch {
    // A run that never started has no output, and the run's message says why.
    return "";
  }
}
