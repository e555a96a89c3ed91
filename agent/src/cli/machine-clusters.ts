import { dirname, join } from "node:path";
import { endpointsIn, parseAgentFile, trustedBy } from "./agent-file";
import type { ClusterPlace } from "./cluster-place";
import type { Look } from "./look";

/** Where `covey_node` puts its nodes by default, in CLUSTER/NODE. */
export const nodesFolder = "/var/lib/covey";

/** The clusters of the nodes on this machine whose configurations this user may read. */
export function machineClusters(look: Look): readonly ClusterPlace[] {
  return look.names(nodesFolder).flatMap((cluster) => {
    const folder = join(nodesFolder, cluster);
    const nodes = look.names(folder).flatMap((node) => nodeAt(join(folder, node), look));
    return mergedByAuthority(nodes);
  });
}

function nodeAt(folder: string, look: Look): ClusterPlace[] {
  const file = join(folder, "agent.json");
  const text = look.text(file);
  if (text === undefined) return [];
  try {
    const config = parseAgentFile(text, file);
    const { cluster: name, token } = config;
    const ca = trustedBy(config, (path) => look.text(path));
    return [{ name, source: dirname(folder), endpoints: endpointsIn(config), token, ca }];
  } catch {
    look.failures.push(`${file}, which this version cannot read as a configuration`);
    return [];
  }
}

function mergedByAuthority(nodes: readonly ClusterPlace[]): ClusterPlace[] {
  const clusters = new Map<string, ClusterPlace>();
  for (const node of nodes) {
    const known = clusters.get(node.ca);
    const endpoints = new Set([...(known?.endpoints ?? []), ...node.endpoints]);
    clusters.set(node.ca, { ...node, endpoints: [...endpoints] });
  }
  return [...clusters.values()];
}
