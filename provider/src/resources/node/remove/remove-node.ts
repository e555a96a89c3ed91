import { InstallError, Keeper, reasonOf } from "../../../connection";
import type { Connection, NodePaths } from "../../../connection";
import type { Deadline } from "../../waiting";
import { drainNode } from "./drain-node";
import { forgetNode } from "./forget-node";
import { awaitImagesElsewhere } from "./kept-images";
import { refuseWithVolumes } from "./kept-volumes";
import { askAgent } from "../ask-agents";
import { ownClient, readAccess } from "../node-access";
import type { NodeAccess } from "../node-access";
import type { Removal } from "./removal";

export interface RemoveOptions extends Removal {
  readonly connection: Connection;
  readonly paths: NodePaths;
  /** Removes the remains of the node from its machine, whatever state it is in. */
  readonly takeOff: () => Promise<void>;
  /**
   * Starts the deadline. Called late, so that a login or the wait for a free slot does not count.
   */
  readonly deadline: () => Deadline;
  /**
   * The point of no return: the user's interrupt is ignored afterwards, and each step has its own
   * limit.
   */
  readonly commit: () => void;
}

/**
 * Takes a node out of its cluster, then removes it from its machine. The steps in the cluster are
 * optional, and each has a limit; the removal
 * from the machine happens whatever their result. This also works after an interrupted create or
 * remove.
 * @throws PluginError after an interrupt or the deadline, if the node has not begun to leave: then
 * it is still complete
 */
export async function removeNode(options: RemoveOptions): Promise<void> {
  const { connection, name, paths, timing } = options;
  const access = await readAccess(connection, paths);
  const isOurs = access?.cluster === name.cluster && access.node === name.node;
  const { agentPid } = await new Keeper(connection, paths, name).look();
  const agent =
    isOurs && agentPid !== undefined ? await askAgent(access, timing.readMs) : undefined;
  if (access && !isOurs)
    throw new InstallError(
      "remove the node",
      `${paths.directory} now belongs to node '${access.node}' of cluster '${access.cluster}'; nothing was removed from it`,
    );
  await refuseWithVolumes(access);
  const deadline = options.deadline();
  if (access && agent) {
    await drainNode({ ...options, deadline, access }, agent.tasks);
    await awaitImagesElsewhere({ ...options, deadline, access });
  }
  deadline.throwIfInterrupted();
  options.commit();
  if (access && agent) await leaveCluster(options, access);
  options.info(`removing the node from ${connection.description}`);
  await options.takeOff();
  // Last, because an agent that still runs would join the cluster again.
  if (access) await forgetNode(options, access);
}

async function leaveCluster(options: RemoveOptions, access: NodeAccess): Promise<void> {
  const { connection, name, paths, timing, note, info } = options;
  const own = ownClient(access);
  info("leaving the cluster");
  try {
    await own
      .leave({ stopTasks: true }, { signal: AbortSignal.timeout(timing.leaveMs) })
      .catch((error: unknown) => {
        note(`could not leave: ${reasonOf(error)}`);
      });
    if (!(await new Keeper(connection, paths, name).waitForEnd(timing.leaveMs)))
      note(
        `the agent did not end within ${timing.leaveMs / 1000} s after it was asked to; it is killed`,
      );
  } finally {
    own.close();
  }
}

/**
 * Removes a node whose machine does not run, so that its agent cannot leave the cluster by itself.
 */
export async function removeLostNode(
  options: Omit<RemoveOptions, "connection" | "paths">,
  access: NodeAccess | undefined,
): Promise<void> {
  await refuseWithVolumes(access);
  options.deadline().throwIfInterrupted();
  options.commit();
  await options.takeOff();
  if (access) await forgetNode(options, access);
}
