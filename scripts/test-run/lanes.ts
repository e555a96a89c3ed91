import { availableParallelism } from "node:os";

const variable = "COVEY_TEST_LANES";
/**
 * Tests wait for sockets, elections, health checks and deadlines, so one file more than there are
 * processors keeps these busy. With two more, agents starve and masters change.
 */
const moreThanProcessors = 1;
/** All lanes share one Docker engine, which would be the bottleneck for more. */
const mostByDefault = 8;

/**
 * How many test files run at the same time: COVEY_TEST_LANES, or one more than there are processors.
 */
export function laneCount(
  asked = process.env[variable],
  processors = availableParallelism(),
): number {
  if (asked === undefined || asked === "")
    return Math.min(mostByDefault, processors + moreThanProcessors);
  const count = Number(asked);
  if (!Number.isSafeInteger(count) || count < 1)
    throw new Error(`${variable} is '${asked}': it must be a whole number, 1 or above`);
  return count;
}
