import { readFileSync, rmSync } from "node:fs";
import { replaceFileSync } from "../../../lib/files/index";
import { findProcess } from "./os-process";
import { processFiles } from "./process-config";

/**
 * Called before Consul starts. If the machine was off since Consul last ran, this makes Consul
 * forget how healthy the tasks were. Otherwise DNS would lead to tasks that ended with the machine,
 * until their time to live is over or the agent has removed them. If only Consul ended, the tasks
 * are still running and its memory is right.
 * @param run identifies this run of the machine, see `machineRun`
 */
export function forgetHealthOfEarlierRuns(dataDir: string, run = machineRun()): void {
  const files = processFiles(dataDir);
  const last = lastRun(files.machineRun);
  if (last === run) return;
  // The checks are then critical until somebody reports otherwise (Consul's agent.go, loadChecks).
  if (last !== undefined) rmSync(files.health, { recursive: true, force: true });
  try {
    replaceFileSync(files.machineRun, run);
  } catch {
    // The disk is full. The next start forgets once more, which costs at most a moment's health.
  }
}

/**
 * Identifies the time from the first process of this machine, or of the container it is, to the
 * last. Restarting a container does not boot the kernel, so the boot id alone is not enough.
 */
function machineRun(): string {
  const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  return `${boot} ${findProcess(1)?.startTicks ?? ""}`;
}

/** undefined before the first start. */
function lastRun(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return undefined;
  }
}
