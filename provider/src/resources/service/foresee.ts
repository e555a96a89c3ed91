import type { DryRunView } from "@covey/agent/contract";
import { ApiError } from "../../client";
import type { DeferrableContext } from "../../plugin";
import type { ProviderData } from "../provider-data";
import { accessOf } from "../cluster-client";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import { explainedApiError, sentence } from "../problems";
import { addsNodes } from "../survival/planned-changes";
import { retiredInTheWay } from "./retire";
import type { ServiceModel, ServicePlan } from "./schema";
import { serviceInput } from "./service-input";

type Context = DeferrableContext<ProviderData>;

/** The attributes that decide where instances find a place. */
const footprint = [
  "name",
  "cluster",
  "instances",
  "everywhere",
  "scale",
  "cpus",
  "memory_mib",
  "gpus",
  "ports",
  "shared_ports",
  "network",
  "constraints",
] as const satisfies readonly (keyof ServiceModel)[];

/**
 * Warns in the plan if the cluster has no place for all instances at present. Says nothing if the
 * needs are unchanged or not known yet, if the plan adds nodes, or if the cluster cannot tell. The
 * apply finds out then.
 * @throws PluginError if the key may not have this service. The apply would first remove its predecessor.
 */
export async function warnWhereNoPlace(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  if (!allKnown(needsOf(planned))) return;
  if (!prior && takesOverPlace(planned)) return;
  if (prior && footprint.every((name) => same(planned[name], prior[name]))) return;
  const view = await dryRunOf(context, planned);
  if (view instanceof ApiError) throw explainedApiError("The key does not allow a service", view);
  if (!view || view.placed >= view.wanted) return;
  const { cluster } = planned as ServiceModel;
  context.providerData.plan.in(cluster).withoutPlace.add(view.service);
  if (!addsNodes(context.providerData.plan, cluster))
    context.diagnostics.warn(
      `Service '${view.service}' does not fit into cluster '${accessOf(cluster).cluster}' as it is now`,
      `${sentence(view.summary)} What this apply removes is not counted in.`,
    );
  await warnOfRetired(context, cluster, view);
}

/**
 * For an update that replaces an instance without which requests fail. Warns if the nodes have no
 * room for its successor beside it, because the old one then stops first. Only the `running` instances
 * need a successor.
 */
export async function warnWhereNoSuccessor(
  context: Context,
  planned: ServicePlan,
  title: string,
  running = Infinity,
): Promise<void> {
  if (await lacksRoomForSuccessor(context, planned, running))
    context.diagnostics.warn(
      `Updating ${title} may fail requests`,
      `The nodes have no room for a new instance beside the old one, so the old one stops first. To avoid that, ${planned.shared_ports === null ? "add a node, or " : ""}free as much room as one instance needs.`,
    );
}

/** false: there is room, or the cluster does not tell. */
export async function lacksRoomForSuccessor(
  context: Context,
  planned: ServicePlan,
  running = Infinity,
): Promise<boolean> {
  // A successor with shared ports needs room on the node of its predecessor, so no new node helps.
  if (planned.shared_ports === null && addsNodes(context.providerData.plan, planned.cluster))
    return false;
  // Under another name it counts on no room of the old instances. Shared ports need no room.
  const successor = {
    ...planned,
    // A principal with scopes may ask only about names in them.
    name: `${typeof planned.scope === "string" ? planned.scope : "covey"}-covey-successor`,
    scale: null,
    yields: null,
    shared_ports: null,
  };
  if (!allKnown(needsOf(successor))) return false;
  const view = await dryRunOf(context, successor);
  if (!view || view instanceof ApiError) return false;
  return view.placed < Math.min(view.wanted, running);
}

/** A renamed system gets the ports and the room of its former self, which a dry run counts as taken. */
function takesOverPlace({ system }: ServicePlan): boolean {
  return allKnown(system) && typeof system?.renamed_from === "string";
}

function needsOf(plan: ServicePlan): unknown[] {
  return footprint.map((name) => plan[name]);
}

/** undefined: the cluster does not tell. An error: the key lacks the right. */
function dryRunOf(
  context: Context,
  planned: ServicePlan,
): Promise<DryRunView | ApiError | undefined> {
  const input = serviceInput(withoutSecrets(knownPart(planned)));
  return askBriefly(context, planned.cluster, (client, call) =>
    client.dryRun(input, call).catch((error: unknown) => {
      if (error instanceof ApiError && error.problem.code === "forbidden") return error;
      throw error;
    }),
  );
}

/** Services that an earlier deploy has retired are in no state, so the plan does not list their end. */
async function warnOfRetired(context: Context, cluster: string, view: DryRunView): Promise<void> {
  const retired = await askBriefly(context, cluster, (client, call) =>
    retiredInTheWay(client, view, call),
  );
  for (const { spec } of retired ?? [])
    context.diagnostics.warn(
      `Stopping the retired service '${spec.name}' may fail requests`,
      `An earlier deploy has removed it, and it runs on because something still leads to it. This deploy stops it if service '${view.service}' finds no room. To avoid that, first deploy its users without it, or make room.`,
    );
}

/** Secrets do not affect the place of an instance, so they are not sent. */
function withoutSecrets(model: ServiceModel): ServiceModel {
  return { ...model, registry_auth: null, secrets: null, secret_env: null };
}

/** Leaves out unknown values: all that affect the place of an instance are known. */
function knownPart(planned: ServicePlan): ServiceModel {
  const entries = Object.entries(planned).map(([name, value]) => [
    name,
    allKnown(value) ? value : name === "image" ? "not-known-yet" : null,
  ]);
  return { kill_grace_ms: 0, ...Object.fromEntries(entries) } as ServiceModel;
}

function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
