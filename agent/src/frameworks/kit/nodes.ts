import type { Unavailability } from "../../model/node/maintenance";
import type { InverseOffer, Refusal } from "../../model/sharing/scheduler";
import type { Instant } from "../../ports/framework";
import { noFacts } from "./node-facts";
import type { Candidate } from "./placement";

/**
 * After an inverse offer is rescinded we wait this long for the next one. Only then do we know that
 * the node stays.
 */
const reprieveMs = 5000;

/**
 * The node is being drained, or leaves without a date of return. Tasks stay on a node that comes
 * back.
 */
export function isForGood(absence: Unavailability | undefined): boolean {
  return absence !== undefined && absence.endMs === undefined;
}

export function leavingRefusal(node: string): Refusal {
  return { node, rule: "maintenance", message: "it is to be out of service for good" };
}

/**
 * A framework's knowledge about nodes: which ones it must leave, and what each last had free.
 * Inverse offers are never answered: the master rescinds only an unanswered one, and that tells us
 * that the node stays.
 */
export class KnownNodes {
  readonly draining = new Set<string>();
  /**
   * Draining nodes whose inverse offer was rescinded. No replacement is launched for tasks there.
   */
  readonly reprieved = new Set<string>();
  /** Nodes that take tasks, with their attributes. Only the master's own frameworks know them. */
  readonly fit = new Map<string, Readonly<Record<string, string>>>();
  /** The resources that each node had left after its last offer. */
  readonly lastSeen = new Map<string, Candidate>();
  /** Inverse offers, by node. */
  private readonly asked = new Map<string, string>();
  /** When the deadline of each draining node passes, monotonic. */
  private readonly deadlinesMs = new Map<string, number>();
  /** When each reprieved node is known to stay. */
  private readonly staysAtMs = new Map<string, number>();

  /**
   * Each change to the sets above runs inside `recount`, which may recompute values that depend on
   * them.
   */
  constructor(
    readonly facts = noFacts,
    private readonly recount: (node: string, change: () => void) => void = (_, change) => change(),
  ) {}

  takeInverseOffers(offers: readonly InverseOffer[], at: Instant): void {
    for (const { id, node, unavailability } of offers) {
      if (!isForGood(unavailability)) continue;
      this.asked.set(node, id);
      this.deadlinesMs.set(node, at.nowMs + unavailability.startMs - at.wallMs);
      this.staysAtMs.delete(node);
      this.setDraining(node, true);
      this.lastSeen.delete(node);
    }
  }

  rescindInverse(offerId: string, { nowMs }: Instant): void {
    for (const [node, id] of this.asked)
      if (id === offerId) {
        this.asked.delete(node);
        this.deadlinesMs.delete(node);
        this.staysAtMs.set(node, nowMs + reprieveMs);
        this.recount(node, () => this.reprieved.add(node));
      }
  }

  /** `attributes` undefined: the node takes no tasks until further notice. */
  setFit(node: string, attributes: Readonly<Record<string, string>> | undefined): void {
    if (!attributes) {
      this.fit.delete(node);
      return;
    }
    this.fit.set(node, attributes);
    this.setDraining(node, false);
  }

  /** When the master kills the node's remaining tasks, monotonic. Infinity: the node stays. */
  deadlineMsOf(node: string): number {
    return (this.draining.has(node) ? this.deadlinesMs.get(node) : undefined) ?? Infinity;
  }

  /** A draining node is never offered. */
  offered(node: string): void {
    this.setDraining(node, false);
  }

  passTime({ nowMs }: Instant): void {
    for (const [node, atMs] of this.staysAtMs)
      if (atMs <= nowMs) {
        this.staysAtMs.delete(node);
        this.setDraining(node, false);
      }
  }

  /** When `passTime` must be called next; Infinity: it need not be. */
  nextMs(): number {
    return this.staysAtMs.size === 0 ? Infinity : Math.min(...this.staysAtMs.values());
  }

  private setDraining(node: string, draining: boolean): void {
    if (this.draining.has(node) === draining && !this.reprieved.has(node)) return;
    this.recount(node, () => {
      if (draining) this.draining.add(node);
      else this.draining.delete(node);
      this.reprieved.delete(node);
    });
  }
}
