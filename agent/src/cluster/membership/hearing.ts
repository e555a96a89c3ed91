import type { MembershipOptions } from "./options";
import type { Suspicions } from "./suspicions";

/** With fewer other members a single death may explain the silence. */
const fewestOthers = 3;
/**
 * Without any packet for this many probe intervals the node is deaf. In each it pings one member,
 * and is pinged.
 */
const silentIntervals = 3;

/**
 * A node that hears nobody must not declare anybody dead. If all members are silent, this node is
 * probably cut off or frozen, and refutations wait where it cannot read them. So no suspicion ends
 * in a death while the node is deaf, nor right afterwards, until the waiting packets are read.
 * After `deafHoldMs` the node does declare the others dead.
 */
export class Hearing {
  private heardAtMs = -Infinity;
  /** When the node last heard a member again after it was deaf. */
  private wokeAtMs = -Infinity;

  constructor(
    private readonly options: Pick<
      MembershipOptions,
      "probeIntervalMs" | "suspicionMultiplier" | "deafHoldMs"
    >,
  ) {}

  start(nowMs: number): void {
    this.heardAtMs = nowMs;
  }

  heard(nowMs: number): void {
    if (this.deafSinceMs(nowMs) !== undefined) this.wokeAtMs = nowMs;
    this.heardAtMs = nowMs;
  }

  /**
   * Postpones the suspicions that end now, if this node may not judge. Checks again each probe
   * interval.
   */
  hold(suspicions: Suspicions, nowMs: number, others: number): void {
    const judgesAtMs = this.judgesAtMs(nowMs, others);
    if (judgesAtMs <= nowMs) return;
    suspicions.postpone(nowMs, Math.min(judgesAtMs, nowMs + this.options.probeIntervalMs));
  }

  /**
   * Before this time no suspicion may end in a death. `others`: how many other members are present.
   */
  judgesAtMs(nowMs: number, others: number): number {
    if (others < fewestOthers || this.options.deafHoldMs === 0) return -Infinity;
    const deafSinceMs = this.deafSinceMs(nowMs);
    if (deafSinceMs !== undefined) return deafSinceMs + this.options.deafHoldMs;
    return this.wokeAtMs + this.options.suspicionMultiplier * this.options.probeIntervalMs;
  }

  private deafSinceMs(nowMs: number): number | undefined {
    const deafAtMs = this.heardAtMs + silentIntervals * this.options.probeIntervalMs;
    return nowMs > deafAtMs ? deafAtMs : undefined;
  }
}
