import { findCycle, formatTime } from "@covey/agent/contract";
import type { JobView } from "@covey/agent/contract";
import { isUnknown, PluginError, timeoutMs, UNKNOWN, withProviderData } from "../../plugin";
import type { PlanRequest } from "../../plugin";
import { accessOf, persist, withCluster } from "../cluster-client";
import {
  declaredId,
  declareWithinMs,
  findToImport,
  followCluster,
  refuseTakingOver,
  takeBack,
  type Declared,
} from "../declared";
import { orLastSeen } from "../last-seen";
import { mayHaveBeenDone, told } from "../problems";
import type { ProviderData } from "../provider-data";
import { jobTimeouts } from "../timeouts";
import { deadlineIn } from "../waiting";
import type { Deadline } from "../waiting";
import { emptyJob, jobInput, jobModel } from "./job-input";
import {
  isSameSchedule,
  plannedWords,
  warnIfOver,
  warnOfReadings,
  withWords,
} from "./schedule-reading";
import { jobSchema } from "./schema";
import type { JobModel, JobPlan } from "./schema";

const job: Declared<JobView> = {
  noun: "Job",
  undo: (name) => `DELETE /v1/jobs/${name} of the cluster's API`,
  find: (client, name) => client.findJob(name),
  remove: (client, name) => client.deleteJob(name),
  tasks: async (client, name, call) => {
    const all = await client.tasks(undefined, call);
    return all.filter(({ id, framework }) => framework === "jobs" && id.startsWith(`${name}.`));
  },
};

/** The resource `covey_job`. A write is done when the cluster has stored the job. */
export const jobResource = withProviderData<ProviderData>().resource({
  type: "covey_job",
  schema: jobSchema,

  async create(context, plan) {
    const deadline = deadlineIn(declareWithinMs, context.signal);
    const access = accessOf(plan.cluster);
    await refuseTakingOver(job, access, plan.name, deadline);
    const id = declaredId(access, plan.name);
    return put(plan, deadline, () => context.saveState({ ...plan, id, next_runs: [] }));
  },

  read(context, state) {
    return orLastSeen(context, `Job '${state.name}'`, state, async () => {
      const view = await withCluster(accessOf(state.cluster), (client) =>
        job.find(client, state.name),
      );
      // A state without words is from a release that did not say how it reads six fields.
      if (view && state.schedule_in_words === null) warnOfReadings(context.diagnostics, state);
      return view && withWords(jobModel(view, state));
    });
  },

  async update(context, plan, state) {
    const deadline = deadlineIn(declareWithinMs, context.signal);
    await followCluster(job, context, { plan, state, deadline });
    return put(plan, deadline);
  },

  delete(context, state) {
    const ms = timeoutMs(jobTimeouts, state.timeouts, "delete");
    return takeBack(job, context, state, { deadline: deadlineIn(ms, context.signal) });
  },

  async import(context, name) {
    const imported = await findToImport(job, context.providerData, name);
    if (!imported) return undefined;
    const { found, cluster } = imported;
    const id = declaredId(accessOf(cluster), name);
    const next_runs = found.nextMs.map(formatTime);
    return withWords(jobModel(found, { ...emptyJob, id, name, cluster, next_runs }));
  },

  modifyPlan: ({ providerData, diagnostics }, request) => {
    const { planned, prior } = request;
    if (!isSameSchedule(planned, prior)) {
      warnOfReadings(diagnostics, planned);
      warnIfOver(diagnostics, planned);
    }
    const schedule_in_words = plannedWords(planned, prior);
    return { ...planJob(providerData.plannedJobs, request), schedule_in_words };
  },
});

function planJob(
  plannedJobs: ProviderData["plannedJobs"],
  { planned, prior }: PlanRequest<typeof jobSchema>,
): JobPlan {
  const { name, cluster } = planned;
  const next_runs = nextRuns(planned, prior);
  if (isUnknown(name) || isUnknown(cluster)) return { ...planned, id: UNKNOWN, next_runs };
  const access = accessOf(cluster);
  const id = declaredId(access, name);
  refuseCycle(plannedJobs, planned.after, { name, id, idOf: (one) => declaredId(access, one) });
  return { ...planned, id, next_runs };
}

/**
 * Known only after the apply, which may come much later: Terraform would refuse other times than the
 * planned ones.
 */
function nextRuns(planned: JobPlan, prior: JobModel | undefined): JobPlan["next_runs"] {
  if (planned.schedule === null) return [];
  return (isSameSchedule(planned, prior) ? prior?.next_runs : null) ?? UNKNOWN;
}

interface Named {
  readonly name: string;
  readonly id: string;
  readonly idOf: (name: string) => string;
}

/** @throws PluginError if jobs of this program wait for each other */
function refuseCycle(
  plannedJobs: ProviderData["plannedJobs"],
  after: JobPlan["after"],
  { name, id, idOf }: Named,
): void {
  const parents = after === null || isUnknown(after) ? [] : after;
  const known = parents.filter((one) => typeof one === "string");
  plannedJobs.set(id, known.map(idOf));
  const cycle = findCycle(id, (one) => plannedJobs.get(one));
  if (!cycle) return;
  const names = cycle.map((one) => one.slice(one.indexOf("/") + 1));
  throw new PluginError(
    "Jobs wait for each other",
    `Job '${name}' would wait for itself: ${names.join(" after ")}. Remove one of these names from 'after'.`,
    ["after"],
  );
}

/** `doubt` is called if the job may have been stored although the call failed. */
async function put(plan: JobModel, deadline: Deadline, doubt?: () => void): Promise<JobModel> {
  const access = accessOf(plan.cluster);
  const { signal } = deadline;
  const view = await withCluster(access, (client) =>
    told(`Job '${plan.name}' could not be saved`, () =>
      persist(deadline, () => client.putJob(jobInput(plan), { signal })).catch((error: unknown) => {
        if (mayHaveBeenDone(error)) doubt?.();
        throw error;
      }),
    ),
  );
  const next_runs = plan.next_runs ?? view.nextMs.map(formatTime);
  return { ...plan, id: declaredId(access, plan.name), next_runs };
}
