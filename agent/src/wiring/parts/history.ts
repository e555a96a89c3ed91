import { join } from "node:path";
import { openShelf } from "../../adapters/disk/shelf";
import { connectContainerLogs } from "../../adapters/docker/tasks/container-log";
import { connectMeters } from "../../adapters/docker/tasks/meters";
import { connectDockerSource } from "../../adapters/docker/tasks/output-source";
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { balancerReports } from "../../adapters/haproxy/reports";
import { systemClock } from "../../adapters/system/clock";
import { copyService } from "../../api/grpc/copy-service";
import { historyService } from "../../api/grpc/history-service";
import { serve } from "../../api/grpc/peer-server";
import { NodeHistory } from "../../node/history/node-history";
import { OutputCopier } from "../../node/job-logs/output-copier";
import { OutputKeeper } from "../../node/job-logs/output-keeper";
import { OutputNodes } from "../../node/job-logs/output-nodes";
import type { Containers } from "../../ports/containers";
import type { AskRecentCounts, ServiceTotals } from "../../ports/history";
import type { NodePart, PartContext } from "../part";

export interface HistoryPart extends NodePart {
  readonly recentCounts: AskRecentCounts;
  readonly totals: () => Promise<readonly ServiceTotals[]>;
}

/** The output, usage and requests of tasks: this node's on others, and others' here. */
export function historyPart(
  { config, docker, log, peers, node }: PartContext,
  containers: Containers,
): HistoryPart {
  const world = { self: docker.node, clock: systemClock, log, members: () => peers.members() };
  const shelf = (folder: string) => openShelf(join(config.dataDir, folder));
  const clients = { jobs: peers.client(copyService), history: peers.client(historyService) };
  const keeper = new OutputKeeper({ ...world, shelf: shelf("output") });
  const archive = new OutputNodes({
    ...world,
    keeper,
    dial: (name) => ({
      keep: (piece) => clients.jobs.call(name, "Keep", piece),
      find: (task) => clients.jobs.call(name, "Find", { task }),
    }),
  });
  const copier = new OutputCopier({
    ...world,
    containers,
    source: connectDockerSource(docker),
    keeperOn: (name) => archive.keeperOn(name),
  });
  const history = new NodeHistory({
    ...world,
    shelves: {
      output: shelf("instance-output"),
      usage: shelf("usage"),
      requests: shelf("requests"),
    },
    followReports: balancerReports(connectDockerExec(docker)),
    meters: connectMeters(docker),
    openLog: connectContainerLogs(docker),
    ask: (name, call, request) => clients.history.call(name, call, request),
    tasks: () => node().tasks(),
  });
  return {
    services: [
      serve(copyService, {
        Keep: (piece, from) => keeper.keep(from, piece),
        Find: ({ task }) => keeper.find(task),
      }),
      serve(historyService, history.answers),
    ],
    api: { archive, history: history.cluster },
    recentCounts: (nodes) => history.cluster.recentCounts(nodes),
    totals: () => history.counters.totals(),
    taskChanged: (task) => {
      copier.heard(task.spec, task.status);
      history.heard(task);
    },
    afterStart: () => {
      void copier.start();
      history.start();
    },
    stop: async () => {
      copier.stop();
      keeper.stop();
      await history.stop();
    },
  };
}
