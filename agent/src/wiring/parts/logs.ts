import { join } from "node:path";
import { systemGzip } from "../../adapters/disk/gzip";
import { openShelf } from "../../adapters/disk/shelf";
import { connectGrowingLogs } from "../../adapters/docker/tasks/container-log";
import { systemClock } from "../../adapters/system/clock";
import { copyService } from "../../api/grpc/copy-service";
import { instanceService, logService } from "../../api/grpc/log-service";
import { serve } from "../../api/grpc/peer-server";
import { NodeLogs } from "../../node/logs/node-logs";
import { ClusterSearch } from "../../node/logs/week/cluster-search";
import type { Containers } from "../../ports/containers";
import type { NodePart, PartContext } from "../part";

export interface LogsPart extends NodePart {
  readonly beforeRemoval: (container: string) => Promise<void>;
}

/** The output of this node's tasks, the copies of other nodes' output, and the search in all nodes. */
export function logsPart(
  { config, docker, log, peers, node }: PartContext,
  containers: () => Containers,
): LogsPart {
  const world = { self: docker.node, clock: systemClock, log, members: () => peers.members() };
  const shelf = (folder: string) => openShelf(join(config.dataDir, folder));
  const week = peers.client(logService);
  const instances = peers.client(instanceService);
  const jobs = peers.client(copyService);
  const logs = new NodeLogs({
    ...world,
    open: connectGrowingLogs(docker),
    shelves: {
      week: shelf("task-logs"),
      instances: shelf("instance-output"),
      jobs: shelf("output"),
    },
    gzip: systemGzip,
    budgetMiB: config.logs?.budgetMiB,
    tasks: () => node().tasks(),
    ended: async () => (await containers().stock([], [])).ended,
    askAboutInstances: (name, call, request) => instances.call(name, call, request),
    dial: (name) => ({
      keep: (piece) => jobs.call(name, "Keep", piece),
      find: (task) => jobs.call(name, "Find", { task }),
    }),
  });
  const search = new ClusterSearch({
    ...world,
    voters: () => peers.voters(),
    ask: (name, question) =>
      name === world.self ? logs.search.answer(question) : week.call(name, "search", question),
  });
  return {
    beforeRemoval: (container) => logs.collector.beforeRemoval(container),
    services: [
      serve(logService, { search: (question) => logs.search.answer(question) }),
      serve(instanceService, logs.instances.answers),
      serve(copyService, {
        Keep: (piece, from) => logs.jobKeeper.keep(from, piece),
        Find: ({ task }) => logs.jobKeeper.find(task),
      }),
    ],
    api: { logSearch: search, instances: logs.instances, archive: logs.jobs },
    taskChanged: (task) => logs.heard(task),
    memberChanged: ({ name }, status) => search.memberChanged(name, status),
    afterStart: () => logs.start(),
    stop: () => logs.stop(),
  };
}
