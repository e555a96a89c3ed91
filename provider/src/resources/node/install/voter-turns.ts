import { KeyedMutex, reasonOf } from "../../../connection";
import { PluginError } from "../../../plugin";
import { describeDuration, pause } from "../../waiting";
import type { Deadline } from "../../waiting";
import { askAgent } from "../ask-agents";
import { ownClient } from "../node-access";
import type { NodeAccess } from "../node-access";

interface Turn {
  /** The voter before its update. */
  readonly access: NodeAccess;
  readonly timing: { readonly pollMs: number; readonly readMs: number };
  /** Starts the deadline for the voter's Consul. */
  readonly deadline: () => Deadline;
  readonly signal: AbortSignal;
}

/**
 * Updates the running voters of a cluster one at a time, whatever Terraform's parallelism is. The
 * master and Consul then keep their majority while agents restart.
 */
export class VoterTurns {
  readonly #turns = new KeyedMutex();
  /** By cluster: the voter whose update failed. */
  readonly #failed = new Map<string, string>();

  /** @throws PluginError if another voter's update has failed, or Consul does not come back */
  async take(turn: Turn, update: () => Promise<void>): Promise<void> {
    const { access, timing } = turn;
    // Clusters of the same name differ in their authority.
    const { ca: cluster, node } = access;
    // A voter that is down may need the others at the same time, to form a majority.
    if (!(await askAgent(access, timing.readMs))) return update();
    return this.#turns.take(cluster, async () => {
      turn.signal.throwIfAborted();
      const failed = this.#failed.get(cluster) ?? node;
      if (failed !== node) throw leftAlone(node, failed);
      this.#failed.set(cluster, node);
      const hadConsul = (await consulFault(access)) === undefined;
      await update();
      if (hadConsul) await awaitConsul(turn);
      this.#failed.delete(cluster);
    });
  }
}

function leftAlone(node: string, failed: string): PluginError {
  return new PluginError(
    `Node '${node}' was not updated`,
    `The update of voter '${failed}' has failed, and the cluster could lose its majority with another. Node '${node}' runs on as it was. Correct the error of '${failed}' and apply again.`,
  );
}

/** An agent attaches to the master before its restarted Consul has found the leader. */
async function awaitConsul({ access, timing, deadline: begin }: Turn): Promise<void> {
  const deadline = begin();
  for (;;) {
    const fault = await consulFault(access);
    if (fault === undefined) return;
    deadline.throwIfInterrupted();
    if (deadline.passed)
      throw new PluginError(
        `Consul of node '${access.node}' did not come back`,
        `After ${describeDuration(deadline.ms)}: ${fault}. The agent's log says more. Correct the cause and apply again.`,
      );
    await pause(timing.pollMs, deadline);
  }
}

/** undefined: the node's Consul answers and has a leader. */
async function consulFault(access: NodeAccess): Promise<string | undefined> {
  const client = ownClient(access);
  try {
    return (await client.status()).consul;
  } catch (error) {
    return reasonOf(error);
  } finally {
    client.close();
  }
}
