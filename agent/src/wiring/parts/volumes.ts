import { resolve } from "node:path";
import { findNamedVolume } from "../../adapters/docker/volumes/named-volumes";
import { StorageContainers } from "../../adapters/docker/volumes/storage-containers";
import { systemClock } from "../../adapters/system/clock";
import { systemRandom } from "../../adapters/system/random";
import { ArchiveSources } from "../../adapters/volumes/archive-sources";
import { LocalDriver } from "../../adapters/volumes/local-driver";
import { serve } from "../../api/grpc/peer-server";
import { volumeService } from "../../api/grpc/volume-service";
import type { FrameworkAdapters } from "../../frameworks/built-in";
import { VolumeKeeper } from "../../node/volume-keeper/volume-keeper";
import type { Containers } from "../../ports/containers";
import type { OpenClusterBlob } from "../../ports/images";
import type { TaskVolumes } from "../../ports/volumes";
import type { NodePart, PartContext } from "../part";

interface VolumesPart extends NodePart, Pick<FrameworkAdapters, "orderVolume" | "askMember"> {
  readonly tasks: TaskVolumes;
}

/** The volumes on this node, and the path to those on others. */
export function volumesPart(
  { config, docker, disk, peers, node }: PartContext,
  containers: Containers,
  openBlob: OpenClusterBlob,
): VolumesPart {
  const client = peers.client(volumeService);
  const archives = new ArchiveSources({ openBlob });
  const driver = new LocalDriver({
    cluster: config.cluster,
    services: new StorageContainers(docker, containers),
    // Beside the data directory, which is removed with the node.
    root: `${resolve(config.dataDir)}.volumes`,
    findNamed: (name) => findNamedVolume(docker, name),
    dial: (source) => client.stream(source.node, "Read", source),
    openArchive: (source) => archives.open(source),
  });
  const keeper = new VolumeKeeper({
    clock: systemClock,
    random: systemRandom,
    containers,
    driver,
    disk,
  });
  const served = serve(
    volumeService,
    {
      Order: peers.onlyMaster((order) => keeper.obey(order)),
      Ask: peers.onlyMaster((question) => node().answer(question)),
    },
    { Read: async (source, peer) => driver.send(await keeper.source(source), source, peer) },
  );
  return {
    services: [served],
    start: () => keeper.start(),
    tasks: keeper.tasks,
    orderVolume: (name, order) => client.call(name, "Order", order),
    askMember: (name, question) => client.call(name, "Ask", question),
  };
}
