import { join } from "node:path";
import { openShelf } from "../../adapters/disk/shelf";
import { connectDockerSource } from "../../adapters/docker/tasks/output-source";
import { systemClock } from "../../adapters/system/clock";
import { copyService } from "../../api/grpc/copy-service";
import { serve } from "../../api/grpc/peer-server";
import { OutputCopier } from "../../node/logs/jobs/output-copier";
import { OutputKeeper } from "../../node/logs/jobs/output-keeper";
import { OutputNodes } from "../../node/logs/jobs/output-nodes";
import type { Containers } from "../../ports/containers";
import type { NodePart, PartContext } from "../part";

/** The copies of jobs' output: this node's on others, and others' here. */
export function jobOutputPart(
  { config, docker, log, peers }: PartContext,
  containers: Containers,
): NodePart {
  const world = { self: docker.node, clock: systemClock, log, members: () => peers.members() };
  const client = peers.client(copyService);
  const keeper = new OutputKeeper({ ...world, shelf: openShelf(join(config.dataDir, "output")) });
  const archive = new OutputNodes({
    ...world,
    keeper,
    dial: (name) => ({
      keep: (piece) => client.call(name, "Keep", piece),
      find: (task) => client.call(name, "Find", { task }),
    }),
  });
  const copier = new OutputCopier({
    ...world,
    containers,
    source: connectDockerSource(docker),
    keeperOn: (name) => archive.keeperOn(name),
  });
  return {
    services: [
      serve(copyService, {
        Keep: (piece, from) => keeper.keep(from, piece),
        Find: ({ task }) => keeper.find(task),
      }),
    ],
    api: { archive },
    taskChanged: ({ spec, status }) => copier.heard(spec, status),
    afterStart: () => void copier.start(),
    stop: () => {
      copier.stop();
      keeper.stop();
    },
  };
}
