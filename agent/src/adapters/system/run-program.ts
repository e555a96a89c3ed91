/** Runs the machine's programs for all adapters. Each adapter puts a failure into its own words. */
import { type ChildProcess, spawn, type StdioOptions } from "node:child_process";
import { existsSync } from "node:fs";
import { getPriority, setPriority } from "node:os";
import { isAbsolute, join } from "node:path";
import { firewall } from "../../model/node/firewall";

export type Words = readonly [program: string, ...words: string[]];

export interface ProgramOptions {
  /** Absent: only `signal` limits the program. */
  readonly deadlineMs?: number;
  readonly signal?: AbortSignal;
  readonly input?: string;
  /** The variables besides PATH. Default: only `LC_ALL=C`, so that the output can be parsed. */
  readonly env?: NodeJS.ProcessEnv;
  /**
   * For a program that would leave the machine broken if it ended half-way. It runs on when the
   * agent ends. Any other program ends with the agent, because the next agent repeats the work.
   */
  readonly outlivesAgent?: boolean;
  /** For a program that talks through its streams. Its output is not collected then. */
  readonly talk?: { readonly stdio: StdioOptions; readonly connect: (child: ChildProcess) => void };
}

export interface ProgramEnd {
  /** null: the program was stopped, or has not started. */
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly output: string;
  /** The beginning of its standard error, or why it has not started or was stopped. */
  readonly errors: string;
  readonly isMissing: boolean;
  /** It was stopped at its deadline. */
  readonly isLate: boolean;
}

const maxOutputBytes = 64 * 1024 * 1024;
const maxErrorsLength = 64 * 1024;
const withAgent = ["setpriv", "--pdeathsig", "TERM"] as const;
let hasSetpriv: Promise<boolean> | undefined;

/** The agent's own folders, then the system's, which the PATH of cron and of SSH commands may lack. */
export function programPath(): string {
  const folders = `${process.env["PATH"] ?? ""}:${firewall.path}`.split(":");
  // An empty or relative entry would lead into the working directory.
  return [...new Set(folders.filter(isAbsolute))].join(":");
}

export function isInstalled(program: string): boolean {
  if (program.includes("/")) return existsSync(program);
  return programPath()
    .split(":")
    .some((folder) => existsSync(join(folder, program)));
}

/** Resolves when the program has ended, also if it has failed. */
export async function runProgram(words: Words, options: ProgramOptions): Promise<ProgramEnd> {
  const isBound = options.outlivesAgent !== true && (await canEndWithAgent());
  const end = await start(isBound ? [...withAgent, ...words] : words, options);
  // The exit code 127 cannot tell: a program also passes it on from one that it has started.
  return { ...end, isMissing: end.code !== 0 && !isInstalled(words[0]) };
}

/** util-linux has the option since 2.33. Without it, programs run all the same. */
function canEndWithAgent(): Promise<boolean> {
  hasSetpriv ??= start([...withAgent, "true"], { deadlineMs: 30_000 }).then(
    ({ code }) => code === 0,
    () => false,
  );
  return hasSetpriv;
}

async function start(
  words: Words,
  options: ProgramOptions,
): Promise<Omit<ProgramEnd, "isMissing">> {
  const { deadlineMs, talk } = options;
  const child = launch(words, options);
  const parts: Buffer[] = [];
  const seen = { bytes: 0, errors: "", fault: undefined as string | undefined, isLate: false };
  const stop = (): void => {
    child.kill();
    // The program's own children may keep the streams open.
    child.stdout?.destroy();
    child.stderr?.destroy();
  };
  const stopLate = (): void => {
    seen.isLate = true;
    stop();
  };
  const collect = (part: Buffer): void => {
    parts.push(part);
    seen.bytes += part.length;
    if (seen.bytes <= maxOutputBytes) return;
    seen.fault = `it printed more than ${maxOutputBytes} bytes`;
    stop();
  };
  child.on("error", ({ message }) => (seen.fault = message));
  child.stderr?.setEncoding("utf8").on("data", (part: string) => {
    seen.errors = (seen.errors + part).slice(0, maxErrorsLength);
  });
  if (talk) talk.connect(child);
  else child.stdout?.on("data", collect);
  const deadline = deadlineMs === undefined ? undefined : setTimeout(stopLate, deadlineMs);
  await new Promise((resolve) => child.on("close", resolve));
  clearTimeout(deadline);
  return {
    // A stopped program may still end with 0, but a part of its output is lost.
    code: seen.isLate || seen.fault !== undefined ? null : child.exitCode,
    signal: child.signalCode,
    output: Buffer.concat(parts).toString(),
    errors: (seen.fault ?? seen.errors).trim(),
    isLate: seen.isLate,
  };
}

function launch(
  [command, ...words]: Words,
  { signal, input, env = { LC_ALL: "C" }, talk }: ProgramOptions,
): ChildProcess {
  const child = spawn(command, words, {
    env: { ...env, PATH: programPath() },
    signal,
    stdio: talk?.stdio ?? [input === undefined ? "ignore" : "pipe", "pipe", "pipe"],
  });
  atUsualPriority(child.pid);
  // The exit code tells why a program did not read its input.
  if (input !== undefined) child.stdin?.on("error", () => undefined).end(input);
  return child;
}

/** A child inherits the agent's raised priority, with which a long copy would starve other programs. */
function atUsualPriority(pid: number | undefined): void {
  try {
    if (pid !== undefined && getPriority() < 0) setPriority(pid, 0);
  } catch {
    // The program has ended already.
  }
}
