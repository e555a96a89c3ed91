/** Keeps services and jobs from escaping the cluster's isolation. The constructs choose the network in silence. */
import { type DeferrableContext, isUnknown, PluginError, type Unknown } from "../../plugin";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

interface Workload {
  readonly cluster: string | Unknown;
  readonly stack: string | null | Unknown;
}

const wayIn =
  "set no 'network' on the service or on its ExistingCluster. In HCL, set network = \"cluster\". A Cluster of servers has the network unless it opts out";

/** @throws PluginError if a second stack expects an isolation that the cluster cannot give */
export async function refuseStackWithoutNetwork(
  context: Context,
  { cluster, stack }: Workload,
): Promise<void> {
  if (stack === null) return;
  const status = await statusOf(context, cluster);
  if (!status || (status.network && !status.network.isEnding)) return;
  throw new PluginError(
    "The cluster cannot keep this stack apart",
    "The cluster has no network, so this stack's containers and all others would reach each other. To accept that, set 'network: false' on this program's ExistingCluster. In HCL, remove 'stack'. Only a cluster of servers (Host.ssh) can have the network.",
    ["stack"],
  );
}

/** The summaries name no service, so that Terraform folds many warnings into one. */
export async function warnOfLostIsolation(
  context: Context,
  plan: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  const { name, network } = plan;
  if (isUnknown(name) || isUnknown(network) || network === "cluster") return;
  // A part of a data system runs Covey's own program, and no prop chooses its network.
  const isChosen = network !== "host" && plan.program_digest === null;
  if (prior?.network === "cluster")
    context.diagnostics.warn(
      "A service leaves the cluster network",
      `Service '${prior.name}' is then not isolated, and its links carry only declared ports. To keep it there, ${wayIn}.`,
    );
  else if (!prior && isChosen && (await isGuestOfIsolatingCluster(context, plan)))
    context.diagnostics.warn(
      "A new service is not isolated",
      `The cluster isolates its tasks, but service '${name}' is not on its network, and so reaches every other service. To isolate it, ${wayIn}.`,
    );
}

/** The stack that has the nodes knows of the network, so its services leave it only on purpose. */
async function isGuestOfIsolatingCluster(context: Context, { cluster }: ServicePlan) {
  const plan = context.providerData.plan.in(cluster);
  if (plan.declared.some(({ type }) => type === "covey_node")) return false;
  return ((await statusOf(context, cluster))?.network?.isolation ?? "off") !== "off";
}

function statusOf(context: Context, cluster: Workload["cluster"]) {
  const plan = context.providerData.plan.in(cluster);
  return (plan.status ??= askBriefly(context, cluster, (client, call) => client.status(call)));
}
