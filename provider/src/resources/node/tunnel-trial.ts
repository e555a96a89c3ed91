/**
 * Tries the tunnel's port before a node gets encryption. With a closed port a new node would take no
 * task, and the cluster network would carry nothing.
 */
import { wireguard } from "@covey/agent/contract";
import { InstallError } from "../../connection";
import { tryDatagram } from "./traffic";
import { allKnown } from "../known";
import type { TunnelEnd } from "../plan/record";
import { isIpv4 } from "../validators";
import { hasEncryption, orWithoutEncryption } from "./encryption";
import type { Context } from "./engine-of";
import { operationOf } from "./explained";
import type { NodeModel, NodePlan } from "./schema/schema";
import { targetOf } from "./target";

/**
 * Each node is tried with the first one that the plan has seen, so a plan needs one trial for each
 * node. The agents later try all pairs.
 * @param canHear the port is free on the node's machine, and no firewall there has yet to be opened
 * @throws InstallError if the tunnel cannot work
 */
export async function tryTunnel(
  context: Context,
  plan: NodePlan,
  prior: NodeModel | undefined,
  canHear: boolean,
): Promise<void> {
  const { name, address, ssh } = plan;
  const ends = context.providerData.plan.ofNode(prior ?? plan)?.tunnelEnds;
  if (!ends || !hasEncryption(plan) || ssh === null || !allKnown(ssh)) return;
  if (typeof name !== "string" || typeof address !== "string" || !isIpv4(address)) return;
  const own: TunnelEnd = { name, address, target: targetOf({ ssh }), isUntried: canHear };
  const other = [...ends.values()].find((one) => one.name !== name);
  ends.set(name, own);
  if (!other) return;
  const ways = [tryWay(context, other, own), tryWay(context, own, other)];
  // A hearer that outlives a refusal would hold the port against the next plan.
  await Promise.allSettled(ways);
  await Promise.all(ways);
}

/** Call it before the node's agent may take the port. */
export async function endTrials({ providerData }: Context, node: NodeModel): Promise<void> {
  const own = providerData.plan.ofNode(node)?.tunnelEnds.get(node.name);
  if (!own) return;
  own.isUntried = false;
  await own.trial;
}

async function tryWay(context: Context, from: TunnelEnd, to: TunnelEnd): Promise<void> {
  if (!to.isUntried) return;
  to.isUntried = false;
  const endOf = ({ address, target }: TunnelEnd): Parameters<typeof tryDatagram>[0] => ({
    address,
    use: (act) => context.providerData.machines.use(target, operationOf(context), act),
  });
  const trial = tryDatagram(endOf(from), endOf(to), wireguard.port);
  to.trial = trial;
  const arrival = await trial;
  const packets = `UDP packets from node '${from.name}' (${from.address}) to port ${wireguard.port} of node '${to.name}' (${to.address})`;
  if (arrival.kind === "lost")
    throw refusal(
      `${packets} do not arrive, and the tunnel between the nodes needs them. Open UDP port ${wireguard.port} between all nodes, also in your hosting provider's firewall, and deploy again`,
    );
  if (arrival.kind === "arrived" && arrival.from !== from.address)
    throw refusal(
      `${packets} arrive from ${arrival.from}, and the tunnel between the nodes cannot pass NAT. Give each node an 'address' at which the others reach it directly`,
    );
}

function refusal(text: string): InstallError {
  return new InstallError(
    "prepare the encryption",
    `${text}. ${orWithoutEncryption}`,
    "encryption",
  );
}
