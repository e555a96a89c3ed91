import { InstallError } from "../../../connection";
import { PluginError } from "../../../plugin";
import { deadlineIn, pause } from "../../waiting";
import type { Deadline } from "../../waiting";
import { withWayOut } from "../lost-node";
import type { NodeAccess } from "../node-access";
import { type Standing, standingOf } from "../standing";
import { isUnreached } from "../unreached";
import type { Removal } from "./removal";

const retryMs = 5_000;

/**
 * Removes a node whose machine may be lost. A forgotten node is given up at the first error,
 * whatever answers at its address. A dead one gets `lostMs`: the mesh declares a node dead within
 * seconds, but a machine that restarts or is cut off for a minute is much more common than a
 * destroyed one. During all that time the master must report the node as dead.
 * @param access undefined: the cluster cannot be asked
 * @returns why the node is given up, and its files stay on its machine; undefined: it is removed
 * @throws PluginError if the master reports otherwise or cannot be asked
 */
export async function removeUnlessLost(
  removal: Removal,
  access: NodeAccess | undefined,
  interrupt: AbortSignal,
  remove: () => Promise<void>,
): Promise<string | undefined> {
  const { readMs, lostMs } = removal.timing;
  // Ask while the machine is dialled, which may take 20 s: if the whole cluster is destroyed,
  // nobody may be left to ask later.
  let asked = standingOf(access, readMs);
  let patience: Deadline | undefined;
  for (;;)
    try {
      await remove();
      return undefined;
    } catch (error) {
      if (!(error instanceof InstallError) || interrupt.aborted) throw error;
      const standing = await asked;
      if (standing === "forgotten") return `${error.message}. The cluster has forgotten the node`;
      if (!isUnreached(error)) throw withWayOut(error, removal.name.node, standing);
      if (standing !== "dead") throw refusal(removal, error, standing);
      if (patience?.passed === true)
        return `The machine could not be reached for ${lostMs / 1000} s, and the cluster considers the node dead, so the cluster was told to forget it`;
      patience ??= deadlineIn(lostMs, interrupt);
      removal.info(
        `its machine cannot be reached, and the cluster considers the node dead; the node is given up unless the machine comes back within ${lostMs / 1000} s of the first attempt`,
      );
      await pause(retryMs, patience);
      patience.throwIfInterrupted();
      asked = standingOf(access, readMs).then((now) => now ?? standing);
    }
}

function refusal(
  { name: { cluster, node } }: Removal,
  error: InstallError,
  standing: Standing | undefined,
): PluginError {
  const why = standing
    ? "The cluster still considers the node alive: it runs, or died within the last seconds. Make its machine reachable, then destroy the node again."
    : `No master of cluster '${cluster}' could be asked whether the node is gone for good. Destroy the node again when its machine or a master can be reached. If both are lost, 'terraform state rm' with the resource's address removes the node from the state.`;
  return new PluginError(
    `Node '${node}' cannot be removed: its machine cannot be reached`,
    `${error.message}. ${why} Nothing was removed.`,
    ["ssh"],
    { cause: error },
  );
}
