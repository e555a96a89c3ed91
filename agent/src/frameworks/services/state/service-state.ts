import { leastOf } from "../../../model/scale";
import type { Refusal } from "../../../model/sharing/scheduler";
import type { ServiceSpec } from "../../../model/service";
import type { TaskReason, TaskStatus } from "../../../model/task/task";
import type { StepState } from "../../kit/step";
import type { Backoff } from "../../kit/backoff";
import { afterFailure, noBackoff, provenAfterMs } from "../../kit/backoff";
import { afterCrash, type Crashes } from "./crashes";
import type { EverywherePlan } from "../reconcile/modes/everywhere";
import type { Instance } from "./instance";
import type { InstanceCounts } from "./instance-counts";
import { Scaler } from "../scale/scaler";
import type { UnreadService } from "./unread";
import { asWritten, sameSpec, specVersion } from "../versions/version";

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

/** How many ended instances are remembered for `why`. */
const failuresKept = 10;

/**
 * The scheduler's memory of one wanted service besides its instances. A new master begins without
 * it.
 */
export interface ServiceState {
  readonly spec: ServiceSpec;
  readonly version: string;
  /**
   * The build of the image that instances of this version run; undefined: none has reported it. Once
   * the version is good, `imageBuild` of its definition has it.
   */
  readonly digest?: string | undefined;
  /** undefined: the service has a fixed number of instances. Changed in place. */
  readonly scaler?: Scaler | undefined;
  /** Instances that were preempted in this term. */
  readonly takenBack: number;
  /** Its next instance has no place, but the pool makes room for it. */
  readonly awaitsRoom?: boolean;
  /** At some time in this term, exactly the instances that this definition wants were ready. */
  readonly wasReached: boolean;
  readonly backoff: Backoff;
  /** Instances of this version that ended since its deploy began or last was whole. */
  readonly ended: number;
  readonly crashes?: Crashes | undefined;
  /** Newest first. */
  readonly failures: readonly Failure[];
  /**
   * By node: why it was turned down when an instance last found no place. Changed in place, as
   * nodes may be offered one by one.
   */
  readonly refusals: Map<string, Refusal>;
  /** The last offers had no place for the next instance. */
  readonly unplaced: boolean;
  /** How many instances we last sought a place for. */
  readonly sought: number;
  /** When the version was last seen to make progress, monotonic. Changed in place, at each status. */
  progress: { readonly ready: number; readonly waits: boolean; readonly atMs: number } | undefined;
  /** Why its instance does not leave a draining node yet. */
  readonly stays?: string | undefined;
  readonly kept?: Kept | undefined;
  /** How the job is that must succeed before this version starts. undefined: none is awaited. */
  readonly step?: Exclude<StepState, { readonly state: "succeeded" }> | undefined;
  /** This version cannot read the service's stored value. */
  readonly unread?: UnreadService | undefined;
}

/** Names every field, because V8 reads objects faster if all have the same fields. */
export function newService(spec: ServiceSpec): ServiceState {
  return {
    spec,
    version: specVersion(spec),
    scaler: spec.scale && new Scaler(spec.scale),
    takenBack: 0,
    wasReached: false,
    backoff: noBackoff,
    ended: 0,
    failures: [],
    refusals: new Map(),
    unplaced: false,
    sought: 0,
    progress: undefined,
    awaitsRoom: false,
    digest: undefined,
    crashes: undefined,
    stays: undefined,
    kept: undefined,
    step: undefined,
    unread: undefined,
  };
}

export function changeSpec(before: ServiceState, spec: ServiceSpec, nowMs: number): ServiceState {
  const fresh = newService(spec);
  if (spec.scale) before.scaler?.setScale(spec.scale, nowMs);
  const scaler = spec.scale && (before.scaler ?? fresh.scaler);
  const after = { ...fresh, scaler, takenBack: before.takenBack };
  if (after.version !== before.version) return { ...after, failures: before.failures };
  return {
    ...after,
    wasReached: before.wasReached && sameSpec(asWritten(before.spec), asWritten(spec)),
    digest: before.digest,
    backoff: before.backoff,
    ended: before.ended,
    crashes: before.crashes,
    failures: before.failures,
  };
}

/** How many instances the service wants at the moment. */
export function wantedOf({ spec, scaler }: Pick<ServiceState, "spec" | "scaler">): number {
  return scaler?.wish ?? spec.instances;
}

/** Whether its next instance has no place, and the pool cannot make one. */
export function lacksRoom({ unplaced, awaitsRoom }: ServiceState): boolean {
  return unplaced && !awaitsRoom;
}

export function recordFailure(
  before: ServiceState,
  instance: Instance,
  status: TaskStatus,
  nowMs: number,
): ServiceState {
  const { taskId, version } = instance;
  const { node, reason, message, atMs } = status;
  const failure = { taskId, version, node, reason, message, atMs, heardMs: nowMs };
  const failures = [failure, ...before.failures].slice(0, failuresKept);
  if (version !== before.version) return { ...before, failures };
  const backoff = afterFailure(before.backoff, instance, nowMs);
  const isRelapse = backoff !== before.backoff && backoff.rounds === 1;
  const crashes = afterCrash(before.crashes, { instance, status, isRelapse }, nowMs);
  return { ...before, failures, ended: before.ended + 1, backoff, crashes };
}

/** All wanted instances are ready and have the current version, and no older ones are left. A service that scales is judged by its `min`. */
export function isWhole(
  service: ServiceState,
  counts: InstanceCounts,
  everywhere?: EverywherePlan,
): boolean {
  if (everywhere) return everywhere.isWhole;
  if (service.spec.scale) return hasItsLeast(service, counts);
  return counts.alive === counts.currentReady && counts.alive >= service.spec.instances;
}

/** With a `min` of 0, a version that has started instances must have a ready one. */
function hasItsLeast(
  service: ServiceState,
  { alive, good, moving, currentReady }: InstanceCounts,
): boolean {
  const hasTried = alive > 0 || (service.ended > 0 && wantedOf(service) > 0);
  return (
    alive - good <= moving && currentReady >= Math.max(leastOf(service.spec), Number(hasTried))
  );
}

/**
 * When earlier failures stop counting, monotonic; undefined: there were none, or the service is not
 * whole.
 */
export function provenAtMs(
  service: ServiceState,
  counts: InstanceCounts,
  isComplete: () => boolean,
): number | undefined {
  if (service.ended === 0 && service.backoff.rounds === 0) return undefined;
  if (!isComplete()) return undefined;
  let sinceMs = service.backoff.roundSinceMs;
  for (const { readySinceMs = -Infinity } of counts.instances.values())
    sinceMs = Math.max(sinceMs, readySinceMs);
  return sinceMs + provenAfterMs;
}

/** The old instances that an update must not stop now, because their node may be broken. */
export interface Kept {
  readonly instances: ReadonlySet<Instance>;
  /** undefined: their nodes have yet to answer. */
  readonly why: string | undefined;
}
