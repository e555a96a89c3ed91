/** What a plan says about a node's encryption without a look at its machine. */
import { isUnknown, PluginError } from "../../plugin";
import type { NodePlan } from "./schema/schema";

export function hasEncryption({ encryption }: Pick<NodePlan, "encryption">): boolean {
  return encryption !== null && !isUnknown(encryption);
}

export function refuseImpossibleEncryption(plan: NodePlan): void {
  if (!hasEncryption(plan)) return;
  if (plan.ssh === null)
    throw refusal(
      plan,
      `It runs ${plan.docker === null ? "on the machine that deploys" : "in a container"}, whose routes Covey leaves alone. Reach the node's machine over SSH (Host.ssh)`,
    );
  if (plan.firewall === null)
    throw refusal(
      plan,
      "It has no firewall, so strangers would reach its ports past the tunnel. Set 'firewall = {}' on every node",
    );
}

function refusal({ name }: NodePlan, text: string): PluginError {
  return new PluginError(
    `Node '${String(name)}' cannot have encryption`,
    `${text}, or remove 'encryption'.`,
    ["encryption"],
  );
}
