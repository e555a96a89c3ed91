import { join } from "node:path";
import { openShelf } from "../../adapters/disk/shelf";
import { connectMeters } from "../../adapters/docker/tasks/meters";
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { balancerReports } from "../../adapters/haproxy/reports";
import { systemClock } from "../../adapters/system/clock";
import { historyService } from "../../api/grpc/history-service";
import { serve } from "../../api/grpc/peer-server";
import { NodeHistory } from "../../node/history/node-history";
import type { AskRecentCounts, ServiceTotals } from "../../ports/history";
import type { NodePart, PartContext } from "../part";

export interface HistoryPart extends NodePart {
  readonly recentCounts: AskRecentCounts;
  readonly totals: () => Promise<readonly ServiceTotals[]>;
}

/** The usage and the requests of services: this node's on others, and others' here. */
export function historyPart({ config, docker, log, peers, node }: PartContext): HistoryPart {
  const shelf = (folder: string) => openShelf(join(config.dataDir, folder));
  const client = peers.client(historyService);
  const history = new NodeHistory({
    self: docker.node,
    clock: systemClock,
    log,
    members: () => peers.members(),
    shelves: { usage: shelf("usage"), requests: shelf("requests") },
    followReports: balancerReports(connectDockerExec(docker)),
    meters: connectMeters(docker),
    ask: (name, call, request) => client.call(name, call, request),
    tasks: () => node().tasks(),
  });
  return {
    services: [serve(historyService, history.answers)],
    api: { history: history.cluster },
    recentCounts: (nodes) => history.cluster.recentCounts(nodes),
    totals: () => history.counters.totals(),
    taskChanged: (task) => history.heard(task),
    afterStart: () => history.start(),
    stop: () => history.stop(),
  };
}
