import * as z from "zod";
import { flag, list, map, text } from "../model/definition/field";
import { readStored } from "../model/definition/read";
import type { JobSpec } from "../model/job";
import { jobFields, jobInputFields } from "../model/job";
import type { Refusal } from "../model/sharing/scheduler";
import type { TaskReason, TaskState } from "../model/task/task";
import type { OneOffStreams } from "../model/task/one-off";
import type { ShownProvision } from "../model/task/provision";
import { scheduleProblem } from "../lib/calendar/schedule";
import { parseTime } from "../lib/calendar/time";
import { containerProblems } from "./container";
import { everywhereProblems } from "./everywhere";
import type { ParsedOf } from "./from-definition";
import { schemaOf } from "./from-definition";
import { fileClashes, mountedInSecrets, mountedTwice } from "./mounts";
import { networkProblems, portProblems } from "./ports";
import { provisionProblems, toProvision } from "./provision";
import type { RuleProblem } from "./rule";
import { within, withRule } from "./rule";
import { yieldingJobProblems } from "./scale";
import type { DigestOf } from "./secret-digest";
import { templateProblems } from "./template";
import { mountProblems } from "./volume-rules";

export type { JobInput } from "../model/job";

type Parsed = ParsedOf<typeof jobInputFields>;

/** `PUT /v1/jobs/NAME`: the whole job, idempotent. */
export const jobSchema = withRule(schemaOf(jobInputFields), (job: Parsed) => [
  ...timeProblems(job),
  ...(job.beforeUpdate === job.name
    ? [{ path: ["beforeUpdate"], message: "names the job itself: name another, or leave it out" }]
    : []),
  ...yieldingJobProblems(job),
  ...networkProblems(job),
  ...portProblems(job),
  ...everywhereProblems({ ...job, instances: undefined }),
  ...(job.everywhere === true && (job.parallel ?? 1) > 1
    ? [{ path: ["parallel"], message: "contradicts everywhere: leave out one of the two" }]
    : []),
  ...within("container", containerProblems(job.container ?? {})),
  ...within("provision", provisionProblems(job.provision)),
  ...templateProblems(job),
  ...mountedTwice(job),
  ...mountedInSecrets(job),
  ...fileClashes(job),
  ...mountProblems(job),
]);

function timeProblems({ name, schedule, timeZone, after = [] }: Parsed): RuleProblem[] {
  const twice = after.find((parent, index) => after.indexOf(parent) !== index);
  if (twice !== undefined)
    return [{ path: ["after"], message: `names '${twice}' twice: name each job once` }];
  if (after.includes(name))
    return [{ path: ["after"], message: `names '${name}' itself, which would never run` }];
  if (schedule === undefined)
    return timeZone === undefined
      ? []
      : [{ path: ["timeZone"], message: "belongs to a schedule: set one, or leave it out" }];
  if (after.length > 0)
    return [
      { path: ["schedule"], message: "contradicts after: a job has a schedule or follows others" },
    ];
  const problem = scheduleProblem({ schedule, timeZone });
  return problem ? [{ path: [problem.field], message: problem.message }] : [];
}

/** The job as it is stored. `digestOf` makes digests for this job's secrets. */
export function toJobSpec(job: Parsed, digestOf: DigestOf): JobSpec {
  return readStored(jobFields, { ...job, provision: toProvision(job.provision, digestOf) });
}

/** Added to the job's environment. The limit of a value counts characters, as in release 0.2.0. */
const addedEnv = map({
  ...jobFields.env,
  of: text({ max: 32_768, pattern: jobFields.env.of.pattern }),
});
const keyPattern = { regex: /^[a-z0-9]{1,32}$/, rule: "1 to 32 of a-z and 0-9" };

/** `POST /v1/jobs/NAME/runs`: runs the job now. */
export const runRequestSchema = schemaOf({
  /** Appended to the job's command. */
  args: list({ of: text({ max: 4096 }), max: 256, default: [] }),
  env: addedEnv,
  /** Makes the request idempotent: the same key always names the same run. */
  key: text({ optional: true, pattern: keyPattern }),
});
export interface RunRequest {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly key?: string | undefined;
}
export type RunRequestInput = z.input<typeof runRequestSchema>;

/** `POST /v1/jobs/NAME/one-offs`: a command in a container of its own, with the job's definition. */
export const oneOffSchema = schemaOf({
  /** Takes the place of the job's command, and of the entrypoint. */
  command: list({ of: text({ max: 4096, pattern: jobFields.env.of.pattern }), min: 1, max: 256 }),
  env: addedEnv,
  /** Allocates a terminal: both streams are one, and Ctrl-C goes to the command. */
  tty: flag({ default: false }),
  /** The command can read input; otherwise its input is at its end from the start. */
  stdin: flag({ default: false }),
  /** Names the one-off, and makes the request idempotent. */
  key: text({ pattern: keyPattern }),
});
export interface OneOffRequest extends OneOffStreams {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly key: string;
}

export interface OneOffView {
  /** The id of its task, for `GET /v1/tasks/ID/attach`. */
  readonly task: string;
  /** undefined: it has no node yet. */
  readonly node: string | undefined;
  /** waiting: for a node, a volume, its image or its client. */
  readonly state: "waiting" | "running" | "ended";
  /** What it waits for, or why it has ended. */
  readonly message: string;
}

