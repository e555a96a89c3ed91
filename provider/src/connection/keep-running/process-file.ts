import type { Connection } from "../connection";

/** A process, distinguished by its start from a later one with the same number. */
export interface ProcessIdentity {
  readonly pid: number;
  /** Clock ticks since boot: field 22 of /proc/PID/stat (proc_pid_stat(5)). */
  readonly startTicks: number;
}

/** Parses `PID START`; undefined: the file is missing or has other content. */
export function parseProcessFile(text: string | undefined): ProcessIdentity | undefined {
  const match = /^(\d+) (\d+)\s*$/.exec(text ?? "");
  return match ? { pid: Number(match[1]), startTicks: Number(match[2]) } : undefined;
}

/**
 * The processes that still run and are the ones that wrote their files. A zombie counts as ended
 * once its last thread is gone: until then its sockets are open.
 */
export async function areRunning(
  connection: Connection,
  identities: readonly ProcessIdentity[],
): Promise<readonly ProcessIdentity[]> {
  const texts = await connection.readFiles(identities.map(({ pid }) => `/proc/${pid}/stat`));
  return identities.filter(({ startTicks }, index) => {
    const stat = parseStat(texts[index] ?? "");
    return stat?.startTicks === startTicks && (stat.state !== "Z" || stat.threads > 1);
  });
}

export interface ProcessStat {
  readonly state: string;
  readonly threads: number;
  readonly startTicks: number;
}

/**
 * The second field is the program's name in brackets, which may itself contain spaces and brackets.
 */
export function parseStat(text: string): ProcessStat | undefined {
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  const [state] = fields;
  const threads = Number(fields[17]);
  const startTicks = Number(fields[19]);
  return state && Number.isInteger(startTicks) ? { state, threads, startTicks } : undefined;
}

/** False: the process has ended. A later process with the same number gets no signal. */
export async function signalVerified(
  connection: Connection,
  identity: ProcessIdentity,
  signal: "TERM" | "KILL",
): Promise<boolean> {
  const [found] = await areRunning(connection, [identity]);
  return found !== undefined && connection.signal(found.pid, signal);
}
