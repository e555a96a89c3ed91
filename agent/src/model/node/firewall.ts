/** The facts about a node's firewall that the agent and the installer share. */
export const firewall = {
  /** `nft` lies in an sbin folder, which the PATH of cron and of SSH commands may lack. */
  path: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
  /** The agent writes this file in its state folder before it sets any rule. */
  file: "firewall",
} as const;

/**
 * Each node has a table of its own, because several agents can share a machine. The names of
 * clusters and nodes have no underscore, so no two nodes get the same table.
 */
export function firewallTable(cluster: string, node: string): string {
  return `covey_${cluster}_${node}`;
}

/** A load balancer's service keeps the load balancer's attributes in this variable, as JSON. */
export const balancerAttributesVariable = "COVEY_LOAD_BALANCER";