/** `POST /v1/jobs/NAME/backfill`: runs the job for each time of its schedule in this range. */
export const backfillSchema = z
  .strictObject({
    from: z.iso.datetime({ offset: true, error: "must be a time such as 2026-03-01T12:00:00Z" }),
    /** Exclusive. */
    to: z.iso.datetime({ offset: true, error: "must be a time such as 2026-03-01T12:00:00Z" }),
  })
  .refine(({ from, to }) => parseTime(from) < parseTime(to), "from must be before to");
export type BackfillRange = z.output<typeof backfillSchema>;

export interface BackfillView {
  readonly job: string;
  /** Ids of the runs, oldest first. Times whose run has succeeded already have none. */
  readonly runs: readonly string[];
}

/** Why there is a run. `update`: a service's new version waits for it. */
export const runCauses = ["schedule", "after", "request", "backfill", "update"] as const;
export type RunCause = (typeof runCauses)[number];

/**
 * waiting: for an earlier run, for room, or for a retry. running: at least one container runs.
 * skipped: it never ran, and `message` says why. stopped: a person or the job's `overlap` ended it.
 * unknown: its node is lost, and nobody knows whether it ended.
 */
export const runStates = [
  "waiting",
  "running",
  "succeeded",
  "failed",
  "skipped",
  "stopped",
  "unknown",
] as const;
export type RunState = (typeof runStates)[number];

/** One container that tried to complete a run, or its part of one. */
export interface AttemptView {
  /** From 1. */
  readonly number: number;
  /** With `parallel` the index, with `everywhere` the node; otherwise undefined. */
  readonly part: string | undefined;
  /** The id of its task, for `GET /v1/tasks/ID/logs`. */
  readonly task: string;
  readonly node: string;
  readonly state: TaskState;
  readonly exitCode: number | undefined;
  readonly message: string;
  readonly startedMs: number | undefined;
  readonly endedMs: number | undefined;
}

/** One execution of a job. All times are calendar time. */
export interface RunView {
  readonly job: string;
  /** Unique within the job: `20260101T020000Z`, with a suffix unless the schedule is its cause. */
  readonly id: string;
  readonly cause: RunCause;
  /** The time that the run stands for. */
  readonly nominalMs: number;
  readonly state: RunState;
  /** One sentence: why it waits, failed or was skipped. '' if there is nothing to say. */
  readonly message: string;
  /** Tells programs why the last failed container of a failed run ended. */
  readonly reason?: TaskReason | undefined;
  readonly startedMs: number | undefined;
  readonly endedMs: number | undefined;
  /** A skipped run may stand for several times: the last of them. */
  readonly untilMs?: number | undefined;
  /** The run that began this run's round. Absent: this run begins one. */
  readonly round?: { readonly job: string; readonly run: string } | undefined;
  /** Newest last. Of many attempts only the last ones are kept. */
  readonly attempts: readonly AttemptView[];
}

/** A job without the values of its secrets. */
type ShownJob = Omit<JobSpec, "provision" | "notify"> & {
  readonly provision?: ShownProvision | undefined;
  /** The URL may hold a secret, so only its host is shown. */
  readonly notify?: { readonly host: string; readonly lateAfterMs?: number | undefined };
};

/** `GET /v1/jobs`, `GET /v1/jobs/NAME`. */
export interface JobView {
  readonly spec: ShownJob;
  readonly paused: boolean;
  /** The next three times of the schedule. Empty while the job is paused. */
  readonly nextMs: readonly number[];
  /** Runs that have not ended. */
  readonly open: number;
  /** The newest run of all, and the newest that ended. */
  readonly last: RunView | undefined;
  readonly lastEnded: RunView | undefined;
  /** When the last successful run ended. undefined: none has succeeded. */
  readonly lastSuccessMs: number | undefined;
  /** Failed runs since the last success. */
  readonly failures: number;
  /** One sentence: what is wrong with the job now. undefined: nothing. */
  readonly problem: string | undefined;
  /** `problem` as a headline, without ids and commands. undefined: it has no shorter form. */
  readonly brief?: string | undefined;
  /** How many runs were ever skipped. */
  readonly skipped?: number | undefined;
  /** Notices that `notify` has refused since it last took one, and its last answer. */
  readonly undelivered?: { readonly count: number; readonly answer: string } | undefined;
}

/** `GET /v1/jobs/NAME/why`: why the job, or its oldest open run, does not go on. */
export interface JobWhyView {
  readonly job: string;
  readonly run: string | undefined;
  /** One sentence, with the way out. */
  readonly summary: string;
  /** `summary` as a headline. undefined: it has no shorter form. */
  readonly brief?: string | undefined;
  /** Why each node refused the run's container; empty if it does not wait for room. */
  readonly refusals: readonly Refusal[];
}

/** The fields for programs in the body of a `notify` request. */
export interface JobNotice {
  readonly job: string;
  readonly run: string;
  readonly event: "failed" | "late" | "recovered";
  readonly message: string;
  /** ISO 8601. */
  readonly at: string;
}
