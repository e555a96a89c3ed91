import type { SshHost } from "./ssh-host";

/** What the command line and the provider agree on to bring back a lost Terraform state. */

/** While Terraform runs with this variable, the provider recovers. It holds a `StateRecovery` as JSON. */
export const recoveryVariable = "COVEY_RECOVERY";

/** Set in each run of Terraform by a recovery, whose plans must see past a lost state. */
export const recoveringVariable = "COVEY_RECOVERING";

export interface StateRecovery {
  readonly joinKeys: readonly string[];
  /** The servers are new, so the provider installs the nodes. */
  readonly isRebuild: boolean;
  /** The first deploy has ended before the cluster had a master, so the provider asks none. */
  readonly isUnfinished?: boolean;
  /** The program's, because the state has no nodes yet. */
  readonly hosts?: readonly SshHost[];
}

/** The usual patterns that keep Terraform's state out of git and images also match this name. */
export function recoveryFileName(cluster: string): string {
  return `terraform.${cluster}.tfstate.recovery`;
}

/** It lies beside the state from the first step of `covey rebuild` to the last. */
export function rebuildFileName(cluster: string): string {
  return `terraform.${cluster}.tfstate.rebuilding`;
}

/** Tells apart the states of one project. */
export interface StateName {
  /** undefined: the project is plain Terraform. */
  readonly stack: string | undefined;
  readonly workspace: string;
}

/** The facts that a recovery file holds beside the key. */
export interface RecoveryNote {
  /** The state that has the cluster. Files from before 0.5.0 name none. */
  readonly state?: StateName | undefined;
  /** No deploy has seen the cluster with a master yet. */
  readonly isUnfinished?: boolean;
}

const unfinished = "# The first deploy has not finished.";

export function recoveryText(
  cluster: string,
  joinKey: string,
  { state, isUnfinished }: RecoveryNote = {},
): string {
  const stack = state?.stack === undefined ? "" : `, stack: ${state.stack}`;
  return [
    `# Recovery file of Covey's cluster '${cluster}'. Whoever has it controls the cluster.`,
    "# Keep a copy away from this machine, for example in a password manager.",
    "# If Terraform's state is lost, run in the project: npx covey recover-state FILE",
    ...(state ? [`# Workspace: ${state.workspace}${stack}`] : []),
    ...(isUnfinished ? [unfinished] : []),
    joinKey,
    "# End of the key.\n",
  ].join("\n");
}

export function noteIn(text: string): RecoveryNote {
  const [, workspace, stack] = /^# Workspace: (.+?)(?:, stack: (.+))?$/m.exec(text) ?? [];
  return {
    state: workspace === undefined ? undefined : { stack, workspace },
    isUnfinished: text.includes(unfinished),
  };
}

/** Whether the recovery file may belong to this state. */
export function mayBelongTo({ stack, workspace }: StateName, text: string): boolean {
  const { state } = noteIn(text);
  return !state || (state.stack === stack && state.workspace === workspace);
}

/** The command that brings back a stack's state, in quotes. */
export function recoverStateCommand(stack: string | undefined): string {
  if (stack === undefined) return "'covey recover-state'";
  return `'covey recover-state --stack ${/^[\w.-]+$/.test(stack) ? stack : JSON.stringify(stack)}'`;
}

/** The join key in a recovery file, also after an editor or a mail has wrapped its lines. */
export function joinKeyIn(text: string): string | undefined {
  return /covey1j\.[\w-]+/.exec(text.replaceAll(/[\s\0]/g, ""))?.[0];
}
