/** Warns of services that escape the cluster's isolation. The constructs choose the network in silence. */
import { type DeferrableContext, isUnknown } from "../../plugin";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

const wayIn =
  "set no 'network' on the service, and 'network: true' on an ExistingCluster. A Cluster of servers has the network unless it opts out";

/** The summaries name no service, so that Terraform folds many warnings into one. */
export async function warnOfLostIsolation(
  context: Context,
  plan: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  const { name, network } = plan;
  if (isUnknown(name) || isUnknown(network) || network === "cluster") return;
  if (prior?.network === "cluster")
    context.diagnostics.warn(
      "A service leaves the cluster network",
      `Service '${prior.name}' is then not isolated, and its links carry only declared ports. To keep it there, ${wayIn}.`,
    );
  else if (!prior && network !== "host" && (await isGuestOfIsolatingCluster(context, plan)))
    context.diagnostics.warn(
      "A new service is not isolated",
      `The cluster isolates its tasks, but service '${name}' is not on its network, and so reaches every other service. To isolate it, ${wayIn}.`,
    );
}

/** The stack that has the nodes knows of the network, so its services leave it only on purpose. */
async function isGuestOfIsolatingCluster(context: Context, { cluster }: ServicePlan) {
  const plan = context.providerData.plan.in(cluster);
  if (plan.declared.some(({ type }) => type === "covey_node")) return false;
  const status = await (plan.status ??= askBriefly(context, cluster, (client, call) =>
    client.status(call),
  ));
  return (status?.network?.isolation ?? "off") !== "off";
}
