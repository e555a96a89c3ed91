import { isDeepStrictEqual } from "node:util";
import { formatTime } from "@covey/agent/contract";
import type { JobView } from "@covey/agent/contract";
import { timeoutMs, UNKNOWN, withProviderData } from "../../plugin";
import { accessOf, isSameCluster, withCluster } from "../cluster-client";
import { plannedId, takeBack } from "../declared";
import { declaredOperations, type DeclaredResource } from "../declared-resource";
import type { ProviderData } from "../provider-data";
import { refuseStackWithoutNetwork } from "../service/isolation";
import { jobTimeouts } from "../timeouts";
import { deadlineIn } from "../waiting";
import { afterJobBefore } from "./before-update";
import { emptyJob, jobInput, jobModel } from "./job-input";
import { runOnDeploy, withOwedRun } from "./run-on-deploy";
import {
  isSameSchedule,
  plannedWords,
  warnIfOver,
  warnOfReadings,
  withWords,
} from "./schedule-reading";
import { jobSchema } from "./schema";
import type { JobModel, JobPlan } from "./schema";

export const job: DeclaredResource<JobView, JobModel> = {
  noun: "Job",
  undo: (name) => `DELETE /v1/jobs/${name} of the cluster's API`,
  find: (client, name, call) => client.findJob(name, call),
  listed: { all: (client, call) => client.jobs(call), nameOf: ({ spec }) => spec.name },
  remove: (client, name) => client.deleteJob(name),
  tasks: async (client, name, call) => {
    const all = await client.tasks(undefined, call);
    return all.filter(({ id, framework }) => framework === "jobs" && id.startsWith(`${name}.`));
  },
  async put(plan, send) {
    const view = await send((client, call) => client.putJob(jobInput(plan), call));
    return { ...plan, next_runs: plan.next_runs ?? view.nextMs.map(formatTime) };
  },
  inDoubt: (plan) => ({ ...plan, next_runs: [] }),
  refreshed(view, state, { diagnostics }) {
    // A state without words is from a release that did not say how it reads six fields.
    if (state.schedule_in_words === null) warnOfReadings(diagnostics, state);
    const next_runs = state.next_runs ?? view.nextMs.map(formatTime);
    return withWords(withOwedRun(jobModel(view, { ...state, next_runs }), state, view));
  },
  imported: (view, place) =>
    withWords(jobModel(view, { ...emptyJob, ...place, next_runs: view.nextMs.map(formatTime) })),
};

const stored = declaredOperations(job);

/** The resource `covey_job`. A write is done when the cluster has stored the job, or has run it. */
export const jobResource = withProviderData<ProviderData>().resource({
  type: "covey_job",
  schema: jobSchema,
  ...stored,

  async create(context, plan) {
    const resumes = plan.run_on_deploy === true && (await isStored(plan));
    const created = await afterJobBefore(context, plan, () => stored.create(context, plan));
    return runOnDeploy(context, created, resumes);
  },
  async update(context, plan, state) {
    const updated = await afterJobBefore(context, plan, () => stored.update(context, plan, state));
    if (isSameJob(plan, state)) return updated;
    return runOnDeploy(context, updated, state.run_on_deploy === null);
  },

  delete(context, state) {
    const ms = timeoutMs(jobTimeouts, state.timeouts, "delete");
    return takeBack(job, context, state, { deadline: deadlineIn(ms, context.signal) });
  },

  modifyPlan: async (context, request) => {
    const { diagnostics } = context;
    const { planned, prior } = request;
    await refuseStackWithoutNetwork(context, planned);
    if (!isSameSchedule(planned, prior)) {
      warnOfReadings(diagnostics, planned);
      warnIfOver(diagnostics, planned);
    }
    const schedule_in_words = plannedWords(planned, prior);
    return {
      ...planned,
      id: plannedId(planned),
      next_runs: nextRuns(planned, prior),
      schedule_in_words,
    };
  },
});

/** A deploy that was killed has left the job in the cluster, but not in the state. */
function isStored({ cluster, name }: JobModel): Promise<boolean> {
  return withCluster(accessOf(cluster), (client) => client.findJob(name)).then(
    Boolean,
    () => false,
  );
}

/**
 * New secrets or voters change the access key, and a state of 0.5.0 or of an import lacks the digest.
 * Neither is a reason to run a migration again.
 */
function isSameJob(plan: JobModel, state: JobModel): boolean {
  const { cluster, program_digest } = state;
  return (
    isSameCluster(plan.cluster, cluster) &&
    isDeepStrictEqual({ ...plan, cluster, program_digest }, { ...state })
  );
}

/**
 * Known only after the apply, which may come much later: Terraform would refuse other times than the
 * planned ones.
 */
function nextRuns(planned: JobPlan, prior: JobModel | undefined): JobPlan["next_runs"] {
  if (planned.schedule === null) return [];
  return (isSameSchedule(planned, prior) ? prior?.next_runs : null) ?? UNKNOWN;
}
