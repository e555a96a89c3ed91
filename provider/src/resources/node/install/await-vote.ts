import type { NodeTiming } from "../../provider-data";
import { areSettled } from "../../settled-voters";
import { pause } from "../../waiting";
import type { Deadline } from "../../waiting";
import { ownClient } from "../node-access";
import type { NodeAccess } from "../node-access";

export interface AwaitVoteOptions {
  readonly access: NodeAccess;
  readonly timing: NodeTiming;
  readonly deadline: Deadline;
}

/** The state at the deadline. */
export interface Unsettled {
  readonly isVoter: boolean;
  /** The reason why the master still waits. */
  readonly waits: string;
}

/**
 * Waits until a new voter of a running cluster counts, for which it must be healthy for ten
 * seconds. Also waits until the voters that it replaces no longer count, because the next apply may
 * remove another one.
 */
export async function awaitVote(options: AwaitVoteOptions): Promise<Unsettled | undefined> {
  const { access, timing, deadline } = options;
  const client = ownClient(access);
  let waits = "the master gives no reason";
  let isVoter = false;
  try {
    while (!deadline.signal.aborted) {
      try {
        const [view, nodes] = await Promise.all([client.voters(), client.nodes()]);
        isVoter = view.voters.find(({ name }) => name === access.node)?.state !== "joining";
        const known = nodes.map(({ name }) => name);
        if (isVoter && areSettled(view, known)) return undefined;
        waits = view.doing ?? waits;
      } catch {
        // The master may be changing, so the next round asks again.
      }
      await pause(timing.pollMs, deadline);
    }
  } finally {
    client.close();
  }
  deadline.throwIfInterrupted();
  return { isVoter, waits };
}
