import type { Refusal, SchedulerCall } from "../../model/sharing/scheduler";
import type { Instant } from "../../ports/framework";
import type { Random } from "../../ports/random";
import { Agenda } from "../kit/agenda";
import type { AttemptPlan, JobOwner } from "../kit/job-owner";
import type { KnownTask } from "../kit/known-task";
import { noFacts, type NodeFacts } from "../kit/node-facts";
import { KnownNodes } from "../kit/nodes";
import { leadingFirst } from "../kit/leading-cause";
import { mergeRefusals } from "../kit/refusals";
import { Sweep } from "../../model/sharing/sweep";
import type { Volumes } from "../kit/volume-places";
import { type JobState, specOf } from "./job-state";
import { Lineage } from "./lineage";
import type { Part, Run } from "./run";

/** A task that runs or was launched, beside what is stored of its attempt. */
export interface LiveTask extends KnownTask {
  /** Since when its time limit counts, monotonic. */
  runningSinceMs?: number;
  /** Its launch waits until the attempt is stored. */
  isHeld: boolean;
}

interface Gate {
  /** Jobs of which a change must still be written. */
  left: number;
  readonly open: () => SchedulerCall[];
}

/** The master and the other frameworks answer these questions. */
export interface JobsWorld {
  readonly owner: () => JobOwner | undefined;
  /** Whether the work that began at this instant must pause. */
  readonly isSliceOver: (began: Instant) => boolean;
  readonly hasService: (name: string) => boolean;
  readonly facts?: NodeFacts;
}

/**
 * What the scheduler knows: the jobs, their live tasks and the nodes. It also holds back calls that
 * may be made only once the records say why.
 */
export class JobsState {
  readonly jobs = new Map<string, JobState>();
  readonly lineage = new Lineage();
  /** By task id. */
  readonly tasks = new Map<string, LiveTask>();
  /** When the master was first asked about a task that nobody reports, and when next; monotonic. */
  readonly asked = new Map<string, { readonly firstMs: number; readonly nextMs: number }>();
  volumes: Volumes = new Map();
  readonly nodes: KnownNodes;
  readonly owner: JobsWorld["owner"];
  readonly hasService: JobsWorld["hasService"];
  readonly isSliceOver: JobsWorld["isSliceOver"];
  readonly agenda = new Agenda();
  readonly sweep = new Sweep(250);
  /** Jobs with a part that seeks a node, and when their oldest run was due. */
  readonly seeking = new Map<string, number>();
  /** Those of them that wait for spare capacity, and so take no ordinary offers. */
  readonly yielding = new Set<string>();
  /** Jobs with notices that nobody has taken. */
  readonly telling = new Set<string>();
  /** Jobs with changes that no write has taken. */
  readonly unwritten = new Set<string>();
  private readonly gates = new Map<string, { readonly revision: number; readonly gate: Gate }[]>();

  /** When a part may be tried again, monotonic. A new master begins without pauses. */
  private readonly retries = new WeakMap<Part, number>();

  /** Since when a run has been unable to start, monotonic, and how long it may be. */
  readonly waits = new WeakMap<Run, { readonly sinceMs: number; readonly limitMs: number }>();

  /** `recovering`: agents still return after a change of master, so some nodes are not known yet. */
  constructor(
    readonly random: Random,
    readonly recovering: () => boolean,
    readonly masterRefusals: () => readonly Refusal[],
    { owner, hasService, isSliceOver, facts = noFacts }: JobsWorld,
  ) {
    this.owner = owner;
    this.hasService = hasService;
    this.isSliceOver = isSliceOver;
    this.nodes = new KnownNodes(facts);
  }

  /** The next attempt of the part. undefined: the job is deleted. */
  planOf(job: JobState, run: Run, part: Part | undefined, at: Instant): AttemptPlan | undefined {
    const spec = specOf(job, run);
    if (!spec) return undefined;
    const { cause, env = {} } = run;
    const waitedMs = at.nowMs - (this.waits.get(run)?.sinceMs ?? at.nowMs);
    const { failures = 0, attempts: earlier = [] } = part ?? {};
    const attempt = { cause, env, failures, earlier, waitedMs };
    return this.owner()?.plan(spec, attempt) ?? { spec };
  }

  /** Why the job's owner lets nobody repeat its runs. undefined: anybody may. */
  explainNoRetry({ spec }: JobState): string | undefined {
    return spec && this.owner()?.explainNoRetry?.(spec);
  }

  /** Why no node takes the job's container, once for each node. */
  refusalsOf({ name, refusals, home }: JobState): Refusal[] {
    // It takes no ordinary offers, so the reasons for those say nothing.
    if (this.yielding.has(name)) return [];
    const own = new Map(refusals.map((one) => [one.node, one]));
    const merged = mergeRefusals(own, this.masterRefusals());
    const all = new Map([...own, ...merged.map((one) => [one.node, one] as const)]);
    return leadingFirst([...all.values()], home);
  }

  retryAtMs(part: Part): number {
    return this.retries.get(part) ?? -Infinity;
  }

  retryAfter(part: Part, atMs: number): void {
    this.retries.set(part, atMs);
  }

  forgetTask(taskId: string): void {
    this.tasks.delete(taskId);
    this.asked.delete(taskId);
  }

  /** The job's record has changed. */
  changed(job: JobState): void {
    job.revision++;
    this.unwritten.add(job.name);
    this.agenda.touch(job.name);
  }

  /**
   * Makes the calls once the present records of these jobs are stored: now, if they are, or when
   * `written` is told.
   */
  onceWritten(jobs: Iterable<JobState>, open: () => SchedulerCall[]): SchedulerCall[] {
    const unwritten = [...new Set(jobs)].filter((job) => job.written < job.revision);
    if (unwritten.length === 0) return open();
    const gate = { left: unwritten.length, open };
    for (const { name, revision } of unwritten) {
      const waiting = this.gates.get(name) ?? [];
      waiting.push({ revision, gate });
      this.gates.set(name, waiting);
    }
    return [];
  }

  /** The jobs with unwritten changes. Those for which calls wait come first. */
  *toWrite(): Generator<string> {
    for (const name of this.gates.keys()) if (this.unwritten.has(name)) yield name;
    yield* this.unwritten;
  }

  /** `revision` of the job's record is stored. Returns the calls that waited for it. */
  written(name: string, revision: number): SchedulerCall[] {
    const job = this.jobs.get(name);
    if (job) job.written = Math.max(job.written, revision);
    const waiting = this.gates.get(name) ?? [];
    const still = waiting.filter((one) => one.revision > revision);
    if (still.length > 0) this.gates.set(name, still);
    else this.gates.delete(name);
    return waiting
      .filter((one) => one.revision <= revision && --one.gate.left === 0)
      .flatMap(({ gate }) => gate.open());
  }
}
