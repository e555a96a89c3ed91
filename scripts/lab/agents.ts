import { processes, signalProcess } from "../demo/processes";
import { cachedFaketime } from "../paths";

/**
 * Commands that find the process ids of a host's agents and their supervisors, but not the shell
 * that runs them.
 */
export const findAgents = "pgrep -f ' [c]ovey.js agent --config'";
export const findSupervisors = "pgrep -f '^[^ ]*sh [^ ]*supervise.sh '";

/** The end of the command line of an agent's watchdog. */
export const watchdogCommand = / watchdog [0-9.]+$/;

/**
 * Stops an agent until it gets SIGCONT, however long that takes: its watchdog is ended, and the agent
 * starts another when it goes on.
 */
export function pauseAgent(pid: number): void {
  process.kill(pid, "SIGSTOP");
  for (const one of processes())
    if (one.parent === pid && watchdogCommand.test(one.command)) signalProcess(one.pid, "SIGKILL");
}

/** `pauseAgent` as a command for a host. `pid` is a word of the shell. */
export function pauseAgentCommand(pid: string): string {
  return `kill -STOP ${pid}; pkill -KILL -P ${pid} -f '${watchdogCommand.source}'`;
}

const mostSeconds = 10 * 365 * 86_400;
const offsetFile = "/run/clock-offset";

/**
 * Starts agents like the provider: each supervisor in its own session, with only the given
 * environment.
 */
export function startAgents(environment = ""): string {
  return `for data in /var/lib/covey/*/*/; do
  [ -f "$data/supervise.sh" ] || continue
  setsid env -i PATH="$PATH" HOME=/root ${environment} sh "\${data%/}/supervise.sh" "$(cat "$data/runtime")" </dev/null >/dev/null 2>&1 &
done`;
}

/**
 * Restarts a host's agents with a clock that is ahead by this many seconds; 0: with the right
 * clock. libfaketime is placed between them and the C library, and leaves their monotonic clock
 * alone. It does not work for sshd, because of its sandbox.
 */
export function skewAgents(seconds: number): string {
  const offset = `FAKETIME_TIMESTAMP_FILE=${offsetFile} FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1`;
  const environment = seconds === 0 ? "" : `LD_PRELOAD=${cachedFaketime} ${offset}`;
  return `for pid in $(${findSupervisors}) $(${findAgents}); do kill -KILL "$pid"; done
${moveClock(seconds)}
${startAgents(environment)}`;
}

/** Lets the clock of agents that run with a skew jump to another one, within two seconds. */
export function moveClock(seconds: number): string {
  if (!Number.isInteger(seconds) || Math.abs(seconds) > mostSeconds)
    throw new Error(`--seconds ${seconds} must be a whole number, at most ${mostSeconds}`);
  return `printf '%+d\\n' ${seconds} >${offsetFile}.new && mv ${offsetFile}.new ${offsetFile}`;
}
