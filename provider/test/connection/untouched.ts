/**
 * Attributes for each node that a test installs through an sshd of this machine. The defaults for a
 * server would change this machine's packet rules, routes and packages.
 */
export const untouched = { without: ["firewall"], prepare: false };
