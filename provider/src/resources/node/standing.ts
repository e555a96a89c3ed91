import { askAgents } from "./ask-agents";
import { othersOf } from "./node-access";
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
  if (!access) return undefined;
  return askAgents(
    access,
    { apis: othersOf(access), withinMs },
    async (client, call): Promise<Standing> => {
      const node = await client.findNode(access.node, call);
      if (!node) return "forgotten";
      if (node.attached || node.status === "alive" || node.status === "suspect") return "alive";
      // The master lists a forgotten node for as long as the mesh remembers it.
      return node.gone ? "forgotten" : "dead";
    },
  );
}
