import type { Endpoint } from "../../model/mesh/endpoint";
import type { MasterRecord, Member, MemberRecord, MemberStatus } from "../../model/mesh/member";
import type { MeshPacket, MeshPath } from "../../model/mesh/mesh-message";
import type { BlockedWay } from "./datagram-watch";

/** A Membership's outputs, which its driver carries out in order. */
export type MembershipEffect =
  | {
      readonly kind: "send";
      readonly to: Endpoint;
      readonly packet: MeshPacket;
      readonly over: MeshPath;
    }
  /**
   * The status or the record of a member changed; the member may be this node. `previous` is
   * undefined for a new member. `by` is the accuser, or the member itself.
   */
  | {
      readonly kind: "member";
      readonly member: Member;
      readonly previous: MemberStatus | undefined;
      readonly by: string;
    }
  | { readonly kind: "master"; readonly master: MasterRecord }
  /**
   * The member answers by stream and not by datagram. Reported once for each direction;
   * `datagrams-restored` follows unless the member is gone by then.
   */
  | {
      readonly kind: "datagrams-blocked";
      readonly record: MemberRecord;
      readonly way: BlockedWay;
    }
  | { readonly kind: "datagrams-restored"; readonly record: MemberRecord }
  /**
   * `record` uses the name of the live member `with`, which may be this node. At most every 10 s a
   * name.
   */
  | { readonly kind: "conflict"; readonly record: MemberRecord; readonly with: MemberRecord };

/** The other end of a message. */
export interface Peer {
  /** Undefined: a seed whose name is not known yet. */
  readonly name: string | undefined;
  readonly at: Endpoint;
}
