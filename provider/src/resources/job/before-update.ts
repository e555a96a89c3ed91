/** The cluster refuses a job's new definition until the job in its `before_update` has succeeded. */
import type { RunView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError, type ResourceContext } from "../../plugin";
import { accessOf, callsUntil, persist, withCluster } from "../cluster-client";
import { declareWithinMs } from "../declared";
import { told } from "../problems";
import { progressOf } from "../progress";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";
import { explainRun, runWithinMs, toEnd } from "./run-on-deploy";
import type { JobModel } from "./schema";

type Context = ResourceContext<ProviderData>;

/**
 * Calls `put`. If its refusal names a run, waits for that run and calls it again.
 * @throws PluginError unless the run succeeds
 */
export async function afterJobBefore(
  context: Context,
  { name, cluster, before_update: job }: JobModel,
  put: () => Promise<JobModel>,
): Promise<JobModel> {
  if (job === null) return put();
  const access = accessOf(cluster);
  const { jobWaits } = context.providerData;
  await jobWaits.refuseAfterFailure(access, name, job, "Job");
  try {
    return await put();
  } catch (refusal) {
    if (!(refusal instanceof PluginError) || !refusal.detail.includes(`waits for job '${job}':`))
      throw refusal;
    await withCluster(access, (client) =>
      told(`Job '${name}' could not be saved`, async () => {
        const deadline = deadlineIn(declareWithinMs, context.signal);
        const runs = await persist(deadline, () => client.runs(job, callsUntil(deadline)));
        const run = runs.find(({ id }) => refusal.detail.includes(`'${id}'`));
        if (!run) throw refusal;
        jobWaits.noteRun(access, name, run);
        await awaitSuccess(context, client, name, run);
      }),
    );
    return put();
  }
}

async function awaitSuccess(
  context: Context,
  client: CoveyClient,
  name: string,
  first: RunView,
): Promise<void> {
  progressOf(context, `job '${name}' waits:`)(`job '${first.job}' runs first`);
  const job = await client.findJob(first.job).catch(() => undefined);
  const deadline = deadlineIn(runWithinMs(job?.spec.timeoutMs), context.signal);
  const run = await toEnd(client, first, deadline);
  if (run.state !== "succeeded")
    throw new PluginError(
      `Job '${name}' was not deployed`,
      `Job '${run.job}' must succeed first. ${await explainRun(client, run, deadline)}`,
    );
}
