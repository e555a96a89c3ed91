import { clusterClient, othersOf } from "./node-access";
import type { NodeAccess } from "./node-access";

/** Dead: the node may come back. Forgotten: an operator has declared it gone, or it never joined. */
export type Standing = "alive" | "dead" | "forgotten";

/**
 * Asks the master for a node's standing, through the other voters.
 * @returns undefined: no master can be asked
 */
export async function standingOf(
  access: NodeAccess | undefined,
  withinMs: number,
): Promise<Standing | undefined> {
  if (!access || othersOf(access).length === 0) return undefined;
  const client = clusterClient(access, othersOf(access));
  try {
    const node = await client.findNode(access.node, { signal: AbortSignal.timeout(withinMs) });
    if (!node) return "forgotten";
    if (node.attached || node.status === "alive" || node.status === "suspect") return "alive";
    // The master lists a forgotten node for as long as the mesh remembers it.
    return node.gone ? "forgotten" : "dead";
  } catch {
    return undefined;
  } finally {
    client.close();
  }
}
