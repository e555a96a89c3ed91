/** Lets a running instance judge a plan, because only it can see the service's data. */
import { runCommand } from "../../client";
import { type DeferrableContext, isUnknown, PluginError } from "../../plugin";
import { accessOf } from "../cluster-client";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";
import { wayToAgents } from "../way-to-agents";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

const answerWithinMs = 60_000;
const connectMs = 5000;

/** `objection` undefined: it agrees. undefined: no instance has given an answer. */
export async function askInstance(
  context: Context,
  { name, cluster }: ServiceModel,
  command: ServicePlan["may_update"],
): Promise<{ readonly objection: string | undefined } | undefined> {
  if (command === null || !allKnown(command)) return undefined;
  const tasks = await askBriefly(
    context,
    cluster,
    (client, call) => client.tasks(name, call),
    connectMs,
  );
  const task = tasks?.find(({ state, healthy }) => state === "TASK_RUNNING" && healthy !== false);
  if (!task) return undefined;
  const access = accessOf(cluster);
  const reach = { ...access, timeoutMs: connectMs, route: wayToAgents(access) };
  try {
    const { signal } = deadlineIn(answerWithinMs, context.signal);
    const { exitCode, output } = await runCommand(reach, task.id, command, signal);
    if (exitCode === 0) return { objection: undefined };
    return exitCode === 1 ? { objection: output.trim().split("\n").at(-1) } : undefined;
  } catch (error) {
    context.log.debug("an instance did not answer the plan", { error: String(error) });
    return undefined;
  }
}

/** @throws PluginError if the service's `may_update` objects */
export async function refuseIfUnfit(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  // The framework makes computed values unknown where anything changes.
  if (!prior || !isUnknown(planned.version) || planned.name !== prior.name) return;
  const { objection } = (await askInstance(context, prior, planned.may_update)) ?? {};
  if (objection !== undefined)
    throw new PluginError(
      `Service '${prior.name}' does not fit its data`,
      `${objection}\n\nNothing was changed.`,
    );
}
