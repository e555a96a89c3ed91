/** Docker's chains with a rule for each container or published port, as `TABLE CHAIN`. */
const perContainer = /^(\S+ DOCKER|nat POSTROUTING|raw PREROUTING|docker-bridges \S+)$/;
const namesContainer = /dport|(daddr|-d) [\d.]+(\/32)? /;
/** Covey repairs its own tables, and fail2ban changes its chains all day. */
const ignored = /^covey_|(^| )f2b-/;

/**
 * The lines of `nft list ruleset` or `iptables-save`, without those that come and go in a machine's
 * ordinary work.
 * @param otherBridges the interfaces of Docker networks that this node's tasks do not use
 */
export function lastingRules(listing: string, otherBridges: readonly string[]): string {
  const others = new Set(otherBridges);
  let [table, chain] = ["", ""];
  const isLasting = (line: string): boolean => {
    const opened = /^(?:table \S+ |\*)(\S+)/.exec(line)?.[1];
    if (opened !== undefined) [table, chain] = [opened, ""];
    chain = /^(?:chain |-A |:)(\S+)/.exec(line)?.[1] ?? chain;
    const place = `${table} ${chain}`;
    if (/^(#|}?$|COMMIT)/.test(line) || ignored.test(place)) return false;
    if (perContainer.test(place) && namesContainer.test(line)) return false;
    return !`${chain} ${line}`.split(/[\s"]+|__/).some((word) => others.has(word));
  };
  return listing
    .split("\n")
    .map((line) => line.replace(/\[\d+:\d+\]| packets \d+ bytes \d+/g, "").trim())
    .filter(isLasting)
    .join("\n");
}
