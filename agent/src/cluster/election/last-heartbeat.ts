/**
 * The last heartbeat that a voter accepted. For `timeoutMinMs` after it the voter votes for nobody,
 * and the master's lease relies on that. A voter that has just started does not know whom it heard
 * before, so its start counts as a heartbeat.
 */
export class LastHeartbeat {
  private sender: string | undefined;
  /** Infinity after a start: no transfer of leadership releases the voter then. */
  private round = Infinity;

  constructor(
    private readonly timeoutMinMs: number,
    private atMs: number,
  ) {}

  get master(): string | undefined {
    return this.sender;
  }

  /** True if this is a new master. Heartbeats may arrive out of order, so the round never falls. */
  accept(master: string, round: number, nowMs: number): boolean {
    const isNew = this.sender !== master;
    this.round = isNew ? round : Math.max(this.round, round);
    this.sender = master;
    this.atMs = nowMs;
    return isNew;
  }

  /** Forgets the master. The time stays, as the promise not to vote does. */
  forgetMaster(): void {
    this.sender = undefined;
    this.round = Infinity;
  }

  forbidsVote(nowMs: number): boolean {
    return nowMs - this.atMs < this.timeoutMinMs;
  }

  /**
   * Whether the master gave up its lease with `round`, and this voter has not heard a later one.
   */
  isReleasedBy(round: number | undefined): boolean {
    return round !== undefined && this.round <= round;
  }
}
