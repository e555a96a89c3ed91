import type { SubnetClaim } from "../../model/node/cluster-network";
import type { Announcement, Roster } from "../../model/node/encryption";
import { jsonCall, type PeerService } from "./peer-service";

/** Two agents exchange their announcements. Only the master answers `Roster` and `Subnet`. */
export const encryptionService: PeerService<{
  Exchange: [Announcement, Announcement];
  Roster: [unknown, Roster];
  Subnet: [SubnetClaim, { readonly subnet: string }];
}> = {
  name: "covey.encryption.v1.Encryption",
  calls: { Exchange: jsonCall, Roster: jsonCall, Subnet: jsonCall },
};
