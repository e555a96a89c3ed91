/**
 * Docker's iptables drop packets that another machine sends to a container's own address. Two rules
 * let those of the tunnel pass. The agent and the installer share this.
 */
import { clusterNetwork } from "./cluster-network";
import type { RunProgram } from "./host-firewall";
import { wireguard } from "./wireguard";

const fromTunnel = `-i ${wireguard.device}`;

/** In the spelling of `iptables -S`. `own` finds the rule of any subnet. */
const openings = [
  {
    table: "filter",
    chain: "DOCKER-USER",
    ruleOf: () => `${fromTunnel} -o ${clusterNetwork.bridge} -j ACCEPT`,
    own: new RegExp(`${fromTunnel} -o ${clusterNetwork.bridge} -j ACCEPT$`, "gm"),
  },
  // Docker 28 drops them here, if an older Docker has made the network.
  {
    table: "raw",
    chain: "PREROUTING",
    ruleOf: (subnet: string) => `-d ${subnet} ${fromTunnel} -j ACCEPT`,
    own: new RegExp(`-d \\S+ ${fromTunnel} -j ACCEPT$`, "gm"),
  },
] as const;

/**
 * Adds what is missing, and leaves all other rules alone.
 * @param subnet undefined: removes the rules
 */
export async function setDockerOpenings(run: RunProgram, subnet?: string): Promise<void> {
  for (const { table, chain, ruleOf, own } of openings) {
    const iptables = (action: string, ...rule: readonly string[]): Promise<string> =>
      run("iptables", "--wait", "-t", table, action, chain, ...rule);
    // Without the program or the chain, Docker has no rule there either.
    const listing = await iptables("-S").catch(() => "");
    if (listing === "") continue;
    const present: readonly string[] = listing.match(own) ?? [];
    const wanted = subnet === undefined ? [] : [ruleOf(subnet)];
    for (const rule of wanted.filter((one) => !present.includes(one)))
      await iptables("-I", ...rule.split(" "));
    for (const rule of present.filter((one) => !wanted.includes(one)))
      await iptables("-D", ...rule.split(" "));
  }
}
