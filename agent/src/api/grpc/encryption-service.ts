import type { Announcement, Roster } from "../../model/node/encryption";
import { jsonCall, type PeerService } from "./peer-service";

/** Two agents exchange their announcements. Only the master answers `Roster`. */
export const encryptionService: PeerService<{
  Exchange: [Announcement, Announcement];
  Roster: [unknown, Roster];
}> = {
  name: "covey.encryption.v1.Encryption",
  calls: { Exchange: jsonCall, Roster: jsonCall },
};
