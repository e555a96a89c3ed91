import { setTimeout as sleep } from "node:timers/promises";
import { isMissing } from "../../../client";
import { beginningMs, reasonOf } from "../../../connection";
import { clusterClient, othersOf } from "../node-access";
import type { NodeAccess } from "../node-access";
import type { Removal } from "./removal";

const probeMs = 1000;

/**
 * Revokes the certificate of a node that has left, and makes the others forget it; call it last, because a running agent would
 * join again. If the node was the master, the others first elect a new one. If too few voters are
 * left for that, the whole cluster is being destroyed, and nobody has to forget anything. The time
 * limit is separate, because even a late or interrupted destroy must not leave a dead node in the
 * list.
 */
export async function forgetNode(
  { name, timing, info, note, warn }: Removal,
  access: NodeAccess,
): Promise<void> {
  if (othersOf(access).length === 0) return;
  info("telling the cluster to forget the node");
  const client = clusterClient(access, othersOf(access));
  const end = performance.now() + timing.forgetMs;
  // A node of the same name that this deploy makes has a later certificate.
  const beforeMs = beginningMs(performance.timeOrigin);
  let why: unknown = "there was no time to ask";
  try {
    while (performance.now() < end) {
      if (!(await canElect(access))) {
        note(
          "the cluster is not told to forget the node, because too few voters are left to elect a master",
        );
        return;
      }
      try {
        // An agent of 0.5.0 lacks this route.
        await client.revokeNode(name.node, { beforeMs }).catch((error: unknown) => {
          if (!isMissing(error)) throw error;
        });
        await client.forget(name.node);
        return;
      } catch (error) {
        if (isMissing(error)) return;
        why = error;
      }
      await sleep(timing.pollMs);
    }
    warn(
      `Node '${name.node}' was removed, but its cluster still lists it`,
      `The cluster did not forget the node within ${timing.forgetMs / 1000} s: ${reasonOf(why)}. The node gets no tasks; 'covey forget ${name.node}' removes it from the list.`,
    );
  } finally {
    client.close();
  }
}

/**
 * Whether a majority of the voters is alive without this node, according to the first voter that
 * answers.
 */
async function canElect(access: NodeAccess): Promise<boolean> {
  const clients = othersOf(access).map((api) => clusterClient(access, [api], probeMs));
  try {
    const { voters } = await Promise.any(clients.map((client) => client.status()));
    const alive = voters.filter(({ name, status }) => status === "alive" && name !== access.node);
    return alive.length > voters.length / 2;
  } catch {
    return false;
  } finally {
    for (const client of clients) client.close();
  }
}
