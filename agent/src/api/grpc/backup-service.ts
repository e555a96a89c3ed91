import type { BlobPart } from "../../model/image/blob";
import type { KeptFile } from "../../ports/backups";
import { filePart, json, jsonCall, type PeerService } from "./peer-service";

/** The cluster's backups on the voters' disks. */
export const backupService: PeerService<{
  List: [object, KeptFile[]];
  /** The other agent fetches the backup from the caller. */
  Fetch: [{ readonly id: string }, unknown];
  Read: [{ readonly id: string; readonly offset: number }, BlobPart | undefined];
}> = {
  name: "covey.backups.v1.Backups",
  calls: {
    List: jsonCall,
    Fetch: { ...jsonCall, workMs: () => 50_000 },
    Read: { request: json, answer: filePart },
  },
  isBulk: true,
};
