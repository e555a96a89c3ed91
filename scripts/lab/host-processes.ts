import { readFileSync } from "node:fs";
import { constants } from "node:os";
import { processes, signalProcess } from "../demo/processes";
import { waitFor } from "../wait";
import type { NetworkNamespace } from "./network-namespace";

const stoppedWithinMs = 5000;
const endedWithinMs = 10_000;
const stopBit = 1n << BigInt(constants.signals.SIGSTOP - 1);

/**
 * All processes of a host: its first one and its descendants, containers included. They share a
 * process namespace, so when the first process ends, the kernel ends all others, even those that
 * are just starting.
 */
export class HostProcesses {
  constructor(readonly network: NetworkNamespace) {}

  /** Id of the host's first process on this machine; undefined: the host is off. */
  first(): number | undefined {
    return this.network.processes().find(({ pid }) => isFirst(pid))?.pid;
  }

  all(): readonly number[] {
    const first = this.first();
    return first === undefined ? [] : [first, ...descendants(first)];
  }

  /** Sends SIGKILL to all processes at once. */
  async end(): Promise<void> {
    const first = this.first();
    if (first !== undefined) {
      signalProcess(first, "SIGKILL");
      await waitFor(
        { what: "a host's processes to end", deadlineMs: endedWithinMs },
        () => this.first() === undefined,
      );
    }
    // Processes that kept the host's namespaces open, or entered them from outside.
    await this.network.endProcesses();
  }

  /** Stops parents first, and repeats until no process is running. */
  async freeze(): Promise<void> {
    await waitFor({ what: "a host's processes to stop", deadlineMs: stoppedWithinMs }, () => {
      const moving = this.all().filter((pid) => !isStopped(pid));
      for (const pid of moving) signalProcess(pid, "SIGSTOP");
      return moving.length === 0;
    });
  }

  isFrozen(): boolean {
    const first = this.first();
    return first !== undefined && isStopped(first);
  }

  thaw(): void {
    for (const pid of this.all()) signalProcess(pid, "SIGCONT");
  }
}

function descendants(root: number): readonly number[] {
  const all = processes();
  const below = (parent: number): readonly number[] =>
    all.filter((one) => one.parent === parent).flatMap(({ pid }) => [pid, ...below(pid)]);
  return below(root);
}

/** Whether the process has number one in a namespace directly below ours. */
function isFirst(pid: number): boolean {
  const numbers = /^NSpid:\s*(.*)$/m.exec(read(`/proc/${pid}/status`))?.[1] ?? "";
  return /^\d+\s+1$/.test(numbers.trim());
}

function isStopped(pid: number): boolean {
  const stat = read(`/proc/${pid}/stat`);
  const state = stat.slice(stat.lastIndexOf(")") + 2, stat.lastIndexOf(")") + 3);
  // A process that has ended is not running either.
  if (["T", "t", "Z", "X", ""].includes(state)) return true;
  // One that waits for a stopped FUSE server stops as soon as it leaves the kernel.
  const [, pending = "0"] = /^ShdPnd:\s*(\w+)/m.exec(read(`/proc/${pid}/status`)) ?? [];
  return state !== "R" && (BigInt(`0x${pending}`) & stopBit) !== 0n;
}

function read(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
