import { join } from "node:path";
import { openShelf } from "../adapters/disk/shelf";
import type { DockerOptions } from "../adapters/docker/docker";
import { connectContainerLogs } from "../adapters/docker/tasks/container-log";
import { connectMeters } from "../adapters/docker/tasks/meters";
import { connectDockerSource } from "../adapters/docker/tasks/output-source";
import { systemClock } from "../adapters/system/clock";
import { CopyClient } from "../api/grpc/copy-client";
import type { DialerOptions } from "../api/grpc/dialer";
import type { GrpcServer } from "../api/grpc/gate";
import { HistoryClient } from "../api/grpc/history-service";
import type { ApiOptions } from "../api/http/api";
import type { TaskRecord } from "../model/task/task";
import { NodeHistory } from "../node/history/node-history";
import { OutputCopier } from "../node/job-logs/output-copier";
import { OutputKeeper } from "../node/job-logs/output-keeper";
import { OutputNodes } from "../node/job-logs/output-nodes";
import type { Containers } from "../ports/containers";
import type { CoveyNode } from "../runtime/node";
import { Peers } from "./peers";

interface KeptHistory {
  readonly shown: Pick<ApiOptions, "archive" | "history">;
  /** Something happened to a task of this node. */
  readonly heard: (task: TaskRecord) => void;
  start(): void;
  stop(): Promise<void>;
}

/** The output of jobs and instances, and their usage: this node's on others, and others' here. */
export function keepHistory(
  { dataDir, tls }: { readonly dataDir: string } & Pick<DialerOptions, "tls">,
  docker: DockerOptions,
  { grpc, containers }: { readonly grpc: GrpcServer; readonly containers: Containers },
  node: () => CoveyNode,
): KeptHistory {
  const { log } = docker;
  const peers = new Peers(node);
  const world = { self: docker.node, clock: systemClock, log, members: () => peers.members() };
  const shelf = (folder: string) => openShelf(join(dataDir, folder));
  const clients = { jobs: new CopyClient({ tls, log }), history: new HistoryClient({ tls, log }) };
  const keeper = new OutputKeeper({ ...world, shelf: shelf("output") });
  const archive = new OutputNodes({ ...world, keeper, dial: clients.jobs.dial });
  const copier = new OutputCopier({
    ...world,
    containers,
    source: connectDockerSource(docker),
    keeperOn: (name) => archive.keeperOn(name),
  });
  const history = new NodeHistory({
    ...world,
    shelves: { output: shelf("instance-output"), usage: shelf("usage") },
    meters: connectMeters(docker),
    openLog: connectContainerLogs(docker),
    ask: clients.history.exchange((name) => peers.endpointOf(name)),
    tasks: () => node().tasks(),
  });
  grpc.copies.serve(keeper);
  grpc.history.serve(history.answer);
  return {
    shown: { archive, history: history.cluster },
    heard: (task) => {
      copier.heard(task.spec, task.status);
      history.heard(task);
    },
    start: () => {
      void copier.start();
      history.start();
    },
    stop: async () => {
      copier.stop();
      keeper.stop();
      await history.stop();
      for (const client of Object.values(clients)) client.close();
    },
  };
}
