/** The facts about a node's firewall that the agent and the installer share. */
export const firewall = {
  /** `nft` lies in an sbin folder, which the PATH of cron and of SSH commands may lack. */
  path: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
  /**
   * A command for `sh` that loads the rules on its input. A child of Node.js has a socket as input,
   * which nftables 1.0.9 refuses, so `cat` puts a pipe between. A file would fail on a full disk.
   * Killing the shell would leave `nft` to load outdated rules later, so `nft` has its own timeout.
   */
  load: "cat | timeout 30 nft -f -",
  /** The agent writes this file in its state folder before it sets any rule. */
  file: "firewall",
} as const;

export const usualSshPort = 22;

const octet = /(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)/.source;
const ipv4Network = new RegExp(`^(${octet}\\.){3}${octet}(/(3[0-2]|[12]?\\d))?$`);
const ipv6Network = /^([\da-f:.]+)(\/(12[0-8]|1[01]\d|[1-9]?\d))?$/i;

/** An entry of the firewall's `allow`. The provider checks it too, and does not load zod. */
export const allowedNetwork = {
  rule: "an address or a network such as 10.1.0.0/16 or fd00::/8",
  test: (text: string): boolean =>
    ipv4Network.test(text) || URL.canParse(`http://[${ipv6Network.exec(text)?.[1] ?? ""}]`),
  atMost: 1000,
} as const;

/**
 * Each node has a table of its own, because several agents can share a machine. The names of
 * clusters and nodes have no underscore, so no two nodes get the same table.
 */
export function firewallTable(cluster: string, node: string): string {
  return `covey_${cluster}_${node}`;
}

/** The agent writes this file in its state folder before it sets the rules of links. */
export const linksFile = "links";

/** Links have a table of their own, because they also work without a firewall. */
export function linksTable(cluster: string, node: string): string {
  return `${firewallTable(cluster, node)}_links`;
}
