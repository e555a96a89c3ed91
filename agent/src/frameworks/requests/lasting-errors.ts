/** Tells lasting errors from a burst, and from a few errors on an idle site. */
import type { ErrorAlert } from "../../model/balancer/balancer";
import { recent } from "../../model/requests";
import type { RecentCounts } from "../../ports/history";

type Slots = Pick<RecentCounts, "requests" | "errors">;

export interface Failing {
  readonly requests: number;
  readonly errors: number;
  /** The two numbers cover this much of the last time. */
  readonly withinMs: number;
}

/** The errors after the death of a node or an instance end before they have filled so many slots. */
const badSlotsLeast = 6;
const calmSlotsLeast = 4;
/** Calm proves nothing until so many of its requests would have failed before. */
const missingErrorsLeast = 5;

/**
 * The shortest stretch up to now in which enough requests have failed for long enough. It needs no
 * memory, so a new master comes to the same verdict. undefined: there is none, or it is over.
 */
export function lastingErrors(
  slots: Slots,
  { percent, minErrors }: ErrorAlert,
): Failing | undefined {
  const isBad = ({ requests, errors }: Failing): boolean =>
    errors > 0 && errors * 100 >= percent * requests;
  const badAges = [...slots.errors.keys()].filter((age) => isBad(between(slots, age, age + 1)));
  const [newest = 0] = badAges;
  const oldest = badAges.slice(badSlotsLeast - 1).find((age) => {
    const stretch = between(slots, 0, age + 1);
    return stretch.errors >= minErrors && isBad(stretch);
  });
  if (oldest === undefined) return undefined;
  const [calm, bad] = [between(slots, 0, newest), between(slots, newest, oldest + 1)];
  const missingErrors = (calm.requests * bad.errors) / bad.requests - calm.errors;
  const isOver = newest >= calmSlotsLeast && missingErrors >= missingErrorsLeast;
  return isOver ? undefined : between(slots, 0, oldest + 1);
}

function between({ requests, errors }: Slots, fromAge: number, toAge: number): Failing {
  const sum = (counts: readonly number[]): number =>
    counts.slice(fromAge, toAge).reduce((total, count) => total + count, 0);
  return {
    requests: sum(requests),
    errors: sum(errors),
    withinMs: (toAge - fromAge) * recent.slotMs,
  };
}
