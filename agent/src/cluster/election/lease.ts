/** Heartbeat rounds that are remembered; answers to older ones come too late to matter. */
const maxRounds = 64;

/**
 * The master's lease (thesis 6.4.1). A voter that answers a heartbeat votes for nobody for at least
 * `timeoutMinMs` after it received it, and so after it was sent. The master may therefore act for
 * `leaseMs`, which is less, from when the newest round was *sent* that a majority has answered. The
 * time of the answers would be wrong: they may have travelled long, or waited while this process
 * slept.
 */
export class Lease {
  private round = 0;
  private readonly sentAtMs = new Map<number, number>();
  /** By voter: when the newest round that it answered was sent. */
  private readonly answeredSentAtMs = new Map<string, number>();
  /** The lease is checked before everything that a master does, and only answers change it. */
  private cached: { readonly others: readonly string[]; readonly untilMs: number } | undefined;

  constructor(private readonly leaseMs: number) {}

  /** The last round that was sent. */
  get lastRound(): number {
    return this.round;
  }

  nextRound(nowMs: number): number {
    this.round += 1;
    this.sentAtMs.set(this.round, nowMs);
    this.sentAtMs.delete(this.round - maxRounds);
    return this.round;
  }

  /** Returns when that round was sent; undefined if it is too old or revoked. */
  answered(voter: string, round: number): number | undefined {
    const sentAtMs = this.sentAtMs.get(round);
    if (sentAtMs === undefined) return undefined;
    const before = this.answeredSentAtMs.get(voter) ?? -Infinity;
    this.cached = undefined;
    this.answeredSentAtMs.set(voter, Math.max(before, sentAtMs));
    return sentAtMs;
  }

  /** Ends the lease: only answers to later rounds count. Returns the last round that does not. */
  revoke(): number {
    this.sentAtMs.clear();
    this.answeredSentAtMs.clear();
    this.cached = undefined;
    return this.round;
  }

  /**
   * `others`: the voters besides the master. Infinity without others; -Infinity before a majority.
   */
  untilMs(others: readonly string[]): number {
    if (this.cached?.others !== others) this.cached = { others, untilMs: this.majorityMs(others) };
    return this.cached.untilMs;
  }

  private majorityMs(others: readonly string[]): number {
    const needed = Math.floor((others.length + 1) / 2);
    if (needed === 0) return Infinity;
    const newestFirst = others
      .map((voter) => this.answeredSentAtMs.get(voter) ?? -Infinity)
      .sort((a, b) => b - a);
    return (newestFirst[needed - 1] ?? -Infinity) + this.leaseMs;
  }
}
