import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { getPriority, setPriority } from "node:os";

/**
 * Nice values. A voter that waits 600 ms for a processor loses its lease, and a node that waits for
 * some seconds counts as dead. Voters come first, for machines that have several nodes.
 */
const niceness = { voter: -15, other: -5 };

/** An operator who starts the agent with a nice value keeps it. */
const isChosen = getPriority() !== 0;

/**
 * Puts a process of the node before the machine's other programs. Without the right to do so
 * (CAP_SYS_NICE), or if the process has ended, nothing changes.
 */
export function raisePriority(pid: number, isVoter: boolean): void {
  if (isChosen) return;
  const value = isVoter ? niceness.voter : niceness.other;
  // On Linux each thread has its own value, and a new thread takes that of its creator.
  attempt(() => {
    for (const thread of readdirSync(`/proc/${pid}/task`))
      attempt(() => setPriority(Number(thread), value));
  });
  // With autogroup, Linux first shares the processors between sessions (sched(7)).
  attempt(() => {
    if (ownsSession(readFileSync(`/proc/${pid}/stat`, "utf8")))
      writeFileSync(`/proc/${pid}/autogroup`, String(value));
  });
}

/**
 * Whether the process or its supervisor leads a session without a terminal. Any other session has
 * programs that are not Covey's.
 * @param stat the text of /proc/PID/stat
 */
export function ownsSession(stat: string): boolean {
  const [, parent, , session, terminal] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return terminal === "0" && (session === parent || session === stat.split(" ", 1)[0]);
}

function attempt(act: () => void): void {
  try {
    act();
  } catch {
    // Covey works without the priority, too.
  }
}
