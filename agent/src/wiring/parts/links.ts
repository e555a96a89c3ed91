/** Joins the core of links with `nft`, `ss`, Consul and Docker. */
import { instanceWatcher } from "../../adapters/consul/catalog/instances";
import { bridgesOf } from "../../adapters/docker/bridges";
import { runningContainers } from "../../adapters/docker/tasks/task-container";
import { nftTableWithState } from "../../adapters/firewall/nftables";
import { systemConnections } from "../../adapters/sockets/connections";
import { systemClock } from "../../adapters/system/clock";
import { isUnknownCall } from "../../api/grpc/call-failure";
import { serve } from "../../api/grpc/peer-server";
import { scopeService } from "../../api/grpc/scope-service";
import { networkFramework } from "../../frameworks/network/network";
import type { Tunnel } from "../../model/node/encryption";
import { linksTable } from "../../model/node/firewall";
import { metadataBlocks } from "../../model/node/metadata";
import { type ScopeAnswer, type ScopeQuestion, withoutEdges } from "../../model/node/scope-table";
import { subnetsByNode } from "../../model/node/subnet-holders";
import { isTerminal } from "../../model/task/task";
import { Links } from "../../node/links/links";
import { Refusals } from "../../node/links/refusals";
import { Resets } from "../../node/links/resets";
import { scopeWatcher } from "../../node/links/watch-scopes";
import type { ClusterNetwork } from "../../node/network/network";
import type { WatchScopes } from "../../ports/links";
import type { NodePart, PartContext } from "../part";

export interface LinksPart extends NodePart {
  readonly networkChanged: () => void;
}

export function linksPart(
  context: PartContext,
  network: ClusterNetwork,
  tunnel: () => Tunnel,
): LinksPart {
  const { config, log, disk, store } = context;
  const { cluster, node, address, docker, ports } = config;
  const common = { clock: systemClock, log, tasks: () => context.node().tasks() };
  const engine = { socket: docker.socket, cluster, node };
  const containerOf = runningContainers(engine);
  const refusals = new Refusals(
    { ...common, containerOf, report: (refused) => context.node().linksRefused(refused) },
    { cluster, node, address },
  );
  const onRequest = { consulPort: portOf(store.address), metadata: metadataBlocks };
  const links = new Links(
    {
      ...common,
      disk,
      table: nftTableWithState(linksTable(cluster, node)),
      watch: instanceWatcher(store),
      watchScopes: scopesOf(context),
      refused: (attempts, facts) => refusals.saw(attempts, facts),
      bridges: bridgesOf(engine),
      network: () => network.place(),
    },
    { cluster, node, address, dns: context.docker.dns, ...onRequest },
  );
  const subnets = () => subnetsByNode([tunnel().own, ...Object.values(tunnel().peers)]);
  const resets = new Resets(
    { ...common, connections: systemConnections, containerOf, subnets },
    { cluster, node, address, apiPort: ports.api },
  );
  return {
    services: [
      serve(scopeService, {
        Scopes: async (question, from) =>
          context.peers.asMaster().commandsOf(networkFramework).scopes(from, question),
      }),
    ],
    start: () => links.start(),
    afterStart: () => resets.start(),
    stop: (ending) => {
      resets.stop();
      refusals.stop();
      return links.stop(ending);
    },
    beforeTaskStarts: (spec) => links.beforeStart(spec),
    memberChanged: (member, status) => resets.seen(member, status),
    taskChanged: ({ spec, status }) => {
      if (spec.address !== undefined && isTerminal(status.state)) links.networkChanged();
    },
    networkChanged: () => links.networkChanged(),
  };
}

function scopesOf({ log, peers }: PartContext): WatchScopes {
  const client = peers.client(scopeService);
  const ofOlderMaster = { digest: "older", table: withoutEdges };
  const ask = (master: string, question: ScopeQuestion): Promise<ScopeAnswer> =>
    client.call(master, "Scopes", question).catch((error: unknown) => {
      // Tasks must start while a cluster moves up, and only a newer master has a table.
      if (isUnknownCall(error) && question.has === undefined) return { news: ofOlderMaster };
      throw error;
    });
  return scopeWatcher({ clock: systemClock, log, master: () => peers.master(), ask });
}

/** undefined: the URL has port 80 or 443, which every task reaches. */
function portOf(url: string): number | undefined {
  return Number(new URL(url).port) || undefined;
}
