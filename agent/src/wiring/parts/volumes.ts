import { resolve } from "node:path";
import {
  findNamedVolume,
  folderOfVolume,
  runningContainers,
} from "../../adapters/docker/volumes/named-volumes";
import { StorageContainers } from "../../adapters/docker/volumes/storage-containers";
import { systemClock } from "../../adapters/system/clock";
import { systemRandom } from "../../adapters/system/random";
import { ArchiveSources } from "../../adapters/volumes/archive-sources";
import { LocalDriver } from "../../adapters/volumes/local-driver";
import { OfferedFiles } from "../../adapters/volumes/offered-files";
import { serve } from "../../api/grpc/peer-server";
import { importService, volumeService } from "../../api/grpc/volume-service";
import type { FrameworkAdapters } from "../../frameworks/built-in";
import { VolumeKeeper } from "../../node/volume-keeper/volume-keeper";
import type { Containers } from "../../ports/containers";
import type { OpenClusterBlob } from "../../ports/images";
import type { ImportCalls, TaskVolumes } from "../../ports/volumes";
import type { NodePart, PartContext } from "../part";

interface VolumesPart
  extends NodePart, Pick<FrameworkAdapters, "orderVolume" | "askMember" | "importCalls"> {
  readonly tasks: TaskVolumes;
}

/** The volumes on this node, and the path to those on others. */
export function volumesPart(
  context: PartContext,
  containers: Containers,
  openBlob: OpenClusterBlob,
): VolumesPart {
  const { config, docker, disk, peers, node } = context;
  const client = peers.client(volumeService);
  // Beside the data directory, which is removed with the node.
  const root = `${resolve(config.dataDir)}.volumes`;
  const imports = importsOf(context, root, openBlob);
  const driver = new LocalDriver({
    cluster: config.cluster,
    services: new StorageContainers(docker, containers),
    root,
    enforcesSizes: config.isServer,
    findNamed: (name) => findNamedVolume(docker, name),
    dial: (source) => client.stream(source.node, "Read", source),
    openArchive: (source) => imports.archives.open(source),
  });
  const keeper = new VolumeKeeper({
    clock: systemClock,
    random: systemRandom,
    containers,
    driver,
    disk,
    askSource: (name, request) => client.call(name, "Round", request),
  });
  const served = serve(
    volumeService,
    {
      Order: peers.onlyMaster((order) => keeper.obey(order)),
      Ask: peers.onlyMaster((question) => node().answer(question)),
      Round: (request) => keeper.sources.answer(request),
    },
    { Read: async (source, peer) => driver.send(await keeper.source(source), source, peer) },
  );
  return {
    services: [served, imports.served],
    importCalls: imports.calls,
    start: () => keeper.start(),
    tasks: keeper.tasks,
    orderVolume: (name, order) => client.call(name, "Order", order),
    askMember: (name, question) => client.call(name, "Ask", question),
  };
}

function importsOf({ docker, peers }: PartContext, root: string, openBlob: OpenClusterBlob) {
  const client = peers.client(importService);
  const archives = new ArchiveSources({
    openBlob,
    dial: (node, key) => client.stream(node, "Read", { key }),
  });
  const offered = new OfferedFiles({
    root,
    folderOf: (name) => folderOfVolume(docker, name),
    containers: () => runningContainers(docker),
  });
  const served = serve(
    importService,
    {
      Offer: peers.onlyMaster(({ key, source }) => offered.offer(key, source)),
      Send: peers.onlyMaster((piece) => archives.take(piece)),
    },
    { Read: ({ key }, peer) => offered.send(key, peer) },
  );
  const calls: ImportCalls = {
    offer: (key, source) => client.call(source.node, "Offer", { key, source }),
    send: (node, piece) => client.call(node, "Send", piece),
  };
  return { archives, served, calls };
}
