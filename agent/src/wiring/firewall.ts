/** Joins the firewall's core with `nft`, Docker and the agent's configuration. */
import { isIPv4 } from "node:net";
import { consulPortsOf } from "../adapters/consul/process/managed-consul";
import { bridgesOf } from "../adapters/docker/bridges";
import { knocker } from "../adapters/firewall/knock";
import { nftTable } from "../adapters/firewall/nftables";
import { systemClock } from "../adapters/system/clock";
import { taskPorts } from "../adapters/system/machine";
import { membershipPresets } from "../cluster/membership/options";
import type { AgentConfig } from "../contract/index";
import { firewallTable } from "../model/node/firewall";
import { Firewall } from "../node/firewall/firewall";
import { removeFormerRules } from "../node/firewall/kept-facts";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";

const usualSshPort = 22;

/**
 * Sets the node's rules, or removes those of a firewall that was switched off.
 * @param config its `address` is the node's IPv4 address
 */
export async function closePorts(
  config: AgentConfig,
  world: { readonly disk: Disk; readonly log: Log; readonly hasRunBefore: boolean },
): Promise<Firewall | undefined> {
  const { address, node, ports, tls, docker, consul } = config;
  const table = nftTable(firewallTable(config.cluster, node));
  if (!config.firewall) {
    await removeFormerRules(world, table);
    return undefined;
  }
  const { allow, sshPort = usualSshPort } = config.firewall;
  const knock = knocker({ tls, address, port: ports.api });
  const bridges = bridgesOf({ socket: docker.socket, node });
  const firewall = new Firewall(
    { ...world, clock: systemClock, table, knock, bridges },
    {
      address,
      allow,
      // A router may forward the deploy's port to the usual one.
      doors: [usualSshPort, sshPort, ports.api],
      ownPorts: [
        ports.grpc,
        ports.mesh,
        ...(consul.mode === "managed" ? consulPortsOf(consul) : []),
      ],
      ranges: config.resources.ports ?? [taskPorts],
      voters: Object.values(config.voters).filter((host) => isIPv4(host)),
      network: docker.network ?? "bridge",
      // One member finds the node in the first interval, and tells of all others in the second.
      learnMs: world.hasRunBefore ? 2 * membershipPresets[config.preset].stateIntervalMs : 0,
    },
  );
  await firewall.close();
  return firewall;
}
