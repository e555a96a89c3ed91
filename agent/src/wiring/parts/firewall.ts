/** Joins the firewall's core with `nft`, Docker and the agent's configuration. */
import { isIPv4 } from "node:net";
import { consulPortsOf } from "../../adapters/consul/process/managed-consul";
import { bridgesOf } from "../../adapters/docker/bridges";
import { readEphemeralPorts } from "../../adapters/firewall/ephemeral-ports";
import { hostFirewall } from "../../adapters/firewall/host-firewall";
import { hearKnocks, knocker } from "../../adapters/firewall/knock";
import { nftTable } from "../../adapters/firewall/nftables";
import { systemClock } from "../../adapters/system/clock";
import { taskPorts } from "../../adapters/system/machine";
import { membershipPresets } from "../../cluster/membership/options";
import type { AgentConfig } from "../../contract/index";
import { aliasNetwork, subnetNetwork } from "../../model/node/alias-network";
import { firewallTable, usualSshPort } from "../../model/node/firewall";
import { Firewall, type FirewallOptions } from "../../node/firewall/firewall";
import { HostOpenings } from "../../node/firewall/host-openings";
import { removeFormerRules } from "../../node/firewall/kept-facts";
import type { NodePart, PartContext } from "../part";

/**
 * Sets the node's rules, or removes those of a firewall that was switched off. With `prepare` it also
 * opens the machine's own firewall.
 */
export async function firewallPart(context: PartContext): Promise<NodePart> {
  const { config, disk, log, hasRunBefore } = context;
  const world = { disk, log };
  const { address, node, ports, tls, docker } = config;
  const name = firewallTable(config.cluster, node);
  const opens = config.opensHostFirewall === true;
  if (!config.firewall) await removeFormerRules(world, nftTable(name), { keepsFacts: opens });
  if (!config.firewall && !opens) return {};
  const table = config.firewall && nftTable(name);
  const terms = { address, apiPort: ports.api, ownPorts: ownPortsOf(config) };
  const openings = opens ? new HostOpenings(systemClock, hostFirewall(name), terms) : undefined;
  const knock = knocker({
    tls,
    address,
    port: ports.api,
    removed: () => context.node().noteRemoval(),
  });
  const bridges = bridgesOf({ socket: docker.socket, node });
  const firewall = new Firewall(
    { ...world, clock: systemClock, table, openings, knock, bridges },
    optionsOf(config, hasRunBefore),
  );
  await firewall.close();
  return {
    api: {
      greeted: hearKnocks(
        tls,
        (from) => firewall.admit(from),
        (...shown) => context.node().refuses(...shown),
      ),
    },
    start: () => firewall.follow(context.node()),
    stop: () => firewall.stop(),
    beforeTaskStarts: (spec) => firewall.beforeStart(spec),
    memberChanged: ({ mesh }) => firewall.seen(mesh.address),
  };
}

function optionsOf(config: AgentConfig, hasRunBefore: boolean): FirewallOptions {
  const { address, ports, docker } = config;
  const { allow = [], sshPort = usualSshPort } = config.firewall ?? {};
  return {
    address,
    allow,
    // A router may forward the deploy's port to the usual one.
    doors: [usualSshPort, sshPort, ports.api],
    ownPorts: ownPortsOf(config),
    ranges: config.resources.ports ?? [taskPorts],
    ephemeralPorts: readEphemeralPorts(),
    voters: Object.values(config.voters).filter((host) => isIPv4(host)),
    network: docker.network ?? "bridge",
    ownNetworks: [aliasNetwork(config), subnetNetwork(config)],
    // One member finds the node in the first interval, and tells of all others in the second.
    learnMs: hasRunBefore ? 2 * membershipPresets[config.preset].stateIntervalMs : 0,
  };
}

function ownPortsOf({ ports, consul }: AgentConfig): number[] {
  return [ports.grpc, ports.mesh, ...(consul.mode === "managed" ? consulPortsOf(consul) : [])];
}
