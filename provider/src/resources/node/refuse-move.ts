import { isUnknown, PluginError } from "../../plugin";
import { originOf } from "../keys/access-key";
import { accessKeyOf, decodeJoinKey } from "../keys/join-key";
import { allKnown } from "../known";
import type { ClusterNow } from "../plan/record";
import type { Context } from "./engine-of";
import { getsNewServer, lostServersOf } from "./lost-servers";
import { takesAddressInPlace } from "./new-address";
import { isInstalledAt } from "./new-ssh-address";
import { accessInState } from "./node-access";
import { volumesOn } from "./remove/kept-volumes";
import type { NodeModel, NodePlan } from "./schema/schema";
import { isOnSameMachine } from "./target";

type Place = Pick<NodeModel, "address" | "data_dir" | "docker_socket" | "ssh" | "docker">;

export interface Move {
  readonly node: string;
  readonly from: string | null;
  readonly to: string | null;
  /** The node's name after the plan. */
  readonly renamed: string;
}

type PlacedMove = Move & { readonly place: Place };

/** Whether the existing installation is in another place, so that it must be removed first. */
export function isMoved(plan: Place, state: NodeModel): boolean {
  return (
    (plan.address !== state.address && !takesAddressInPlace(state)) ||
    plan.data_dir !== state.data_dir ||
    plan.docker_socket !== state.docker_socket ||
    !isOnSameMachine(plan, state)
  );
}

/** Whether only SSH's host or port differs, which may still lead to the same machine. */
export function hasOnlyNewSshAddress(plan: Place, state: NodeModel): boolean {
  if (plan.ssh === null || state.ssh === null) return false;
  return isMoved(plan, state) && !isMoved({ ...plan, ssh: state.ssh }, state);
}

/** After an import the state has no key; the installation checks which cluster owns the directory. */
export function isOfOtherCluster(joinKey: string, state: NodeModel): boolean {
  if (!accessInState(state)) return false;
  const next = accessKeyOf(decodeJoinKey(joinKey));
  const prior = accessKeyOf(decodeJoinKey(state.cluster));
  return next.cluster !== prior.cluster || originOf(next) !== originOf(prior);
}

/**
 * Refuses a plan that would reinstall the node and harm the running cluster. The cluster is asked
 * only if the node moves. If it does not answer, the apply still refuses to remove volumes.
 */
export async function refuseHarmfulMove(
  context: Context,
  { config, plan }: Readonly<Record<"config" | "plan", NodePlan>>,
  state: NodeModel,
): Promise<void> {
  const move = moveOf(plan, state);
  if (!move && isReaddressed(plan, state))
    context.diagnostics.warn(
      `The new address of node '${state.name}' restarts its tasks`,
      "The node keeps its data. Requests fail until the tasks run again.",
    );
  if (getsNewServer(config, state)) (await lostServersOf(context, state))?.replaced.add(state.name);
  if (move) await judge(context, move, state);
}

async function judge(context: Context, move: PlacedMove, state: NodeModel): Promise<void> {
  const lost = await lostServersOf(context, state);
  if (!lost) return;
  const harm = harmOf(move, lost);
  const isSameNode = move.renamed === move.node;
  const mayStay = isSameNode && hasOnlyNewSshAddress(move.place, state);
  if (harm && !(mayStay && (await isInstalledAt(context, move.place, state)))) throw harm;
  // The only voter moves with an empty store, and the deploy fills that again.
  const isWatched = lost.voters.length > 1 && lost.members.length > 0;
  if (isSameNode && !mayStay && isWatched) lost.moved.add(state.name);
}

function isReaddressed({ address, cluster }: NodePlan, state: NodeModel): boolean {
  if (isUnknown(address) || isUnknown(cluster)) return false;
  return address !== state.address && !isOfOtherCluster(cluster, state);
}

/** undefined: the node stays, its place is not known yet, or its whole cluster is replaced. */
function moveOf(plan: NodePlan, state: NodeModel): PlacedMove | undefined {
  const { name, cluster, address, data_dir, docker_socket } = plan;
  if (isUnknown(name) || isUnknown(cluster) || isOfOtherCluster(cluster, state)) return undefined;
  if (isUnknown(address) || isUnknown(data_dir) || isUnknown(docker_socket)) return undefined;
  const ssh = allKnown(plan.ssh) ? plan.ssh : state.ssh;
  const docker = allKnown(plan.docker) ? plan.docker : state.docker;
  const place = { address, data_dir, docker_socket, ssh, docker };
  if (name === state.name && !isMoved(place, state)) return undefined;
  return { node: state.name, from: state.address, to: address, renamed: name, place };
}

export function harmOf(move: Move, { members, volumes }: ClusterNow): PluginError | undefined {
  const { node, from, to } = move;
  const alive = members.filter(({ status }) => status === "alive" || status === "suspect");
  const owner = alive.find(({ name, address }) => address === to && name !== node);
  if (owner)
    return new PluginError(
      `Node '${node}' would move to the machine of node '${owner.name}'`,
      `The plan changes its address from ${from} to ${to}, where '${owner.name}' runs, and would reinstall that machine. ${numberedHosts} To give this machine another name, remove '${owner.name}' in one apply and add the new node in the next.`,
      ["address"],
    );
  const held = volumesOn(node, volumes);
  if (held.length === 0 || !alive.some(({ name }) => name === node)) return undefined;
  const way =
    alive.length > 1
      ? `Undo the change, or run 'covey drain ${node} --move-volumes' first. ${numberedHosts}`
      : "No other node could take that data, so undo the change. To move to another server, first grow to three (docs/operations/servers.md).";
  return new PluginError(
    `Node '${node}' would be reinstalled, but has data`,
    `${changeOf(move)}, so the node would be removed and installed anew. It is healthy and holds the data of ${held.join(", ")}. ${way}`,
  );
}

function changeOf({ node, from, to, renamed }: Move): string {
  if (renamed !== node) return `Its name changes to '${renamed}'`;
  return from === to
    ? "Its machine, data_dir or docker_socket changes"
    : `Its address changes from ${from} to ${to}`;
}

const numberedHosts =
  'If you took a host out of a list in addNodes, the hosts after it got other names. Give each its present number instead: addNodes("node", { 2: host2, 3: host3 }).';
