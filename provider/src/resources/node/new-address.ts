/** The only voter takes a new address in place: a reinstallation would delete the cluster's store. */
import { type Connection, nodePaths, stopNode } from "../../connection";
import { present } from "../../plugin";
import { deadlineIn, pause } from "../waiting";
import { askAgent } from "./ask-agents";
import type { Context } from "./engine-of";
import { accessInState, othersOf, ownClient, readAccess } from "./node-access";
import type { NodeAccess } from "./node-access";
import { nameOf, type NodeModel } from "./schema/schema";

/** A container gets its address from its engine, and must be made anew. */
export function takesAddressInPlace(state: NodeModel): boolean {
  const access = accessInState(state);
  return access !== undefined && othersOf(access).length === 0 && state.docker === null;
}

/**
 * If the node is installed with another address, ends all that listens there, and keeps its data. The
 * containers go too, because their ports and their name server have that address. The machine is
 * asked, and not the state, so that the next deploy finishes an interrupted change.
 */
export async function leaveFormerAddress(
  context: Context,
  connection: Connection,
  plan: NodeModel,
): Promise<void> {
  const paths = nodePaths(present(plan.data_dir, "data_dir"));
  const former = await readAccess(connection, paths);
  if (!former || `${former.cluster}/${former.node}` !== plan.id || former.api === plan.api) return;
  context.log.info(`node ${plan.name}: stopping at its former address`);
  await stopTasks(context, former);
  await stopNode(connection, { name: nameOf(plan), paths, dockerSocket: plan.docker_socket });
}

/** As before a shutdown: tasks get their grace period, and the drain ends when the agent restarts. */
async function stopTasks(context: Context, access: NodeAccess): Promise<void> {
  const { stopMs, pollMs, readMs } = context.providerData.nodeTiming;
  const client = ownClient(access);
  try {
    await client.drain(access.node, 0, { untilRestart: true, signal: AbortSignal.timeout(readMs) });
  } catch (error) {
    // The machine may have lost the old address already.
    context.log.warn(`node ${access.node}: its tasks are killed: ${String(error)}`);
    return;
  } finally {
    client.close();
  }
  // An interrupt here would leave the node drained and without tasks.
  const deadline = deadlineIn(stopMs, new AbortController().signal);
  while (!deadline.passed && (await askAgent(access, readMs))?.tasks !== 0)
    await pause(pollMs, deadline);
}
