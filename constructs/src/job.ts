import { given } from "./given";
import { dependOn } from "./depend-on";
import type { Duration } from "./duration";
import type { Construct } from "./engine";
import { Job as JobResource } from "./generated/job";
import type { JobKeep } from "./generated/job";
import { holdsAny, isLate, listOf, whenKnown } from "./late";
import type { Late } from "./late";
import { readable } from "./literal";
import type { Node } from "./node";
import { programDigestOf } from "./own-programs";
import { notifyConfig, type RunAlerts } from "./run-alerts";
import type { Schedule } from "./schedule";
import type { DataVolume } from "./volume";
import { atLeast, Workload } from "./workload";
import type { InCluster, WorkloadProps } from "./workload";

export interface JobProps extends WorkloadProps, RunAlerts {
  /** When it runs. Cannot be combined with `after`. @default after other jobs, or on request */
  readonly schedule?: Schedule;
  /**
   * The job runs once for each round in which all of these jobs succeed, and gets the round's time in
   * `COVEY_RUN_TIME`. If they do not descend from one job, it runs once whenever all have succeeded
   * since its last run. A job that this program does not declare is given by its name.
   * @default none
   */
  readonly after?: readonly (Job | string)[];
  /**
   * A job that must succeed before a deploy creates this one or changes its container, as for a
   * database's migration. Until then the former definition stays and runs. Jobs and services with the
   * same job share one run for a release.
   * @default none
   */
  readonly beforeUpdate?: Job | string;
  /**
   * A deploy that creates or changes the job also runs it, and fails unless the run succeeds. Services
   * and jobs that name it in `dependsOn` wait for that run.
   * @default false
   */
  readonly runOnDeploy?: boolean | Late;
  /**
   * With `runOnDeploy`: the deploy backs these volumes up before the run, and again after it.
   * @default none
   */
  readonly backsUp?: readonly DataVolume[];
  /** How often a failed attempt is repeated. @default 0 */
  readonly retries?: number;
  /** The pause before the first retry. Each further pause is twice as long. @default 10 s */
  readonly retryDelay?: Duration;
  /** An attempt that runs longer is stopped and has failed. @default no limit */
  readonly timeout?: Duration;
  /**
   * A run that waits this long for a node or a volume has failed.
   * @default 24 hours, or until the schedule's next time if this run would block that one
   */
  readonly startWithin?: Duration;
  /**
   * What happens when a run is due while the previous one still runs: the new run is skipped, or
   * waits; or the previous run is stopped; or both run.
   * @default "skip"
   */
  readonly overlap?: "skip" | "queue" | "replace" | "allow";
  /**
   * What happens to times that passed while no master could start the job: it runs once for the last
   * of them, or for each, or for none.
   * @default "latest"
   */
  readonly missed?: "latest" | "all" | "none";
  /** Times that passed longer ago are skipped. @default no limit */
  readonly missedWithin?: Duration;
  /**
   * The job may run twice for the same time, so a run whose node is lost starts anew elsewhere at
   * once.
   * @default false
   */
  readonly mayRepeat?: boolean | Late;
  /**
   * With `mayRepeat`: attempts use spare capacity and can be preempted. They
   * then start again, which costs no retry.
   * @default false
   */
  readonly yields?: boolean | Late;
  /** Each run has one container on every node that meets the constraints. @default false */
  readonly everywhere?: boolean | Late;
  /**
   * Each run has this many containers. Each finds its number, from 0, in `COVEY_JOB_INDEX`.
   * @default 1
   */
  readonly parallel?: number;
  /**
   * How many ended runs are remembered, and how much of the output of each attempt outlives its
   * node.
   * @default 20 runs, 1024 KiB
   */
  readonly keep?: { readonly runs?: number; readonly outputKiB?: number };
}

/** Work that starts, does something and ends. Made by `Cluster.addJob`. */
export class Job extends Workload {
  readonly schedule: Schedule | undefined;
  /** Names of jobs. */
  readonly after: readonly string[];
  readonly retries: number;
  readonly parallel: number;
  readonly resource: JobResource;

  constructor(scope: Construct, id: string, config: JobProps & InCluster) {
    super(scope, id, "job", config);
    const { after = [], schedule, beforeUpdate: first } = config;
    this.schedule = schedule;
    this.after = whenKnown(listOf("after", after), (known) =>
      known.map((one) => (typeof one === "object" ? one.name : one)),
    );
    if (schedule && holdsAny(this.after))
      throw new Error(
        `${this.title}: schedule is '${schedule.text}', but after names other jobs; leave out one of the two`,
      );
    this.retries = atLeast(this.title, "retries", config.retries ?? 0, 0);
    this.parallel = atLeast(this.title, "parallel", config.parallel ?? 1, 1);
    const job = {
      ...this.commonConfig(config.accessKey),
      ...this.times(),
      ...optional(config),
      ...given(config, "isolated", "cloudMetadata"),
      ...(first !== undefined && { beforeUpdate: typeof first === "object" ? first.name : first }),
    };
    this.resource = new JobResource(this, "resource", {
      ...readable(this.title, job),
      ...programDigestOf(job.files),
    });
    for (const one of [...(isLate(after) ? [] : after), first, ...(config.dependsOn ?? [])])
      if (typeof one === "object") dependOn(this.resource, one);
  }

  /** Deploys the job after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }

  private times(): Partial<JobResourceConfig> {
    const { text, timeZone } = this.schedule ?? {};
    return {
      ...(text !== undefined && { schedule: text }),
      ...(timeZone !== undefined && { timeZone }),
      ...(holdsAny(this.after) && { after: whenKnown(this.after, (known) => [...known]) }),
      ...(this.retries !== 0 && { retries: this.retries }),
      ...(this.parallel !== 1 && { parallel: this.parallel }),
    };
  }
}

type JobResourceConfig = ConstructorParameters<typeof JobResource>[2];

function optional(props: JobProps): Partial<JobResourceConfig> {
  const { retryDelay, timeout, missedWithin, startWithin, keep, notify } = props;
  return {
    ...(retryDelay && { retryDelayMs: retryDelay.toMilliseconds() }),
    ...(timeout && { timeoutMs: timeout.toMilliseconds() }),
    ...(startWithin && { startWithinMs: startWithin.toMilliseconds() }),
    ...(missedWithin && { missedWithinMs: missedWithin.toMilliseconds() }),
    ...given(props, "overlap", "missed", "mayRepeat", "yields", "everywhere", "runOnDeploy"),
    ...(props.backsUp && { backsUp: props.backsUp.map(({ resource }) => resource.name) }),
    ...(keep && { keep: keepConfig(keep) }),
    ...(notify && { notify: notifyConfig(notify) }),
  };
}

function keepConfig({ runs, outputKiB }: NonNullable<JobProps["keep"]>): JobKeep {
  return {
    ...(runs !== undefined && { runs }),
    ...(outputKiB !== undefined && { outputKib: outputKiB }),
  };
}
