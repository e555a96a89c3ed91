/**
 * Timing of the election. Raft asks for broadcast time << election timeout << time between failures
 * (section 5.6 of the paper). A round trip and an fsync take some milliseconds, but the event loop
 * of a busy machine may stall for some hundred.
 */
export interface ElectionTiming {
  /**
   * The master sends heartbeats at this interval. A shorter one costs packets. The lease survives
   * the loss of leaseMs / heartbeatMs - 1 rounds in a row.
   */
  readonly heartbeatMs: number;
  /**
   * The election timeout is random between these two. A shorter one replaces a dead master sooner,
   * but also deposes a slow one; a wider range makes rival candidates rarer. A master that stalls
   * for less than `timeoutMinMs` - `heartbeatMs` stays master.
   */
  readonly timeoutMinMs: number;
  readonly timeoutMaxMs: number;
  /**
   * A master may act for this long after a heartbeat that a majority has answered. It must be less
   * than `timeoutMinMs`; the difference allows for clocks that run at different speeds.
   */
  readonly leaseMs: number;
}

export interface ElectionOptions extends ElectionTiming {
  /** The voters that the configuration declares, the same on every node. */
  readonly voters: readonly string[];
  readonly self: string;
  /**
   * Up to this term the voter may have voted and lost the record: it neither votes nor stands
   * there.
   */
  readonly abstainsThrough?: number;
}

/** docs/internals/election.md gives the reasons; `npm run bench -- election` measures other values. */
export const defaultElection: ElectionTiming = {
  heartbeatMs: 100,
  timeoutMinMs: 700,
  timeoutMaxMs: 1400,
  leaseMs: 600,
};

/** Random timeouts, so that two voters seldom become candidates at once (thesis 3.4). */
export class Timeouts {
  /** @throws Error if two masters could act at once with this timing. */
  constructor(
    private readonly timing: ElectionTiming,
    private readonly random: () => number,
  ) {
    const { leaseMs, timeoutMinMs, timeoutMaxMs } = timing;
    if (leaseMs >= timeoutMinMs || timeoutMinMs > timeoutMaxMs)
      throw new Error(
        `election: leaseMs ${leaseMs} < timeoutMinMs ${timeoutMinMs} <= timeoutMaxMs ${timeoutMaxMs} must hold, or two masters could act at once`,
      );
  }

  /** Without a heartbeat for this long a voter starts a pre-vote. */
  electionMs(): number {
    const { timeoutMinMs, timeoutMaxMs } = this.timing;
    return timeoutMinMs + this.random() * (timeoutMaxMs - timeoutMinMs);
  }

  /** After a round without a winner. It is shorter: rivals only have to miss each other. */
  retryMs(): number {
    return this.timing.timeoutMinMs * (1 / 3 + this.random() * (2 / 3));
  }
}
