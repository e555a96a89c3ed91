/** Docker pulls an image for one processor to any node, and its container fails only at the start. */
import { type NodeView, runsOn } from "@covey/agent/contract";
import { isUnknown } from "../../plugin";
import type { DeferrableContext } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";
import type { ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

/** The defaults that lack amd64 or arm64. A test compares this with the constructs' table. */
const platformsOf = new Map([["apache/hadoop:3.4.2", ["linux/amd64"]]]);

/** How long a plan waits for an agent that accepts a connection and then does not answer. */
const withinMs = 1500;

/** This only warns, because such a node may emulate the processor, and may hold the data. */
export async function warnOfOtherProcessors(context: Context, planned: ServicePlan): Promise<void> {
  const { name, image, former_images: former, cluster } = planned;
  if (former === null || isUnknown(name) || isUnknown(image) || isUnknown(cluster)) return;
  const platforms = platformsOf.get(image);
  if (!platforms) return;
  const others = (await nodesOf(context, cluster)).flatMap(({ name: node, platform, gone }) =>
    gone || platform === undefined || runsOn(platforms, platform) ? [] : `${node} (${platform})`,
  );
  if (others.length > 0)
    context.diagnostics.warn(
      `The image of service '${name}' does not suit all nodes`,
      `${image} runs only on ${platforms.join(" and ")}, so an instance on ${others.join(" or ")} cannot start without emulation. Upgrade its system; see 'Default images' in docs/operations/upgrade.md. Or keep it off those nodes by constraints, and end this warning with image: "${image}".`,
    );
}

/** Empty if the cluster does not tell. */
async function nodesOf(context: Context, cluster: string): Promise<readonly NodeView[]> {
  const access = accessOf(cluster);
  const agent = await context.providerData.contacts.with(access);
  if (agent === undefined) return [];
  const { signal } = deadlineIn(withinMs, context.signal);
  return withCluster({ ...access, endpoints: [agent, ...access.endpoints] }, (client) =>
    client.nodes({ signal }),
  ).catch(() => []);
}
