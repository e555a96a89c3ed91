/** Docker pulls an image for one processor to any node, and its container fails only at the start. */
import { runsOn } from "@covey/agent/contract";
import { isUnknown } from "../../plugin";
import type { DeferrableContext } from "../../plugin";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import type { ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

/** The defaults that lack amd64 or arm64. A test compares this with the constructs' table. */
const platformsOf = new Map([["apache/hadoop:3.4.2", ["linux/amd64"]]]);

/** This only warns, because such a node may emulate the processor, and may hold the data. */
export async function warnOfOtherProcessors(context: Context, planned: ServicePlan): Promise<void> {
  const { name, image, former_images: former, cluster } = planned;
  if (former === null || isUnknown(name) || isUnknown(image)) return;
  const platforms = platformsOf.get(image);
  if (!platforms) return;
  const nodes = await askBriefly(context, cluster, (client, call) => client.nodes(call));
  const others = (nodes ?? []).flatMap(({ name: node, platform, gone }) =>
    gone || platform === undefined || runsOn(platforms, platform) ? [] : `${node} (${platform})`,
  );
  if (others.length > 0)
    context.diagnostics.warn(
      `The image of service '${name}' does not suit all nodes`,
      `${image} runs only on ${platforms.join(" and ")}, so an instance on ${others.join(" or ")} cannot start without emulation. Upgrade its system; see 'Default images' in docs/operations/upgrade.md. Or keep it off those nodes by constraints, and end this warning with image: "${image}".`,
    );
}
