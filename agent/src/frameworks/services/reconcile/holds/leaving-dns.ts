import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";

const checkMs = 500;

/**
 * A load balancer serves on a draining node until resolvers have dropped that node's address, or
 * until the drain's deadline ends it.
 */
export function leavingDns({ service: { spec }, counts, cluster, at }: Sight): Hold | undefined {
  if (!spec.dns || cluster.nodes.draining.size === 0) return undefined;
  const nodes = cluster.master?.leavingDns?.(spec) ?? [];
  if (nodes.length === 0) return undefined;
  const keeps = new Set([...counts.instances.values()].filter(({ node }) => nodes.includes(node)));
  return { reason: "dns", blocks: [], keeps, againMs: at.nowMs + checkMs };
}
