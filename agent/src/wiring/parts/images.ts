/** Joins the keeper of images with the node's disk and with the other agents. */
import { join } from "node:path";
import type { NodeImages } from "../../adapters/backups/outgoing";
import { openBlobShelf } from "../../adapters/disk/blob-shelf";
import { connectEngine } from "../../adapters/docker/engine/engine-calls";
import { systemClock } from "../../adapters/system/clock";
import { systemCodec } from "../../adapters/system/codec";
import { blobService } from "../../api/grpc/blob-service";
import { serve } from "../../api/grpc/peer-server";
import type { ImagesWorld } from "../../frameworks/images/images";
import { Builds } from "../../node/images/builds";
import { ImageKeeper } from "../../node/images/image-keeper";
import type { NodePart, PartContext } from "../part";

export function imagesPart({
  config,
  log,
  docker,
  peers,
  node: ownNode,
}: PartContext): NodePart & ImagesWorld & NodeImages {
  const { node: self, dataDir } = config;
  const folder = join(dataDir, "images");
  const client = peers.client(blobService);
  const keeper = new ImageKeeper({
    self,
    clock: systemClock,
    log,
    codec: systemCodec,
    shelf: openBlobShelf(folder),
    members: () => peers.members(),
    holderOn: (node) => ({
      read: (digest, offset) => client.call(node, "Read", { digest, offset }),
      doubt: async (digest) => {
        await client.call(node, "Doubt", { digest });
      },
    }),
  });
  const builds = new Builds(async (...asked) => {
    // Loaded at the first use, so that other agents stay small.
    const { recipeBuilder } = await import("../../adapters/docker/images/recipe-build.js");
    return recipeBuilder(connectEngine(docker).docker)(...asked);
  }, keeper.own);
  const served = serve(blobService, {
    Order: peers.onlyMaster((order) => keeper.obey(order)),
    Preload: peers.onlyMaster(({ image }) => ownNode().preload(image)),
    Build: peers.onlyMaster((recipe) => builds.obey(recipe)),
    Read: ({ digest, offset }) => keeper.own.read(digest, offset),
    Doubt: ({ digest }) => keeper.own.doubt(digest),
  });
  return {
    services: [served],
    uploads: keeper.uploads,
    orderBlobs: async (node, order) =>
      node === self ? keeper.obey(order) : client.call(node, "Order", order),
    orderBuild: async (node, recipe) =>
      node === self ? builds.obey(recipe) : client.call(node, "Build", recipe),
    preload: async (node, image) =>
      node === self ? ownNode().preload(image) : client.call(node, "Preload", { image }),
    folder,
    doubt: (digest) => keeper.own.doubt(digest),
    open: (digest, offset) => keeper.cluster.open(digest, offset),
  };
}
