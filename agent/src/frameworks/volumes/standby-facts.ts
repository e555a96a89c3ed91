/** The master's knowledge of a standby copy. It changes with each round, so it is not stored. */
import { formatDuration } from "../../contract/index";
import type { Volume } from "../../model/volume/record";
import type { Amount, RoundOutcome } from "../../model/volume/standby";

/** With the time of a round, the copy is then under a minute old. */
const usualEveryMs = 30_000;
const shortPauseMs = 200;
/** A single longer pause may come from a busy machine, so below this it takes two in a row. */
const longPauseMs = 1000;
/** After a long pause, tasks stand still for the same share of the time as with short ones. */
const runsPerPause = usualEveryMs / shortPauseMs;
/** Keeps the search for changes under 1 % of a core. */
const restsPerScan = 125;

export interface StandbyFacts {
  /** Its node has reported in this term. */
  isKnown?: boolean;
  /** The time of its state, calendar time. */
  atMs?: number | undefined;
  amount?: Amount | undefined;
  /** When the last round began, monotonic. */
  beganMs?: number;
  /** Since when its source has been available, monotonic. */
  watchedMs?: number | undefined;
  failure?: string | undefined;
  /** Rounds that have failed in a row. */
  failures: number;
  lastPauseMs?: number;
  /** The pause of the last round, if that makes the interval grow. */
  slowPauseMs?: number | undefined;
  scanMs?: number | undefined;
}

export function noteRound(facts: StandbyFacts, { failure, pauseMs, scanMs }: RoundOutcome): void {
  facts.failure = failure;
  facts.failures = failure === undefined ? 0 : facts.failures + 1;
  facts.scanMs = scanMs ?? facts.scanMs;
  const { lastPauseMs = 0 } = facts;
  const isSlow = (ms: number): boolean =>
    ms > longPauseMs || Math.min(ms, lastPauseMs) > shortPauseMs;
  facts.slowPauseMs = pauseMs !== undefined && isSlow(pauseMs) ? pauseMs : undefined;
  facts.lastPauseMs = pauseMs ?? lastPauseMs;
}

/** The time from one round to the next, and why it is longer than the volume asks for. */
export function intervalOf(
  { standbyEveryMs = usualEveryMs }: Pick<Volume, "standbyEveryMs">,
  { slowPauseMs = 0, scanMs = 0 }: Partial<StandbyFacts> = {},
): { readonly everyMs: number; readonly slowed?: string } {
  const [forPause, forScan] = [slowPauseMs * runsPerPause, scanMs * restsPerScan];
  const everyMs = Math.round(Math.max(standbyEveryMs, forPause, forScan));
  if (everyMs === standbyEveryMs) return { everyMs };
  const slowed =
    forPause >= forScan
      ? `an update pauses its tasks for ${formatDuration(slowPauseMs)}`
      : `a search for its changes takes ${formatDuration(scanMs)} of processor time`;
  return { everyMs, slowed };
}
