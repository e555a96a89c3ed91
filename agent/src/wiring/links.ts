/** Joins the core of links with `nft`, `ss`, Consul and Docker. */
import { instanceWatcher } from "../adapters/consul/catalog/instances";
import type { ConsulStoreOptions } from "../adapters/consul/store/store";
import { bridgesOf } from "../adapters/docker/bridges";
import { runningContainers } from "../adapters/docker/tasks/task-container";
import { nftTable } from "../adapters/firewall/nftables";
import { systemConnections } from "../adapters/sockets/connections";
import { systemClock } from "../adapters/system/clock";
import type { AgentConfig } from "../contract/index";
import { linksTable } from "../model/node/firewall";
import { Links, type LinksWorld } from "../node/links/links";
import { Resets } from "../node/links/resets";
import type { Disk } from "../ports/disk";
import type { TaskFirewall } from "../ports/firewall";

/** @param config its `address` is the node's IPv4 address */
export function linksOf(
  config: AgentConfig,
  consul: ConsulStoreOptions,
  disk: Disk,
  tasks: LinksWorld["tasks"],
): { readonly links: Links; readonly resets: Resets } {
  const { cluster, node, address, docker, ports } = config;
  const common = { clock: systemClock, log: consul.log, tasks };
  const engine = { socket: docker.socket, cluster, node };
  return {
    links: new Links(
      {
        ...common,
        disk,
        table: nftTable(linksTable(cluster, node)),
        watch: instanceWatcher(consul),
        bridges: bridgesOf(engine),
      },
      { cluster, node, address },
    ),
    resets: new Resets(
      { ...common, connections: systemConnections, containerOf: runningContainers(engine) },
      { cluster, node, address, apiPort: ports.api },
    ),
  };
}

export function rulesOfTasks(...parts: readonly (TaskFirewall | undefined)[]): TaskFirewall {
  return {
    beforeStart: async (spec) => {
      for (const part of parts) await part?.beforeStart(spec);
    },
  };
}
