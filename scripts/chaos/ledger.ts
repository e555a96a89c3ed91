/** A wanted definition of a service. Its environment contains `revision`, which identifies it. */
export interface Wanted {
  readonly revision: number;
  readonly instances: number;
}

/** undefined if the service is deleted. */
export type Wish = Wanted | undefined;

interface Write {
  readonly wish: Wish;
  readonly beganMs: number;
}

/**
 * A write without an answer may still be in progress: the API answers within 30 s (docs/reference/api.md),
 * and the request may wait in queues for as long again.
 */
export const underWayMs = 60_000;

/**
 * Records writes to services, one at a time for each. The last acknowledged write is valid, unless
 * an unanswered one followed it.
 */
export class Ledger {
  readonly #acknowledged = new Map<string, Write>();
  readonly #unanswered = new Map<string, Write[]>();
  acknowledgements = 0;
  failures = 0;

  /** Notes a write whose result is unknown until `acknowledged` gets the returned value. */
  began(service: string, wish: Wish, nowMs: number): Write {
    const write = { wish, beganMs: nowMs };
    this.#unanswered.set(service, [...(this.#unanswered.get(service) ?? []), write]);
    return write;
  }

  acknowledged(service: string, write: Write): void {
    this.acknowledgements++;
    this.#acknowledged.set(service, write);
    const mayCome = (other: Write): boolean =>
      other !== write && other.beganMs > write.beganMs - underWayMs;
    this.#unanswered.set(service, (this.#unanswered.get(service) ?? []).filter(mayCome));
  }

  /** Counts a write whose result remains unknown. */
  failed(): void {
    this.failures++;
  }

  get services(): readonly string[] {
    return [...new Set([...this.#acknowledged.keys(), ...this.#unanswered.keys()])].sort();
  }

  /** The definitions that the service may have now. */
  possible(service: string): readonly Wish[] {
    const last = this.#acknowledged.get(service);
    const unanswered = this.#unanswered.get(service) ?? [];
    return [last?.wish, ...unanswered.map(({ wish }) => wish)];
  }
}

export function sameWish(one: Wish, other: Wish): boolean {
  return one?.revision === other?.revision && one?.instances === other?.instances;
}

export function describeWish(wish: Wish): string {
  return wish ? `revision ${wish.revision} with ${wish.instances}` : "none";
}
