import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { shellWord } from "../../agent/src/contract/text/shell-word";
import { run } from "../../scripts/command";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor, waitToPass } from "../../scripts/wait";

/** `covey ...` in a real pseudo-terminal of 101 columns and 31 rows, which util-linux' `script` makes. */
export class PseudoTerminal {
  readonly exitCode: Promise<number>;
  readonly #script: ChildProcessWithoutNullStreams;
  #shown = "";

  constructor(words: readonly string[], env: NodeJS.ProcessEnv, cwd?: string) {
    const line = `stty cols 101 rows 31; echo "pid $$."; exec covey ${words.map(shellWord).join(" ")}`;
    this.#script = spawn("script", ["-qefc", line, "/dev/null"], {
      cwd,
      env: { ...projectEnvironment(), SHELL: "/bin/sh", ...env },
    });
    for (const stream of [this.#script.stdout, this.#script.stderr])
      stream.on("data", (data: Buffer) => (this.#shown += data.toString()));
    this.exitCode = once(this.#script, "close").then(([code]) => code as number);
  }

  type(keys: string): void {
    this.#script.stdin.write(keys);
  }

  /** Resolves when the terminal has shown this. */
  shows(pattern: RegExp): Promise<RegExpExecArray> {
    return waitFor({ what: String(pattern), deadlineMs: 120_000, everyMs: 50 }, () => {
      const found = pattern.exec(this.#shown);
      if (!found) throw new Error(`the terminal shows ${JSON.stringify(this.#shown)}`);
      return found;
    });
  }

  /** Sends a signal to `covey`. */
  async signal(signal: NodeJS.Signals): Promise<void> {
    const [, pid] = await this.shows(/pid (\d+)\./);
    process.kill(Number(pid), signal);
  }

  async close(): Promise<void> {
    if (this.#script.exitCode === null) await this.signal("SIGKILL");
    this.#script.kill("SIGKILL");
    await this.exitCode;
  }
}

/** Waits until no one-off of the cluster has a container, not even an ended one. */
export function expectNoOneOffStays(cluster: string): Promise<void> {
  const filter = ["--filter", `label=covey.cluster=${cluster}`, "--filter", "name=\\.one-off\\."];
  return waitToPass("no container", { deadlineMs: 120_000, everyMs: 200 }, async () => {
    expect(await run("docker", ["ps", "-aq", ...filter])).toBe("");
  });
}
