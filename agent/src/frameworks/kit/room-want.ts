import { evenRank, withTasks } from "../../model/sharing/rank";
import {
  noResources,
  normalisePorts,
  type Resources,
  singlePort,
} from "../../model/sharing/resources";
import type { RankNode } from "../../model/sharing/room-want";
import type { Need } from "./need";
import type { NodeFacts } from "./node-facts";
import type { KnownNodes } from "./nodes";
import { Placing, type PlacingTerms, type Room, unranked } from "./placement";
import { fixedPort } from "./ports";

/** The resources that a node must have free for one task. */
export function resourcesOf(need: Need, { isInRange }: NodeFacts): Resources {
  const { cpus, memMiB, gpus = 0, ports, network } = need;
  if (ports.length === 0) return { ...noResources, cpus, memMiB, gpus };
  const fixed = ports.flatMap((port) => fixedPort(port, network) ?? []).filter(isInRange);
  return { ...noResources, cpus, memMiB, gpus, ports: normalisePorts(fixed.map(singlePort)) };
}

/** Ranks nodes by the rules of an offer, as if a task ran on each of the `planned` nodes already. */
export function rankerOf(
  nodes: Pick<KnownNodes, "fit" | "draining">,
  planned: readonly string[],
  termsOf: (rooms: readonly Room[]) => PlacingTerms<Room>,
): RankNode {
  const open = [...nodes.fit].filter(([node]) => !nodes.draining.has(node));
  const terms = termsOf(
    open.map(([node, attributes]) => ({
      node,
      attributes,
      free: noResources,
      nextPort: 0,
      ...unranked,
    })),
  );
  const placing = new Placing(terms);
  const allowed = new Map(terms.rooms.map((room) => [room.node, room]));
  const more = new Map<string, number>();
  for (const node of planned) {
    more.set(node, (more.get(node) ?? 0) + 1);
    placing.count({ node, attributes: nodes.fit.get(node) ?? {} });
  }
  return (node, free) => {
    const room = allowed.get(node);
    if (!room || !placing.takes({ ...room, free })) return undefined;
    return withTasks(terms.rankOf?.(node) ?? evenRank, more.get(node) ?? 0);
  };
}
