import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { takeLock } from "../demo/lock";
import { signalProcess } from "../demo/processes";
import { Lab } from "../lab/lab";
import { unmountBelow } from "../lab/mounts";
import { coveyDir } from "../paths";
import { waitFor } from "../wait";
import { removeContainersOf } from "./agent-containers";
import { FilesUnderWay } from "./files-under-way";
import { filesNamed } from "./found-files";
import { processesOfRun, runVariable } from "./run-processes";

const prefix = "covey-test-";
const cleansUpWithinMs = 300_000;
const endWithinMs = 20_000;
/** Within this time a second signal is the same one, passed on by a wrapper such as npm or tsx. */
const sameSignalMs = 1000;

export const say = (line: string): void => void process.stderr.write(`test: ${line}\n`);

export interface TestRun {
  readonly isInterrupted: boolean;
}

/**
 * One run of the tests. Its temporary folder identifies all that it starts. After Ctrl-C the
 * running test files clean up themselves, because only they know what they have created. The run
 * then ends the remaining processes and removes its files.
 */
class TrackedRun implements TestRun {
  readonly #folder = mkdtempSync(join(tmpdir(), prefix));
  readonly #files = new FilesUnderWay(this.#folder);
  readonly #atOnce = new AbortController();
  #interrupted: { readonly atMs: number; readonly jestEnded: Promise<void> } | undefined;

  /** Makes this process, and all that it starts, part of the run. */
  constructor() {
    // Other users may enter the folder, as they may enter /tmp, because some tests start programs
    // as other users.
    chmodSync(this.#folder, 0o711);
    takeLock(lockOf(this.#folder), "run of the tests");
    process.env["TMPDIR"] = this.#folder;
    process.env[runVariable] = this.#folder;
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
      process.on(signal, () => {
        this.#interrupt();
      });
  }

  get isInterrupted(): boolean {
    return this.#interrupted !== undefined;
  }

  async end(): Promise<void> {
    await this.#interrupted?.jestEnded;
    await clear(this.#folder);
  }

  #interrupt(): void {
    const nowMs = performance.now();
    if (!this.#interrupted) this.#interrupted = { atMs: nowMs, jestEnded: this.#endJest() };
    else if (nowMs - this.#interrupted.atMs > sameSignalMs) this.#atOnce.abort();
  }

  async #endJest(): Promise<void> {
    say("the tests under way clean up; Ctrl-C again ends them at once");
    this.#files.interrupt();
    const what = "the tests to clean up";
    const { signal } = this.#atOnce;
    await waitFor({ what, deadlineMs: cleansUpWithinMs, everyMs: 50, signal }, () =>
      Promise.resolve(this.#files.list().length === 0 ? true : undefined),
    ).catch(() => undefined);
    const left = this.#files.list();
    if (left.length > 0)
      say(`containers, networks and addresses may be left of\n${left.join("\n")}`);
    // `clear` reports processes that do not end.
    await endProcesses(this.#folder).catch(() => undefined);
  }
}

/**
 * Clears the remains of killed runs, then calls `work` within a new run. Ends this process with the
 * code that `work` resolves to, or with 130 after Ctrl-C.
 */
export function inTestRun(work: (run: TestRun) => Promise<number>): void {
  const whole = async (): Promise<number> => {
    mkdirSync(coveyDir, { recursive: true });
    // Tracking reads /proc. Without Linux, no test runs that would leave anything behind.
    if (process.platform !== "linux") return work({ isInterrupted: false });
    await clearAbandoned();
    const run = new TrackedRun();
    try {
      const code = await work(run);
      return run.isInterrupted ? 130 : code;
    } finally {
      await run.end();
    }
  };
  whole().then(
    (code) => process.exit(code),
    (error: unknown) => {
      say(error instanceof Error ? error.message : String(error));
      process.exit(1);
    },
  );
}

/** Clears the remains of runs that were killed. */
async function clearAbandoned(): Promise<void> {
  for (const name of readdirSync(tmpdir()).filter((one) => one.startsWith(prefix))) {
    const folder = join(tmpdir(), name);
    if (!isAbandoned(folder)) continue;
    say(`removing what is left of a run that was killed (${folder})`);
    await clear(folder);
  }
}

/**
 * Whether the run of this folder has ended. A folder without a lock belongs to a run that is just
 * starting.
 */
function isAbandoned(folder: string): boolean {
  try {
    if (!readdirSync(folder).includes("lock")) return false;
    takeLock(lockOf(folder));
    return true;
  } catch {
    return false;
  }
}

/** Reports what cannot be removed. That neither prevents nor fails tests. */
async function clear(folder: string): Promise<void> {
  try {
    await endProcesses(folder);
    for (const state of filesNamed("lab.json", folder)) await new Lab(dirname(state)).down();
    await unmountBelow(folder);
    await removeContainersOf(folder);
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  } catch (error) {
    say(`${folder} cannot be removed: ${error instanceof Error ? error.message : String(error)}`);
  }
}

async function endProcesses(folder: string): Promise<void> {
  await waitFor(
    { what: "the tests' processes to end", deadlineMs: endWithinMs, everyMs: 50 },
    () => {
      const left = processesOfRun(folder);
      for (const pid of left) signalProcess(pid, "SIGKILL");
      return Promise.resolve(left.length === 0 ? true : undefined);
    },
  );
}

function lockOf(folder: string): string {
  return join(folder, "lock");
}
