/** Joins the core of links with `nft`, `ss`, Consul and Docker. */
import { instanceWatcher } from "../../adapters/consul/catalog/instances";
import { bridgesOf } from "../../adapters/docker/bridges";
import { runningContainers } from "../../adapters/docker/tasks/task-container";
import { nftTableWithState } from "../../adapters/firewall/nftables";
import { systemConnections } from "../../adapters/sockets/connections";
import { systemClock } from "../../adapters/system/clock";
import { linksTable } from "../../model/node/firewall";
import { Links } from "../../node/links/links";
import { Refusals } from "../../node/links/refusals";
import { Resets } from "../../node/links/resets";
import type { NodePart, PartContext } from "../part";

export function linksPart(context: PartContext): NodePart {
  const { config, log, disk, store } = context;
  const { cluster, node, address, docker, ports } = config;
  const common = { clock: systemClock, log, tasks: () => context.node().tasks() };
  const engine = { socket: docker.socket, cluster, node };
  const containerOf = runningContainers(engine);
  const refusals = new Refusals(
    { ...common, containerOf, report: (refused) => context.node().linksRefused(refused) },
    { cluster, node, address },
  );
  const links = new Links(
    {
      ...common,
      disk,
      table: nftTableWithState(linksTable(cluster, node)),
      watch: instanceWatcher(store),
      refused: (attempts, facts) => refusals.saw(attempts, facts),
      bridges: bridgesOf(engine),
    },
    { cluster, node, address },
  );
  const resets = new Resets(
    { ...common, connections: systemConnections, containerOf },
    { cluster, node, address, apiPort: ports.api },
  );
  return {
    start: () => links.start(),
    afterStart: () => resets.start(),
    stop: (ending) => {
      resets.stop();
      refusals.stop();
      return links.stop(ending);
    },
    beforeTaskStarts: (spec) => links.beforeStart(spec),
    memberChanged: (member, status) => resets.seen(member, status),
  };
}
