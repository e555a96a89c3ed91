/** Lets running instances judge a plan, because only they can see the service's data. */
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
/** No volume has more members, and an agent runs no more commands at once. */
const askedMost = 32;

/** `objection` undefined: the instance agrees. */
interface Answer {
  readonly objection: string | undefined;
}

/**
 * Asks all running instances, because a replica that lags may lack the data that objects.
 * undefined: none objects, but one has given no answer, or none runs.
 */
export async function askInstances(
  context: Context,
  { name, cluster }: Pick<ServiceModel, "name" | "cluster">,
  command: ServicePlan["may_update"],
): Promise<Answer | undefined> {
  if (command === null || !allKnown(command)) return undefined;
  const tasks = await askBriefly(
    context,
    cluster,
    (client, call) => client.tasks(name, call),
    connectMs,
  );
  const running = (tasks ?? [])
    .filter(({ state, healthy }) => state === "TASK_RUNNING" && healthy !== false)
    .slice(0, askedMost);
  const answers = await Promise.all(running.map(({ id }) => ask(context, cluster, id, command)));
  const objecting = answers.find((one) => one?.objection !== undefined);
  return objecting ?? (answers.includes(undefined) ? undefined : answers[0]);
}

async function ask(
  context: Context,
  cluster: string,
  task: string,
  command: readonly string[],
): Promise<Answer | undefined> {
  const access = accessOf(cluster);
  const reach = { ...access, timeoutMs: connectMs, route: wayToAgents(access) };
  try {
    const { signal } = deadlineIn(answerWithinMs, context.signal);
    const { exitCode, output } = await runCommand(reach, task, command, signal);
    if (exitCode === 0) return { objection: undefined };
    return exitCode === 1 ? { objection: output.trim().split("\n").at(-1) } : undefined;
  } catch (error) {
    context.log.debug("an instance did not answer the plan", { error: String(error) });
    return undefined;
  }
}

/** @throws PluginError if an instance that has the service's data objects to the plan */
export async function refuseIfUnfit(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  const asked = prior ? ofUpdate(planned, prior) : ofRename(planned);
  if (!asked) return;
  for (const command of asked.commands) {
    const { objection } = (await askInstances(context, asked, command)) ?? {};
    if (objection !== undefined)
      throw new PluginError(
        `Service '${String(planned.name)}' does not fit its data`,
        `${objection}\n\nNothing was changed.`,
      );
  }
}

function ofUpdate(planned: ServicePlan, { name, cluster }: ServiceModel) {
  // The framework makes computed values unknown where anything changes.
  if (!isUnknown(planned.version) || planned.name !== name) return undefined;
  return { name, cluster, commands: [planned.may_update] };
}

/** A new service has no image to keep, so an objection to its image refuses the plan too. */
function ofRename({
  name,
  cluster,
  system,
  image,
  former_images: former,
  ...planned
}: ServicePlan) {
  const known = { name, cluster, system, former };
  if (!allKnown(known) || !known.system?.renamed_from) return undefined;
  const staysOnImage = known.former?.some((one) => one === image);
  return {
    name: known.system.renamed_from + known.name.slice(known.system.name.length),
    cluster: known.cluster,
    commands: [planned.may_update, staysOnImage ? null : planned.may_change_image],
  };
}
