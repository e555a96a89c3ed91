import type { Offer } from "../../../model/sharing/offer";

interface Place {
  readonly node: string | undefined;
  readonly role: string | undefined;
}

/**
 * The offers that one scheduler holds, each with its node and role. The kernel limits their number.
 */
export class OfferBook {
  private readonly held = new Map<string, Place>();

  add(offers: readonly Offer[]): void {
    for (const { id, node, role } of offers) this.held.set(id, { node, role });
  }

  remove(ids: readonly string[]): void {
    for (const id of ids) this.held.delete(id);
  }

  /** The place of the first held offer; the kernel checks that all are of one place. */
  place(ids: readonly string[]): Place {
    const found = ids.find((id) => this.held.has(id));
    return (found === undefined ? undefined : this.held.get(found)) ?? nowhere;
  }
}

const nowhere: Place = { node: undefined, role: undefined };
