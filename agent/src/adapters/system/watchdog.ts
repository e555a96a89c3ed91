import type { Writable } from "node:stream";
import { type Clock, every } from "../../ports/clock";
import type { Log } from "../../ports/log";
import scripts from "./generated.json";
import { runProgram } from "./run-program";

/** The watchdog kills after three waits without a beat, or after twelve if the agent may be slow. */
const usualPace = { beatMs: 10_000, waitS: 12 };

/**
 * Starts a small shell that kills this process when its event loop stands still, so that whatever
 * supervises the agent starts it again. A thread could not do that, because SIGSTOP stops it too.
 */
export function startWatchdog(clock: Clock, log: Log, { beatMs, waitS } = usualPace): void {
  let input: Writable | undefined;
  const watch = async (): Promise<void> => {
    const end = await runProgram(["sh", "-c", scripts.watchdog, "watchdog", String(waitS)], {
      // It ends with its input, and writes its line after it has killed the agent.
      outlivesAgent: true,
      talk: {
        // As descriptor 1 or 2 of a child, the log would become blocking for the agent too.
        stdio: ["pipe", "ignore", "ignore", process.stdout.fd],
        connect: ({ stdin }) => (input = stdin?.on("error", () => undefined)),
      },
    });
    input = undefined;
    if (end.code !== 1) return;
    beats.cancel();
    log.warn("nothing restarts this agent if it hangs: install the program 'timeout'");
  };
  // A watchdog that was killed, or could not start, is replaced at the next beat.
  const beats = every(clock, beatMs, () => (input ? input.write("\n") : void watch()));
  void watch();
}
