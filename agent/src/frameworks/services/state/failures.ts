import type { TaskReason, TaskStatus } from "../../../model/task/task";
import { afterFailure, type Backoff, noBackoff } from "../../kit/backoff";
import { afterCrash, type Crashes } from "./crashes";
import type { Instance } from "./instance";

export interface Failure {
  readonly taskId: string;
  readonly version: string;
  readonly node: string;
  readonly reason: TaskReason | undefined;
  readonly message: string;
  /** Wall clock. */
  readonly atMs: number;
  /** When the master heard of it, monotonic. */
  readonly heardMs: number;
}

/** The instances of a service that ended by themselves. */
export interface Failures {
  /** Of any version, the newest first. The other fields count only the present version. */
  readonly recent: readonly Failure[];
  /** How many ended since the deploy began, or since the service last proved itself. */
  readonly ended: number;
  readonly backoff: Backoff;
  readonly crashes: Crashes | undefined;
}

export const noFailures: Failures = {
  recent: [],
  ended: 0,
  backoff: noBackoff,
  crashes: undefined,
};

/** How many ended instances are remembered for `covey why`. */
const recentMost = 10;

/** `present`: the version that the service wants. */
export function withFailure(
  before: Failures,
  { instance, status }: { readonly instance: Instance; readonly status: TaskStatus },
  present: string,
  nowMs: number,
): Failures {
  const { taskId, version } = instance;
  const { node, reason, message, atMs } = status;
  const failure = { taskId, version, node, reason, message, atMs, heardMs: nowMs };
  const recent = [failure, ...before.recent].slice(0, recentMost);
  if (version !== present) return { ...before, recent };
  const backoff = afterFailure(before.backoff, instance, nowMs);
  const isRelapse = backoff !== before.backoff && backoff.rounds === 1;
  const crashes = afterCrash(before.crashes, { instance, status, isRelapse }, nowMs);
  return { recent, ended: before.ended + 1, backoff, crashes };
}
