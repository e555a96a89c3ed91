import { execFileSync } from "node:child_process";
import { statSync, writeFileSync } from "node:fs";
import { processes, signalProcess, type ProcessSeen } from "../demo/processes";
import { waitFor } from "../wait";

const commandWithinMs = 10_000;
const endWithinMs = 10_000;

/**
 * A separate network with its own interfaces, addresses and ports. A file holds it instead of a
 * name, because `ip netns add` would leave a mount in /run/netns on machines without one.
 * Unmounting the file and ending the processes removes the network with its interfaces.
 */
export class NetworkNamespace {
  constructor(readonly file: string) {}

  create(): void {
    writeFileSync(this.file, "");
    execute("unshare", `--net=${this.file}`, "ip", "link", "set", "lo", "up");
  }

  /**
   * The program replaces `nsenter` and keeps its process id. Unlike with `ip netns exec`, it sees
   * the same /sys.
   */
  command(...command: readonly string[]): readonly [string, ...string[]] {
    return ["nsenter", `--net=${this.file}`, ...command];
  }

  run(...command: readonly string[]): string {
    return execute(...this.command(...command));
  }

  /**
   * Adds a cable with the end `here` in this namespace and `there` in the other. Neither end is
   * ever in the machine's own namespace.
   */
  connect(here: string, other: NetworkNamespace, there: string): void {
    const peer = ["peer", "name", there, "netns", other.file];
    this.run("ip", "link", "add", here, "type", "veth", ...peer);
  }

  processes(): readonly ProcessSeen[] {
    const own = identity(this.file);
    if (own === undefined) return [];
    return processes().filter(({ pid }) => identity(`/proc/${pid}/ns/net`) === own);
  }

  /** Ends all processes, including those that start meanwhile. */
  async endProcesses(): Promise<void> {
    const options = { what: `processes in ${this.file} to end`, deadlineMs: endWithinMs };
    await waitFor(options, () => {
      const left = this.processes();
      for (const { pid } of left) signalProcess(pid, "SIGKILL");
      return left.length === 0;
    });
  }
}

function identity(file: string): string | undefined {
  try {
    const { dev, ino } = statSync(file);
    return `${dev}:${ino}`;
  } catch {
    return undefined;
  }
}

function execute(program = "", ...args: readonly string[]): string {
  return execFileSync(program, args, {
    encoding: "utf8",
    timeout: commandWithinMs,
    stdio: ["ignore", "pipe", "pipe"],
  });
}
