import type { ImageWant } from "../../ports/containers";
import type { FoldersAnswer } from "../../ports/image-folders";
import { jsonCall, type PeerService } from "./peer-service";

/** The master's question for the folders that an image declares. */
export const foldersService: PeerService<{ Folders: [ImageWant, FoldersAnswer] }> = {
  name: "covey.images.v1.Folders",
  calls: { Folders: jsonCall },
};
