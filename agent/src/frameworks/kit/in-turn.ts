import type { SchedulerCall } from "../../model/sharing/scheduler";
import { ControlError } from "../../ports/control";
import type { FrameworkHost, Instant } from "../../ports/framework";

/** A master that has not renewed its lease by then has a successor, or no majority. */
const renewsWithinMs = 3000;

/**
 * Does a request's work in the event loop, after the framework has been told of all that is stored.
 * While the master's lease lapses that news waits, and an answer would show an older state.
 * @param follow runs in the same event, unless the work throws
 * @throws ControlError `deposed` if the lease does not return. The work is never done then,
 * because the client will ask again.
 */
export function inTurn<T>(
  host: Pick<FrameworkHost, "clock" | "run">,
  work: (at: Instant) => T,
  follow: (at: Instant) => SchedulerCall[] = () => [],
): Promise<T> {
  return new Promise((resolve, reject) => {
    let isRefused = false;
    const timer = host.clock.after(renewsWithinMs, () => {
      isRefused = true;
      reject(
        new ControlError(
          "deposed",
          "the master has lost its lease, and may have stored the change: ask again",
        ),
      );
    });
    host.run((at) => {
      if (isRefused) return [];
      timer.cancel();
      try {
        resolve(work(at));
      } catch (error) {
        reject(error instanceof Error ? error : new Error(String(error)));
        return [];
      }
      return follow(at);
    });
  });
}
