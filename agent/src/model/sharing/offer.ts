import type { Unavailability } from "../node/maintenance";
import type { Portion } from "./portion";
import type { Resources } from "./resources";
import type { KeptRoom } from "./room-want";

/**
 * Resources of one node, held for one framework in one of its roles until it answers or the offer
 * times out.
 */
export interface Offer {
  readonly id: string;
  readonly framework: string;
  /** The role whose fair share the offer counts for. */
  readonly role: string;
  readonly node: string;
  readonly address: string;
  /** All resources, reserved or not. */
  readonly resources: Resources;
  /** The same resources, divided by reservation. */
  readonly portions: readonly Portion[];
  readonly attributes: Readonly<Record<string, string>>;
  /** When the node will be out of service. undefined: nothing is planned. */
  readonly unavailability?: Unavailability | undefined;
  /** The kernel has held this room for one task of this service or job (see `RoomWant`). */
  readonly heldFor?: string | undefined;
  /** For a built-in framework: the room on this node that other frameworks keep. */
  readonly kept?: readonly KeptRoom[] | undefined;
}
