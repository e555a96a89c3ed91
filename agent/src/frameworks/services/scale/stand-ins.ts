import type { Instance } from "../state/instance";

/** Longer than the longest back-off and a start. */
const standsInForMs = 120_000;

interface Use {
  readonly load: number;
  /** When it was last measured, monotonic. */
  readonly atMs: number;
}

/**
 * The last use of instances that their health check has killed. Each counts until its replacement
 * does. Otherwise an overload that kills instances would look like a falling load.
 */
export class StandIns {
  private last = new Map<Instance, Use>();
  private standing: Use[] = [];

  /** `measured`: the present use of the instances. Returns that of the killed ones. */
  beside(measured: ReadonlyMap<Instance, number>, nowMs: number): number[] {
    for (const [one, use] of this.last)
      if (!measured.has(one) && one.failedCheck) {
        this.standing.push(use);
        this.last.delete(one);
      }
    for (const [one, load] of measured) {
      const replaced = this.standing.findIndex(({ atMs }) => atMs <= one.knownSinceMs);
      if (!this.last.has(one) && replaced >= 0) this.standing.splice(replaced, 1);
      this.last.set(one, { load, atMs: nowMs });
    }
    const isRecent = ({ atMs }: Use): boolean => nowMs - atMs < standsInForMs;
    this.last = new Map([...this.last].filter(([, use]) => isRecent(use)));
    this.standing = this.standing.filter(isRecent);
    return this.standing.map(({ load }) => load);
  }
}
