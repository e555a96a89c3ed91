import { type ChildProcess, spawn, type StdioOptions } from "node:child_process";
import { getPriority, setPriority } from "node:os";

const usualMs = 600_000;
/** Copying or removing terabytes takes long. */
export const longMs = 48 * 3_600_000;
const packages: Readonly<Record<string, string>> = {
  "mkfs.ext4": "e2fsprogs",
  resize2fs: "e2fsprogs",
  btrfs: "btrfs-progs",
};

type Words = readonly [string, ...string[]];

interface Options {
  readonly deadlineMs?: number;
  readonly signal?: AbortSignal;
  /** Exit codes besides 0 that are no failure. */
  readonly fine?: readonly number[];
  /** For a program that talks through its streams. Its output is not collected then. */
  readonly talk?: { readonly stdio: StdioOptions; readonly connect: (child: ChildProcess) => void };
}

/** Ends a program with the agent, because the next agent repeats the order. */
const withAgent = ["--pdeathsig", "TERM"] as const;
let hasSetpriv: Promise<boolean> | undefined;

/** Runs a program of the node and resolves to its output. Rejects with its first lines of errors. */
export async function run(words: Words, options: Options = {}): Promise<string> {
  // util-linux has the option since 2.33.
  hasSetpriv ??= succeeds(start("setpriv", ["setpriv", ...withAgent, "true"], {}));
  // `env` ends with 127 for a missing program, as `setpriv` does.
  const launcher: Words = (await hasSetpriv) ? ["setpriv", ...withAgent] : ["env"];
  return start(words[0], [...launcher, ...words], options);
}

function start(program: string, [command, ...words]: Words, options: Options): Promise<string> {
  const { deadlineMs: timeout = usualMs, signal, fine = [], talk } = options;
  const env = { PATH: `${process.env["PATH"] ?? ""}:/usr/sbin:/sbin:/usr/bin:/bin`, LC_ALL: "C" };
  const child = spawn(command, words, {
    env,
    timeout,
    signal,
    stdio: talk?.stdio ?? ["ignore", "pipe", "pipe"],
  });
  atUsualPriority(child.pid);
  let [out, errors] = ["", ""];
  if (talk) talk.connect(child);
  else child.stdout?.on("data", (part: Buffer) => (out = (out + part.toString()).slice(-65_536)));
  child.stderr?.on("data", (part: Buffer) => (errors = (errors + part.toString()).slice(0, 300)));
  child.on("error", ({ message }) => (errors = message));
  return new Promise((resolve, reject) => {
    child.on("close", (code) => {
      if (code === 0 || fine.includes(code ?? 0)) resolve(out.trim());
      else if (code === 127)
        reject(
          new Error(
            `the node has no '${program}': install the package ${packages[program] ?? program} there`,
          ),
        );
      else {
        const why =
          errors.replaceAll(/\s+/g, " ").trim() || `it did not end within ${timeout / 1000} s`;
        reject(new Error(`${program} failed: ${why}`));
      }
    });
  });
}

export function succeeds(work: Promise<unknown>): Promise<boolean> {
  return work.then(
    () => true,
    () => false,
  );
}

/** Leaves alone whatever is still mounted below the path. */
export async function removeTree(path: string): Promise<void> {
  await run(["rm", "-rf", "--one-file-system", path], { deadlineMs: longMs });
}

/** A child inherits the agent's raised priority, with which a long copy would starve other programs. */
function atUsualPriority(pid: number | undefined): void {
  try {
    if (pid !== undefined && getPriority() < 0) setPriority(pid, 0);
  } catch {
    // The program has ended already.
  }
}
