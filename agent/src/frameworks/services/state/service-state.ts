import type { ServiceSpec } from "../../../model/service";
import type { TaskStatus } from "../../../model/task/task";
import { noBackoff } from "../../kit/backoff";
import type { StepState } from "../../kit/step";
import { Scaler } from "../scale/scaler";
import { asWritten, sameSpec, specVersion } from "../versions/version";
import type { Crashes } from "./crashes";
import { type Failures, noFailures, withFailure } from "./failures";
import { type Hold, holdFor, isBlocked, noHolds } from "./hold";
import type { Instance } from "./instance";
import { Search, type SearchState } from "./search";
import type { UnreadService } from "./unread";

/**
 * What the scheduler remembers of one definition of a service, besides its instances. A new master
 * begins without it. Decisions and views only read it; `Service` is the same object for the code that
 * changes it. `invariants.ts` states what is always true of it.
 */
export interface ServiceState {
  readonly spec: ServiceSpec;
  readonly version: string;
  /** This agent cannot read the service's stored value, so `spec` is an older one or a guess. */
  readonly unread: UnreadService | undefined;
  /**
   * The build of the image that instances of this version run; undefined: none has reported it. Once
   * the version is good, `imageBuild` of its definition has it.
   */
  readonly digest: string | undefined;
  /** undefined: the service has a fixed number of instances. */
  readonly scaler: Scaler | undefined;
  readonly failures: Failures;
  readonly search: SearchState;
  /** The holds of the last decision. */
  readonly holds: readonly Hold[];
  readonly answers: Answers;
  /** undefined: the time without progress begins at the next verdict. */
  readonly progress: Progress | undefined;
  /** At some time in this term, exactly the instances that this definition wants were ready. */
  readonly wasReached: boolean;
  /** Instances that were preempted in this term. */
  readonly takenBack: number;
}

/** The master's answers to the requests `job`, `former-version` and `folders`. */
export interface Answers {
  /** A success is final until somebody deploys the service again. */
  readonly job?: StepState;
  readonly former?: ServiceSpec | undefined;
  readonly folders?: FoldersState;
}

export interface FoldersState {
  readonly state: "pulling" | "accepted" | "refused";
  /** How far the pull is, or why the image is refused. */
  readonly message?: string | undefined;
}

interface Progress {
  /** How many instances of the present version were ready. */
  readonly ready: number;
  /** The version waited on purpose, so that time does not count against it. */
  readonly waits: boolean;
  /** Monotonic. */
  readonly atMs: number;
}

const noAnswers: Answers = {};

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export class Service implements ServiceState {
  readonly version: string;
  unread: UnreadService | undefined = undefined;
  digest: string | undefined = undefined;
  readonly scaler: Scaler | undefined;
  failures = noFailures;
  readonly search = new Search();
  holds = noHolds;
  answers = noAnswers;
  progress: Progress | undefined = undefined;
  wasReached = false;
  takenBack = 0;

  constructor(
    readonly spec: ServiceSpec,
    scaler?: Scaler,
  ) {
    this.version = specVersion(spec);
    this.scaler = spec.scale && (scaler ?? new Scaler(spec.scale));
  }

  /** The service with another definition. What is known about a version lasts as long as that does. */
  redefined(spec: ServiceSpec, nowMs: number): Service {
    if (spec.scale) this.scaler?.setScale(spec.scale, nowMs);
    const next = new Service(spec, this.scaler);
    next.takenBack = this.takenBack;
    next.failures = { ...noFailures, recent: this.failures.recent };
    if (next.version !== this.version) return next;
    next.failures = this.failures;
    next.digest = this.digest;
    next.wasReached = this.wasReached && sameSpec(asWritten(this.spec), asWritten(spec));
    return next;
  }

  noteHolds(holds: readonly Hold[]): void {
    // The time in which a version may not start does not count against it.
    if (isBlocked(this.holds, "new-version")) this.progress = undefined;
    this.holds = holds;
    if (this.answers.former && !isBlocked(holds, "new-version") && !holdFor(holds, "promotion"))
      this.answers = { ...this.answers, former: undefined };
  }

  /** Returns whether the answers are news. */
  noteAnswers(answers: Answers): boolean {
    const { job, former, folders } = this.answers;
    const after = { ...this.answers, ...answers };
    this.answers = after;
    // A pull that has come further is progress.
    if (!isSame(after.folders, folders)) this.progress = undefined;
    return after.former !== former || !isSame([after.job, after.folders], [job, folders]);
  }

  noteProgress(ready: number, waits: boolean, nowMs: number): void {
    const { progress } = this;
    if (!progress || ready > progress.ready || progress.waits || waits)
      this.progress = { ready, waits, atMs: nowMs };
  }

  noteFailure(instance: Instance, status: TaskStatus, nowMs: number): void {
    this.failures = withFailure(this.failures, { instance, status }, this.version, nowMs);
  }

  /** Goes on from the crashes that an earlier master has counted. */
  inheritCrashes(crashes: Crashes): void {
    this.failures = { ...this.failures, crashes };
  }

  /** The service has been whole for long enough, so its earlier failures do not count. */
  forgive(): void {
    this.failures = { ...this.failures, ended: 0, backoff: noBackoff };
  }

  /** The next launch does not wait. A further failure makes the back-off longer, as before. */
  skipBackoff(): void {
    const backoff = { ...this.failures.backoff, untilMs: noBackoff.untilMs };
    this.failures = { ...this.failures, backoff };
  }

  /** Somebody has deployed the service again, so neither its back-off nor its job's result counts. */
  tryAgain(): void {
    this.failures = { ...this.failures, backoff: noBackoff };
    this.answers = { former: this.answers.former };
  }
}

/** How many instances the service wants at the moment, unless it has one on each node. */
export function wantedOf({ spec, scaler }: Pick<ServiceState, "spec" | "scaler">): number {
  return scaler?.wish ?? spec.instances;
}

/** Whether its next instance has no place, and the pool cannot make one. */
export function lacksRoom({ search, holds }: ServiceState): boolean {
  return search.unplaced && !isBlocked(holds, "making-room");
}
