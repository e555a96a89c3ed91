/** The commands by which a member decides when it may stop, and the master's questions about them. */
import { command, whole } from "../definition/field";
import { taskLimits } from "./limits";

export const stopCommandFields = {
  command: command({
    wire: 1,
    max: taskLimits.commandWords,
    says: "The program and its arguments. It runs in the member's container, and finds `update`, `drain`, `move` or `shrink` in `COVEY_STOP_REASON`.",
  }),
  timeoutMs: whole({
    wire: 2,
    default: 30_000,
    min: 100,
    max: 3_600_000,
    says: "A command that has not ended in this time has failed.",
  }),
} as const;

/** In the order in which they run. */
export const stopCommands = ["mayStop", "beforeStop"] as const;

export type StopCommand = (typeof stopCommands)[number];
export type StopReason = "update" | "drain" | "move" | "shrink";

export const stopReasonVariable = "COVEY_STOP_REASON";

/** Whether the task, or each task of the service, is asked before it stops. */
export function isAsked(spec: { readonly [K in StopCommand]?: object | undefined }): boolean {
  return stopCommands.some((name) => spec[name] !== undefined);
}

/** `timeoutMs`: the limit of the check or command that gives the answer. */
export type MemberQuestion = { readonly taskId: string; readonly timeoutMs: number } & (
  | { readonly kind: "has-name"; readonly name: string }
  | { readonly kind: "is-free-of"; readonly problem: string }
  | { readonly kind: "load"; readonly path: string }
  | { readonly kind: "cpu-time" }
  | { readonly kind: StopCommand; readonly reason: StopReason }
);

export interface MemberAnswer {
  /** Why the answer is no. Absent: it is yes. */
  readonly refusal?: string | undefined;
  /** For `is-free-of`: how the check has ended. `refusal` is then its output. */
  readonly exitCode?: number | undefined;
  /** For `load`, and for a `versionCheck` that passes: what the command has printed. */
  readonly output?: string | undefined;
  /** For `cpu-time`: the time that processors have spent on the container. */
  readonly cpuMs?: number | undefined;
}
