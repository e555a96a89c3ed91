/** Joins the keeper of images with the node's disk and with the other agents. */
import { join } from "node:path";
import type { NodeImages } from "../adapters/backups/outgoing";
import { openBlobShelf } from "../adapters/disk/blob-shelf";
import { systemClock } from "../adapters/system/clock";
import { systemCodec } from "../adapters/system/codec";
import { BlobClient, type BlobDoor } from "../api/grpc/blob-service";
import type { AgentConfig } from "../contract/index";
import type { ImagesWorld } from "../frameworks/images/images";
import { ImageKeeper } from "../node/images/image-keeper";
import type { Log } from "../ports/log";
import type { Peers } from "./peers";

export function keepImages(
  { node: self, dataDir, tls }: AgentConfig,
  log: Log,
  { door, peers }: { readonly door: BlobDoor; readonly peers: Peers },
): ImagesWorld & NodeImages {
  const folder = join(dataDir, "images");
  const client = new BlobClient({ tls, log });
  const keeper = new ImageKeeper({
    self,
    clock: systemClock,
    log,
    codec: systemCodec,
    shelf: openBlobShelf(folder),
    members: () => peers.members(),
    holderOn: (node) => client.holder(() => peers.endpointOf(node)),
  });
  door.serve({
    obey: (from, order) => peers.forMaster(from, () => keeper.obey(order)),
    read: (digest, offset) => keeper.own.read(digest, offset),
    doubt: (digest) => keeper.own.doubt(digest),
  });
  return {
    uploads: keeper.uploads,
    orderBlobs: async (node, order) =>
      node === self ? keeper.obey(order) : client.order(...peers.endpointOf(node), order),
    folder,
    doubt: (digest) => keeper.own.doubt(digest),
    open: (digest, offset) => keeper.cluster.open(digest, offset),
  };
}
