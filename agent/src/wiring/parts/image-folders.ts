import { foldersService } from "../../api/grpc/folders-service";
import { serve } from "../../api/grpc/peer-server";
import type { AskFolders, ImageFolders } from "../../ports/image-folders";
import type { NodePart, PartContext } from "../part";

/** Lets the master learn the folders of an image before it stops an instance for that image. */
export function imageFoldersPart(
  { config, peers }: PartContext,
  images: ImageFolders,
): NodePart & { readonly ask: AskFolders } {
  const client = peers.client(foldersService);
  return {
    services: [
      serve(foldersService, { Folders: peers.onlyMaster((want) => images.foldersOf(want)) }),
    ],
    ask: (node, want) =>
      node === config.node ? images.foldersOf(want) : client.call(node, "Folders", want),
  };
}
