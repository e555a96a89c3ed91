import { hasRecords, rcode, rcodeOf } from "./message";

export interface Waiting {
  nowMs(): number;
  pause(ms: number): Promise<void>;
}

/** Consul waits for a new leader for some seconds. Most programs ask again after 5 s. */
export const consulDeadlineMs = 5000;
const againMs = 50;
/** A Consul that is unavailable for longer is not restarting. Held questions would only pile up. */
const restartMs = 15_000;
/** A server that has just started answers from its store while it still replays its log. */
const replayMs = 1000;
/** A client of Consul fails for a moment when the server that it asks restarts. */
const otherServerMs = 2000;

/**
 * Holds questions while the node's Consul restarts, so that clients get the right answer late
 * instead of a wrong one at once. Programs do not ask again after "no such name", and load
 * balancers drop their servers.
 */
export class RestartingConsul {
  /** Since when Consul has given no answer but failures. The name server starts with it. */
  private awaySinceMs: number | undefined;
  private trustedFromMs = 0;
  private failsSinceMs: number | undefined;

  constructor(private readonly time: Waiting) {
    this.awaySinceMs = time.nowMs();
  }

  /**
   * @param ask sends the question once, and rejects if Consul does not answer in that time
   * @returns undefined: Consul did not answer
   */
  async answer(ask: (withinMs: number) => Promise<Buffer>): Promise<Buffer | undefined> {
    const untilMs = this.time.nowMs() + consulDeadlineMs;
    for (;;) {
      const answer = await ask(untilMs - this.time.nowMs()).catch(() => undefined);
      if (!this.isDoubtful(answer) || this.time.nowMs() + 2 * againMs >= untilMs) return answer;
      await this.time.pause(againMs);
    }
  }

  private isDoubtful(answer: Buffer | undefined): boolean {
    const nowMs = this.time.nowMs();
    if (!answer) this.awaySinceMs ??= nowMs;
    const isRestarting = nowMs < (this.awaySinceMs ?? -Infinity) + restartMs;
    if (!answer || rcodeOf(answer) === rcode.serverFailure) {
      this.failsSinceMs ??= nowMs;
      return isRestarting || nowMs < this.failsSinceMs + otherServerMs;
    }
    if (isRestarting) this.trustedFromMs = nowMs + replayMs;
    this.awaySinceMs = this.failsSinceMs = undefined;
    return !hasRecords(answer) && nowMs < this.trustedFromMs;
  }
}
