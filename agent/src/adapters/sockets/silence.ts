import { connect } from "node:net";
import type { End } from "../../ports/connections";

/** Other errors are a refusal, or this machine's own trouble, such as too many open files. */
const unreachable = ["EHOSTUNREACH", "EHOSTDOWN", "ENETUNREACH", "ETIMEDOUT"];

/** A kernel accepts or refuses a connection even if the program at that port hangs or is gone. */
export function isSilent({ address, port }: End, forMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = connect(port, address);
    const decide = (silent: boolean): void => {
      clearTimeout(wait);
      probe.destroy();
      resolve(silent);
    };
    // After a pause of this process, timers run before the answer that has arrived is read.
    const wait = setTimeout(() => setImmediate(decide, true), forMs);
    probe.once("connect", () => decide(false));
    probe.on("error", ({ code = "" }: NodeJS.ErrnoException) => decide(unreachable.includes(code)));
  });
}
