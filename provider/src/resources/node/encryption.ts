/** Refuses a node that cannot have encryption, and tells what a switch means. */
import { encryptionTable, wireguard, wireguardOwner } from "@covey/agent/contract";
import { InstallError, optOut } from "../../connection";
import type { Connection } from "../../connection";
import { wireguardObstacleOf } from "../../connection/prepare";
import type { Survey } from "../../connection/prepare";
import { isUnknown, PluginError } from "../../plugin";
import { allKnown } from "../known";
import type { Context } from "./engine-of";
import type { NodeModel, NodePlan } from "./schema/schema";
import { attempt, programsOn } from "./system-programs";

type Named = Pick<NodePlan, "id" | "name">;

const step = "prepare the encryption";
export const orWithoutEncryption = `To leave the traffic between the nodes unencrypted, set ${optOut("encryption")}`;
const onlyOne = "A machine can have only one node with encryption";

export function hasEncryption({ encryption }: Pick<NodePlan, "encryption">): boolean {
  return encryption !== null && !isUnknown(encryption);
}

/** The part of the plan that needs no look at the machine. */
export function planEncryption(
  context: Context,
  plan: NodePlan,
  prior: NodeModel | undefined,
): void {
  const isOn = hasEncryption(plan);
  if (isOn) refuseImpossible(context, plan);
  if (prior?.status !== "alive" || isUnknown(plan.encryption) || isOn === hasEncryption(prior))
    return;
  // The summary names no node, so that Terraform folds the warnings of many nodes into one.
  context.diagnostics.warn(
    `The deploy switches encryption ${isOn ? "on" : "off"}`,
    `UDP port ${wireguard.port} must be open between the nodes${isOn ? "" : " until the switch is done"}. No task restarts, but open connections of containers may break once. 'covey status' shows when it is done.`,
  );
  if (plan.firewall === null)
    context.diagnostics.warn(
      "The deploy removes the firewall too",
      "Strangers then reach the ports of Covey and its tasks. To keep it, set only 'encryption: false' on the cluster.",
    );
}

/**
 * Checks the machine of a node that gets encryption, and changes nothing.
 * @param installs `prepare` has yet to install the missing packages
 */
export async function checkEncryption(
  context: Context,
  connection: Connection,
  node: Named,
  { survey, installs }: { readonly survey: Survey; readonly installs: boolean },
): Promise<void> {
  if (survey.identity !== undefined) claim(context, node, survey.identity);
  const obstacle = wireguardObstacleOf(survey, installs) ?? (await whyTaken(connection, node));
  if (obstacle !== undefined)
    throw new InstallError(
      step,
      `On ${connection.description}, ${obstacle}. ${orWithoutEncryption}`,
      "encryption",
    );
}

async function whyTaken(connection: Connection, { id, name }: Named): Promise<string | undefined> {
  const owner = await wireguardOwner(programsOn(connection, step, "deploy"));
  if (owner !== undefined) {
    const [, ownersCluster, ownersName] = owner.split("_");
    // While the cluster is not known, it may be the owner's.
    const cluster = typeof id === "string" ? id.split("/")[0] : ownersCluster;
    if (owner === encryptionTable(cluster ?? "", String(name))) return undefined;
    return `the device ${wireguard.device} belongs to node '${ownersName}' of cluster '${ownersCluster}'. If you have renamed that node or its cluster, keep these names. ${onlyOne}: for another one, use another machine, or first remove '${ownersName}' by a deploy of its own`;
  }
  // WireGuard listens at every address, so a socket at any of them is in its way.
  const { stdout } = await attempt(connection, "cat", "/proc/net/udp", "/proc/net/udp6");
  const bound = [...stdout.matchAll(/^ *\d+: \w+:(\w+)/gm)].map(([, hex = ""]) =>
    Number.parseInt(hex, 16),
  );
  const port = [wireguard.port, wireguard.probePort].find((one) => bound.includes(one));
  if (port === undefined) return undefined;
  return `UDP port ${port} is in use, and encryption needs it: stop the program that 'ss -aunp sport = :${port}' shows`;
}

/** Terraform plans each node alone, so only the process sees two nodes on one machine. */
function claim({ providerData }: Context, node: Named, machine: string): void {
  const own = typeof node.id === "string" ? node.id : node.name;
  if (isUnknown(own)) return;
  const other = providerData.plan.encryptedMachines.get(machine) ?? own;
  // A node whose cluster is not known has only its name, in either of the two plans.
  if (other !== own && other !== node.name && !other.endsWith(`/${own}`))
    throw refusal(
      node,
      `Node '${other}' is on the same machine. ${onlyOne}: give each its own machine`,
    );
  providerData.plan.encryptedMachines.set(machine, own);
}

function refuseImpossible(context: Context, plan: NodePlan): void {
  if (plan.ssh === null)
    throw refusal(
      plan,
      `It runs ${plan.docker === null ? "on the machine that deploys" : "in a container"}, whose routes Covey leaves alone. Reach the node's machine over SSH (Host.ssh)`,
    );
  if (plan.firewall === null)
    throw refusal(
      plan,
      "It has no firewall, so strangers would reach its ports past the tunnel. Take \"firewall\" out of 'without'",
    );
  const { ssh } = plan;
  if (allKnown(ssh))
    claim(context, plan, [ssh.host, ssh.port, ssh.jump?.host, ssh.jump?.port].join());
}

function refusal({ name }: Named, text: string): PluginError {
  return new PluginError(
    `Node '${String(name)}' cannot have encryption`,
    `${text}. ${orWithoutEncryption}.`,
    ["encryption"],
  );
}
