import { ofOwner } from "../../model/task/owner-in-words";
import type { TaskSpec } from "../../model/task/task";
import type { TaskReport } from "./step";

/** A container as `decide` sees it. */
export interface ContainerView {
  readonly id: string;
  readonly state: "created" | "running" | "exited";
  readonly exitCode: number | undefined;
  readonly oomKilled: boolean;
  /** It ran when its machine lost power or crashed. */
  readonly rebooted?: true;
  /** The engine's message if the container could not be started. Otherwise ''. */
  readonly error: string;
}

/** The result for a task whose container ended without a request. */
export function outcomeOf(spec: TaskSpec, container: ContainerView): TaskReport {
  const exitCode = container.exitCode;
  if (container.error !== "")
    return failed("container-start-failed", `could not be started: ${container.error}`, exitCode);
  if (container.rebooted)
    return failed("container-exited", "ended because the machine restarted", exitCode);
  if (container.oomKilled) return failed("container-oom", killedForMemory(spec), exitCode);
  if (exitCode === 0)
    return {
      state: "TASK_FINISHED",
      reason: undefined,
      message: "ended with exit code 0",
      exitCode,
    };
  return failed("container-exited", describeExit(exitCode), exitCode);
}

export function killedForMemory(spec: TaskSpec): string {
  return `the kernel killed one of its processes, because ${memoryLack(spec)}`;
}

function failed(
  reason: NonNullable<TaskReport["reason"]>,
  message: string,
  exitCode: number | undefined,
): TaskReport {
  return { state: "TASK_FAILED", reason, message, exitCode };
}

/** Linux's signals, because containers use them on every host. Numbered from 1 (signal(7)). */
const signals =
  "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS".split(
    " ",
  );

/**
 * Shells and container engines report 128 + n for death by signal n, and 126 or 127 for a command
 * that cannot run.
 */
function describeExit(exitCode: number | undefined): string {
  if (exitCode === undefined) return "ended; the container engine did not say how";
  if (exitCode === 126) return "ended with exit code 126: its command is not executable";
  if (exitCode === 127) return "ended with exit code 127: its command was not found in the image";
  // Without the kernel's log, a kill for memory is sometimes missed (containerd/containerd#8893).
  if (exitCode === 137)
    return "ended with exit code 137: signal KILL, from a person, a program, or the kernel for lack of memory";
  const signal = signals[exitCode - 129];
  return signal === undefined
    ? `ended with exit code ${exitCode}`
    : `ended with exit code ${exitCode}: signal ${signal}`;
}

/** Docker reports the same for a container at its limit and for the victim of a full node. */
function memoryLack({ memMiB, memLimitMiB = memMiB, labels }: TaskSpec): string {
  const of = ofOwner({ labels });
  return memLimitMiB === memMiB
    ? `it used more than its ${memMiB} MiB of memory: raise 'memory'${of}, and 'memoryLimit' if it is set`
    : `it used more than its limit of ${memLimitMiB} MiB of memory, or its node had none to spare: raise 'memoryLimit'${of}, or its 'memory' of ${memMiB} MiB`;
}
