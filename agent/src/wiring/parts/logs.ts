import { join } from "node:path";
import { systemGzip } from "../../adapters/disk/gzip";
import { openShelf } from "../../adapters/disk/shelf";
import { connectGrowingLogs } from "../../adapters/docker/tasks/container-log";
import { systemClock } from "../../adapters/system/clock";
import { logService } from "../../api/grpc/log-service";
import { serve } from "../../api/grpc/peer-server";
import { ClusterSearch } from "../../node/logs/week/cluster-search";
import { LogCollector } from "../../node/logs/log-collector";
import { LogStore } from "../../node/logs/week/log-store";
import { NodeSearch } from "../../node/logs/week/node-search";
import type { Containers } from "../../ports/containers";
import type { NodePart, PartContext } from "../part";

export interface LogsPart extends NodePart {
  readonly beforeRemoval: (container: string) => Promise<void>;
}

/** A week of the output of this node's tasks, and the search in that of all nodes. */
export function logsPart(
  { config, docker, log, peers, node }: PartContext,
  containers: () => Containers,
): LogsPart {
  const world = { self: docker.node, clock: systemClock, log };
  const store = new LogStore({
    ...world,
    shelf: openShelf(join(config.dataDir, "task-logs")),
    gzip: systemGzip,
    budgetMiB: config.logs?.budgetMiB,
  });
  const collector = new LogCollector({
    ...world,
    store,
    open: connectGrowingLogs(docker),
    tasks: () => node().tasks(),
    ended: async () => (await containers().stock([], [])).ended,
  });
  const own = new NodeSearch({ ...world, store, collector });
  const client = peers.client(logService);
  const search = new ClusterSearch({
    ...world,
    members: () => peers.members(),
    voters: () => peers.voters(),
    ask: (name, question) =>
      name === world.self ? own.answer(question) : client.call(name, "search", question),
  });
  return {
    beforeRemoval: (container) => collector.beforeRemoval(container),
    services: [serve(logService, { search: (question) => own.answer(question) })],
    api: { logSearch: search },
    taskChanged: (task) => collector.heard(task),
    memberChanged: ({ name }, status) => search.memberChanged(name, status),
    afterStart: () => collector.start(),
    stop: () => collector.stop(),
  };
}
