import type { BlobOrder, BlobPart, BlobReport } from "../../model/image/blob";
import type { BuildReport, Recipe } from "../../model/image/build";
import { filePart, json, jsonCall, type PeerService } from "./peer-service";

/** The master's orders for the blobs of images, and the blobs themselves. */
export const blobService: PeerService<{
  Order: [BlobOrder, BlobReport];
  Read: [{ readonly digest: string; readonly offset: number }, BlobPart | undefined];
  Doubt: [{ readonly digest: string }, unknown];
  Preload: [{ readonly image: string }, unknown];
  Build: [Recipe, BuildReport];
}> = {
  name: "covey.images.v1.Blobs",
  calls: {
    Order: jsonCall,
    Read: { request: json, answer: filePart },
    Doubt: jsonCall,
    Preload: jsonCall,
    Build: jsonCall,
  },
  isBulk: true,
};
