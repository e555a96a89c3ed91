/**
 * Refuses a plan in which another provider destroys servers that the cluster cannot do without. Terraform
 * destroys a server before it updates the node, so only the plan can stop that. The provider sees no other
 * resource: it knows a replaced server only by values of its node that the plan does not know yet.
 */
import type { VolumeMemberView, VolumeView } from "@covey/agent/contract";
import { isUnknown } from "../../plugin";
import { decodeJoinKey } from "../keys/join-key";
import { type Finding, refusal } from "../plan/finding";
import type { ClusterNow, LostServers, PlanRecord } from "../plan/record";
import { type Planned, plannedOf } from "../replacements/planned";
import { askAgents } from "./ask-agents";
import type { Context } from "./engine-of";
import { accessInState, othersOf } from "./node-access";
import type { NodeModel, NodePlan } from "./schema/schema";

/**
 * Without `machine_id`, an address that is not known yet may be that of a new server.
 * @param config not the plan, in which a voter may have its address from a key that is not known yet
 */
export function getsNewServer(config: NodePlan, state: NodeModel): boolean {
  const { machine_id, address, ssh } = config;
  if (state.ssh === null) return false;
  if (machine_id !== null) return isUnknown(machine_id);
  return isUnknown(ssh) || isUnknown(ssh?.host) || isUnknown(address);
}

/** Asks the cluster anew, because an apply plans each node again. Both lists are empty if it does not answer. */
export async function lostServersOf(
  { providerData }: Context,
  state: NodeModel,
): Promise<LostServers | undefined> {
  const access = accessInState(state);
  if (!access) return undefined;
  const part = providerData.plan.around(plannedOf("covey_node", state));
  // The node's own server may be the one that is gone, so its agent comes last.
  const asked = {
    apis: [...othersOf(access), access.api],
    withinMs: providerData.nodeTiming.readMs,
  };
  // Each list counts by itself, because any agent knows the members, but only a master the volumes.
  const [members = [], volumes = []] = await Promise.all([
    askAgents(access, asked, (client, call) => client.members(call)),
    askAgents(access, asked, (client, call) => client.volumes(call)),
  ]);
  const voters = Object.keys(decodeJoinKey(state.cluster).voters);
  const [replaced, moved, removed] = [new Set<string>(), new Set<string>(), new Set<string>()];
  part.lostServers = { voters, replaced, moved, removed, ...part.lostServers, members, volumes };
  return part.lostServers;
}

export function ofLostServers(latest: Planned, record: PlanRecord): Finding[] {
  const part = record.home(latest);
  const { lostServers: lost } = part;
  if (!lost) return [];
  const leaving = part.destroyed.flatMap(({ type, name = "" }) =>
    type === "covey_node" ? name : [],
  );
  const keptMembers = (volume: string): number => {
    const { members = 0 } = part.find("covey_volume", volume)?.model ?? {};
    return typeof members === "number" ? members : 1;
  };
  return [...ofMajority(lost, leaving), ...ofData(lost, keptMembers)];
}

const staysAnyway =
  "If a server stays, and only its address is not known yet, give its host the server's id as 'machineId'.";
/** A destroy plans the program first, and so meets the same refusal. */
const toDestroy = "To destroy the whole cluster, undo the change first.";
const unwanted =
  "If you did not mean to replace it, undo the change, or list the changed attribute in the server's 'lifecycle.ignoreChanges'.";

/** `leaving`: the nodes that the plan takes out of the program. */
export function ofMajority(lost: LostServers, leaving: readonly string[]): Finding[] {
  const { voters } = lost;
  const replaced = new Set([...lost.replaced, ...lost.moved]);
  const living = voters.filter((name) => !isDead(lost, name));
  const hit = living.filter((name) => replaced.has(name));
  const left = living.filter((name) => !replaced.has(name) && !leaving.includes(name));
  if (hit.length === 0 || left.length * 2 > voters.length) return [];
  const others = voters.filter((name) => !hit.includes(name) && !left.includes(name));
  const also = others.length > 0 ? `, while ${others.join(", ")} would be dead or removed` : "";
  const way =
    voters.length === 1
      ? "To move to another server, first grow to three voters (docs/operations/servers.md)."
      : "Replace one voter in each deploy, and dead voters first.";
  const ifLost =
    lost.members.length === 0
      ? " The cluster does not answer: if its servers are lost for good, see docs/operations/disaster-recovery.md."
      : "";
  return [
    refusal(
      "The plan would replace the servers of too many voters",
      `It installs ${hit.join(", ")} anew${also}. The cluster keeps its data only if ${Math.floor(voters.length / 2) + 1} of its ${voters.length} voters stay. Nothing was changed.\n\n${unwanted} ${way} ${staysAnyway} ${toDestroy}${ifLost}`,
    ),
  ];
}

/** `keptMembers`: how many members of the volume this plan has declared so far. */
export function ofData(lost: LostServers, keptMembers: (volume: string) => number): Finding[] {
  const { replaced, removed, volumes } = lost;
  return volumes.flatMap((volume) => {
    const { name, members } = volume.spec;
    return volume.members.slice(0, volume.declared ? members : 0).flatMap((one) => {
      const { node = "", member } = one;
      const isHit = replaced.has(node) || (removed.has(node) && member < keptMembers(name));
      if (!isHit || !isOnDisk(one)) return [];
      const isAlive = !isDead(lost, node);
      if (!isAlive && hasOtherCopy(lost, volume)) return [];
      return dataRefusal({ node, name, isAlive, isReplaced: replaced.has(node) });
    });
  });
}

function dataRefusal(hit: {
  readonly node: string;
  readonly name: string;
  readonly isAlive: boolean;
  readonly isReplaced: boolean;
}): Finding {
  const { node, name, isAlive, isReplaced } = hit;
  const way = isAlive
    ? `Run 'covey drain ${node} --move-volumes' first, which needs another node with room.`
    : `The node is dead, and no other has that data. Bring it back, or give the data up by 'covey forget ${node}'.`;
  return refusal(
    `The plan would destroy the server of node '${node}', which has data`,
    `Volume '${name}' is on its disk. Nothing was changed. ${way}${isReplaced ? `\n\n${unwanted} ${staysAnyway}` : ""} ${toDestroy}`,
  );
}

function hasOtherCopy(lost: LostServers, { spec, members }: VolumeView): boolean {
  const stays = (node: string | undefined): boolean =>
    node !== undefined &&
    !lost.replaced.has(node) &&
    !lost.removed.has(node) &&
    !isDead(lost, node);
  if (spec.members === 1) return spec.essential === false || stays(members[0]?.standby?.copy?.node);
  return spec.essential !== true && members.some((one) => isOnDisk(one) && stays(one.node));
}

function isOnDisk({ node, storage, state }: VolumeMemberView): boolean {
  return node !== undefined && storage === undefined && state !== "lost";
}

/** A node counts as alive while the cluster does not answer. */
function isDead({ members }: ClusterNow, node: string): boolean {
  const { status } = members.find(({ name }) => name === node) ?? {};
  return members.length > 0 && status !== "alive" && status !== "suspect";
}
