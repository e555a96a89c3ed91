import type { RunCause, RunRequest } from "../../contract/index";
import type { JobSpec } from "../../model/job";

/** Only a framework can define a run: the API's schema has no `spec`. */
export interface OwnRunRequest extends RunRequest {
  /** Takes the place of the job's definition in this run. */
  readonly spec?: JobSpec | undefined;
}

/** The next attempt of a run. */
export interface ComingAttempt {
  readonly cause: RunCause;
  /** The variables that the run's request has added. */
  readonly env: Readonly<Record<string, string>>;
  /** Attempts of the run that have failed. */
  readonly failures: number;
  /** The run's latest attempts. */
  readonly earlier: readonly { readonly exitCode?: number; readonly node?: string }[];
  /** How long it has waited for a node. */
  readonly waitedMs: number;
}

export interface AttemptPlan {
  /** Takes the place of the stored job. */
  readonly spec: JobSpec;
  /** The member of its volumes that the attempt mounts. */
  readonly member?: number | undefined;
  /** Why the attempt cannot start at present. */
  readonly refusal?: string | undefined;
  /** The `refusal` is no problem: the run has come before its work. */
  readonly isEarly?: boolean | undefined;
  /** It starts even on a node whose processors and memory are all reserved. */
  readonly mayOverdraw?: boolean | undefined;
}

/** A framework that keeps jobs for its own work. Each method answers undefined for any other job. */
export interface JobOwner {
  /** Adds the facts that only hold at the moment of the launch. */
  plan(job: JobSpec, attempt: ComingAttempt): AttemptPlan | undefined;
  /** A sentence for the code with which the job's container has ended. */
  explainExit(job: JobSpec, exitCode: number): string | undefined;
  /** Why nobody may repeat the job's runs, with the way out. undefined: anybody may. */
  explainNoRetry?(job: JobSpec): string | undefined;
}

/** Asks `first`, and then `second`. */
export function eitherOwner(first: JobOwner, second: JobOwner): JobOwner {
  return {
    plan: (...asked) => first.plan(...asked) ?? second.plan(...asked),
    explainExit: (...asked) => first.explainExit(...asked) ?? second.explainExit(...asked),
    explainNoRetry: (job) => first.explainNoRetry?.(job) ?? second.explainNoRetry?.(job),
  };
}
