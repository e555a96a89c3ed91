/** What a plan checks before it gives a running node another agent. */
import { explainTooOld, version } from "@covey/agent/contract";
import { PluginError } from "../../plugin";
import { askAgent, askOtherVoter } from "./ask-agents";
import type { Context } from "./engine-of";
import { accessInState } from "./node-access";
import type { NodeModel, NodePlan } from "./schema/schema";

/** @throws PluginError if the node's agent is too old to work beside those of this version */
export async function checkUpgrade(
  context: Context,
  plan: NodePlan,
  prior: NodeModel,
): Promise<void> {
  const access = accessInState(prior);
  if (!access || prior.status === "lost" || plan.agent_hash === prior.agent_hash) return;
  const { readMs } = context.providerData.nodeTiming;
  const runs = (await askAgent(access, readMs))?.version;
  if (runs === undefined || runs === version) return;
  const why = explainTooOld(prior.name, runs);
  if (why === undefined) return;
  // The node was off while the others moved up. Their master refuses it, so it disturbs nobody.
  if ((await askOtherVoter(access, readMs))?.version === version) return;
  throw new PluginError(
    "The cluster is too old for this upgrade",
    `Nothing was changed, because ${why}.`,
  );
}
