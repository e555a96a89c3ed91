import { readinessPace, usualMinFailures } from "../../model/task/health";
import type { HealthCheck } from "../../model/task/health";
import { untilRoundMs } from "../../ports/clock";
import type { Clock, Timer } from "../../ports/clock";
import { nothingListens, type ProbeFault } from "../../ports/prober";
import { describeCheck } from "./probe";
import type { Probe } from "./probe";

export interface ProbePace {
  /** The interval of probes right after the start, so that the first success is noticed at once. */
  readonly quickMs: number;
  /** How long the short interval lasts at most. Then the check's own interval applies. */
  readonly quickForMs: number;
}

interface WatchWorld {
  readonly clock: Clock;
  readonly ask: Probe;
  /** See `Prober.overloaded`. */
  readonly overloaded: () => boolean;
  /** Only for a check that asks a port and can end the task. */
  readonly engineAnswers?: (() => Promise<boolean>) | undefined;
}

interface Answer {
  readonly wrong: ProbeFault | undefined;
  /** Docker does not answer either, so it may have closed the port. */
  readonly isEngineDown?: true;
}

/**
 * How long late answers are excused on an overloaded node. A replacement would start on the same
 * node and make matters worse, but a process that hangs must not stay for ever.
 */
const excusedForMs = 120_000;

export interface HealthListener {
  /** Called after each success, and after each failure from the `minFailures`-th in a row on. */
  probed(healthy: boolean, note: string): void;
  /**
   * Called after each failure from `replaceAfterMs` on, or else from the `maxFailures`-th in a row on.
   * Not called for late answers while the node is overloaded.
   */
  exhausted(note: string): void;
}

/**
 * Runs one of a task's checks repeatedly, one probe at a time. A probe that could not run changes
 * nothing.
 */
export class HealthWatch {
  private timer: Timer | undefined;
  private stopped = false;
  private failures = 0;
  private successes = 0;
  /** The task was healthy once. From then on failures count. */
  private succeeded = false;
  private passing = false;
  /** When the present row of failures began. */
  private failingSinceMs = 0;
  private readonly beganMs: number;

  constructor(
    private readonly world: WatchWorld,
    private readonly check: HealthCheck & ProbePace,
    private readonly listener: HealthListener,
  ) {
    this.beganMs = world.clock.nowMs();
  }

  /**
   * `runningForMs`: how long an adopted task has already been running. `hasPassed`: its start is over.
   * Resolves after the first probe, or at once if none is due yet.
   */
  async start(runningForMs: number, hasPassed = false): Promise<void> {
    this.succeeded = hasPassed;
    const waitMs = (this.check.delayMs ?? 0) - runningForMs;
    if (waitMs > 0)
      this.timer = this.world.clock.after(waitMs, () => void this.probe(runningForMs));
    else await this.probe(runningForMs);
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  private async probe(ranBeforeMs: number): Promise<void> {
    const ageNowMs = (): number => ranBeforeMs + this.world.clock.nowMs() - this.beganMs;
    const answer = await this.answer(ageNowMs).catch(() => undefined);
    if (this.stopped) return;
    const ageMs = ageNowMs();
    if (answer) this.judge(answer, ageMs);
    if (this.isStopped()) return;
    this.timer = this.world.clock.after(this.pauseMs(ageMs), () => void this.probe(ranBeforeMs));
  }

  /**
   * With `live-restore`, a starting Docker closes the ports of running containers for some seconds. So
   * the failure that would end the task must happen again after Docker has answered.
   */
  private async answer(ageNowMs: () => number): Promise<Answer> {
    const { ask, engineAnswers } = this.world;
    const wrong = await ask();
    const isLast = this.isExhausted(this.failures + 1, ageNowMs());
    if (!engineAnswers || typeof wrong !== "string" || !isLast) return { wrong };
    return (await engineAnswers()) ? { wrong: await ask() } : { wrong, isEngineDown: true };
  }

  /**
   * With `replaceAfterMs`, a long grace only delays the replacement. So a deploy can say why it waits,
   * and a task that a restarted agent has adopted leaves DNS when it fails.
   */
  private failuresCount(ageMs: number): boolean {
    const { graceMs, replaceAfterMs } = this.check;
    const isPatient = replaceAfterMs !== undefined;
    return this.succeeded || ageMs >= graceMs || (isPatient && ageMs >= readinessPace.graceMs);
  }

  private isExhausted(failures: number, ageMs: number): boolean {
    const { graceMs, maxFailures, replaceAfterMs, minFailures = usualMinFailures } = this.check;
    if (!this.succeeded && ageMs < graceMs) return false;
    if (replaceAfterMs === undefined) return failures >= maxFailures;
    return failures >= minFailures && this.failingForMs() >= replaceAfterMs;
  }

  private failingForMs(): number {
    return this.failures === 0 ? 0 : this.world.clock.nowMs() - this.failingSinceMs;
  }

  private judge({ wrong, isEngineDown }: Answer, ageMs: number): void {
    if (wrong === undefined) {
      this.success();
      return;
    }
    this.successes = 0;
    if (this.failuresCount(ageMs)) this.failure(wrong, ageMs, !isEngineDown);
  }

  /** A listener may have stopped this watch. */
  private isStopped(): boolean {
    return this.stopped;
  }

  private success(): void {
    this.failures = 0;
    this.successes++;
    if (!this.passing && this.successes < (this.check.minSuccesses ?? 1)) return;
    this.passing = true;
    this.succeeded = true;
    this.listener.probed(true, "healthy");
  }

  private failure(wrong: ProbeFault, ageMs: number, mayEnd: boolean): void {
    const { clock } = this.world;
    if (this.failures++ === 0) this.failingSinceMs = clock.nowMs();
    const note = `${describeCheck(this.check)}: ${typeof wrong === "string" ? wrong : wrong.late}`;
    const patience = wrong === nothingListens ? 1 : (this.check.minFailures ?? usualMinFailures);
    if (this.failures >= patience) {
      this.passing = false;
      this.listener.probed(false, note);
    }
    if (mayEnd && this.isExhausted(this.failures, ageMs) && !this.isExcused(wrong))
      this.listener.exhausted(`${this.failures} failed checks in a row; the last: ${note}`);
  }

  private isExcused(wrong: ProbeFault): boolean {
    const isLate = typeof wrong !== "string";
    return isLate && this.failingForMs() < excusedForMs && this.world.overloaded();
  }

  private pauseMs(ageMs: number): number {
    const young = ageMs < this.check.graceMs && ageMs < this.check.quickForMs;
    return young && !this.succeeded && this.successes === 0
      ? Math.min(this.check.quickMs, this.check.intervalMs)
      : untilRoundMs(this.world.clock, this.check.intervalMs, this.check.intervalMs / 10);
  }
}
