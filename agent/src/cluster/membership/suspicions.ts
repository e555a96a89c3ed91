import type { MembershipOptions } from "./options";

/** How long a suspect has to refute. */
export interface SuspicionTerms {
  /** With enough accusers. */
  readonly minMs: number;
  /** With one accuser. */
  readonly maxMs: number;
  /** How many further accusers are enough. 0: `minMs` applies from the start. */
  readonly confirmations: number;
}

/** `members`: size of the mesh. `pausing`: the suspect said that it restarts. */
export function suspicionTerms(
  options: Pick<
    MembershipOptions,
    | "suspicionMultiplier"
    | "suspicionMaxMultiplier"
    | "suspicionConfirmations"
    | "probeIntervalMs"
    | "pauseMs"
  >,
  members: number,
  pausing = false,
): SuspicionTerms {
  const scale = Math.max(1, Math.log10(Math.max(1, members)));
  const usualMs = options.suspicionMultiplier * scale * options.probeIntervalMs;
  const minMs = pausing ? Math.max(usualMs, options.pauseMs) : usualMs;
  const wanted = options.suspicionConfirmations;
  return {
    minMs,
    maxMs: Math.max(minMs, usualMs * options.suspicionMaxMultiplier),
    // Neither the suspect nor this node can confirm. With too few others there is nobody to wait
    // for.
    confirmations: members - 2 < wanted ? 0 : wanted,
  };
}

interface Suspicion extends SuspicionTerms {
  readonly startedAtMs: number;
  /** Each accuser counts once. */
  readonly accusers: Set<string>;
  expiresAtMs: number;
  /** When the suspect is next pinged with the accusation. */
  warnAtMs: number;
  warned: boolean;
  prolonged: number;
  /** By all pauses of this process together. */
  prolongedByMs: number;
}

/**
 * Pauses of this process that prolong one suspicion. A node that is always late must decide at
 * last.
 */
const maxProlongations = 8;

/**
 * The suspects, and how long each has to refute. As in Lifeguard (section 3.2) the time is long at
 * first, since the accuser may be the slow one, and shrinks with each further accuser.
 */
export class Suspicions {
  private readonly bySuspect = new Map<string, Suspicion>();
  /**
   * No deadline is earlier. It may be too early after a change, until `updateDeadline` corrects it.
   */
  private soonestMs = Infinity;

  /** `warns`: whether suspects are pinged with the accusation. */
  constructor(private readonly warns: boolean) {}

  start(suspect: string, by: string, terms: SuspicionTerms, nowMs: number): void {
    const suspicion: Suspicion = {
      ...terms,
      startedAtMs: nowMs,
      accusers: new Set([by]),
      expiresAtMs: nowMs + waitMs(terms, 0),
      warnAtMs: this.warns ? nowMs + terms.minMs / 2 : Infinity,
      warned: false,
      prolonged: 0,
      prolongedByMs: 0,
    };
    this.bySuspect.set(suspect, suspicion);
    this.soonestMs = Math.min(this.soonestMs, suspicion.expiresAtMs, suspicion.warnAtMs);
  }

  /** True if `by` is a further accuser that counts, and must be gossiped. */
  confirm(suspect: string, by: string): boolean {
    const suspicion = this.bySuspect.get(suspect);
    if (!suspicion || suspicion.accusers.has(by)) return false;
    if (suspicion.accusers.size > suspicion.confirmations) return false;
    suspicion.accusers.add(by);
    const lastsMs = waitMs(suspicion, suspicion.accusers.size - 1);
    suspicion.expiresAtMs = suspicion.startedAtMs + lastsMs + suspicion.prolongedByMs;
    this.soonestMs = Math.min(this.soonestMs, suspicion.expiresAtMs);
    return true;
  }

  end(suspect: string): void {
    this.bySuspect.delete(suspect);
    // An old deadline would look like a pause of this process.
    if (this.bySuspect.size === 0) this.soonestMs = Infinity;
  }

  clear(): void {
    this.bySuspect.clear();
    this.soonestMs = Infinity;
  }

  /** This process slept for `lateMs`: no suspicion ends before the waiting packets are read. */
  prolong(lateMs: number, notBeforeMs: number): void {
    for (const suspicion of this.bySuspect.values()) {
      if (suspicion.prolonged >= maxProlongations) continue;
      const untilMs = Math.max(suspicion.expiresAtMs + lateMs, notBeforeMs);
      suspicion.prolonged += 1;
      suspicion.prolongedByMs += untilMs - suspicion.expiresAtMs;
      suspicion.expiresAtMs = untilMs;
    }
    this.updateDeadline();
  }

  /** Extends suspicions that end now to `untilMs`. */
  postpone(nowMs: number, untilMs: number): void {
    if (this.soonestMs > nowMs) return;
    for (const suspicion of this.bySuspect.values())
      if (suspicion.expiresAtMs <= nowMs) suspicion.expiresAtMs = untilMs;
    this.updateDeadline();
  }

  /**
   * Suspects at half and at three quarters of their shortest time: they may have missed the
   * accusation, or this node their refutation.
   */
  takeWarned(nowMs: number): string[] {
    if (this.soonestMs > nowMs) return [];
    const warned: string[] = [];
    for (const [suspect, suspicion] of this.bySuspect) {
      if (suspicion.warnAtMs > nowMs) continue;
      suspicion.warnAtMs = suspicion.warned ? Infinity : nowMs + suspicion.minMs / 4;
      suspicion.warned = true;
      warned.push(suspect);
    }
    this.updateDeadline();
    return warned;
  }

  /** Removes and returns the suspects whose time is over. */
  takeExpired(nowMs: number): string[] {
    if (this.soonestMs > nowMs) return [];
    const expired: string[] = [];
    for (const [suspect, suspicion] of this.bySuspect)
      if (suspicion.expiresAtMs <= nowMs) expired.push(suspect);
    for (const suspect of expired) this.bySuspect.delete(suspect);
    this.updateDeadline();
    return expired;
  }

  /** Never later than the next deadline. */
  deadlineMs(): number {
    return this.soonestMs;
  }

  private updateDeadline(): void {
    this.soonestMs = Infinity;
    for (const { expiresAtMs, warnAtMs } of this.bySuspect.values())
      this.soonestMs = Math.min(this.soonestMs, expiresAtMs, warnAtMs);
  }
}

/** The formula of memberlist's suspicion.go: the first confirmations shorten the time most. */
function waitMs(terms: SuspicionTerms, confirmed: number): number {
  const { minMs, maxMs, confirmations } = terms;
  if (confirmations === 0) return minMs;
  const share = Math.log(confirmed + 1) / Math.log(confirmations + 1);
  return Math.max(minMs, maxMs - (maxMs - minMs) * share);
}
