import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";

/** A master that has not renewed its lease by then has a successor, or no majority. */
const renewsWithinMs = 3000;

/**
 * Resolves when the framework has been told of all that is stored. While the master's lease lapses
 * that news waits, and an answer would show the state before the write.
 * @throws ControlError `deposed` if the lease does not return
 */
export function caughtUp(host: FrameworkHost): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = host.clock.after(renewsWithinMs, () =>
      reject(
        new ControlError(
          "deposed",
          "the change is stored, but the master has lost its lease: ask again",
        ),
      ),
    );
    host.run(() => {
      timer.cancel();
      resolve();
      return [];
    });
  });
}
