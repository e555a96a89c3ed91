/** The shapes of the records of jobs. Words such as states are any text, because newer versions add some. */
import type { JobNotice } from "../../contract/index";
import { jobFields, jobsRole as framework } from "../../model/job";
import { flag, listOf, text } from "../../model/option-readers";
import type { RecordKind } from "../kit/record-reader";
import { definedBy, mapOf, number, optional, shapeOf } from "../kit/record-shape";
import {
  type JobRecord,
  newRecord,
  type Rounds,
  type StepEnd,
  type Success,
  type WaitingRound,
} from "./job-state";
import type { Attempt, Part, Round, Run } from "./run";

const attempt = shapeOf<Attempt>({
  number,
  task: text,
  node: text,
  state: text,
  seen: optional(flag),
  exitCode: optional(number),
  message: text,
  startedMs: optional(number),
  endedMs: optional(number),
  kill: optional(text),
  takenBack: optional(flag),
});

const part = shapeOf<Part>({
  key: text,
  state: text,
  count: number,
  failures: number,
  attempts: listOf(attempt),
});

const round = shapeOf<Round>({ job: text, run: text, nominalMs: number });

const run = shapeOf<Run>({
  id: text,
  cause: text,
  nominalMs: number,
  untilMs: optional(number),
  round: optional(round),
  dueMs: optional(number),
  parts: listOf(part),
  args: optional(listOf(text)),
  env: optional(mapOf(text)),
  spec: optional(definedBy(jobFields)),
  stop: optional(text),
  expired: optional(flag),
  blocked: optional(number),
  late: optional(flag),
  reason: optional(text),
  message: text,
  startedMs: optional(number),
  endedMs: optional(number),
  state: optional(text),
  number: optional(number),
});

const success = { mark: text, atMs: number, round };

const rounds = shapeOf<Rounds>({
  heard: mapOf(text),
  waiting: listOf(shapeOf<WaitingRound>({ round, done: listOf(text) })),
  followed: text,
});

const step = shapeOf<JobRecord["steps"][string]>({
  version: text,
  revision: optional(text),
  run: text,
  end: optional(
    shapeOf<Pick<StepEnd, keyof StepEnd>>({
      state: text,
      definition: optional(text),
      atMs: optional(number),
    }),
  ),
});

const record = shapeOf<JobRecord>({
  decidedMs: number,
  begunMs: number,
  ranFor: listOf(listOf(number)),
  sinceMs: optional(number),
  paused: optional(flag),
  success: optional(
    shapeOf<NonNullable<JobRecord["success"]>>({
      ...success,
      earlier: optional(listOf(shapeOf<Success>(success))),
    }),
  ),
  failures: number,
  failure: optional(text),
  followed: mapOf(text),
  rounds: optional(rounds),
  steps: mapOf(step),
  open: listOf(run),
  last: optional(run),
  first: number,
  next: number,
  skips: listOf(number),
  skipped: number,
  notices: listOf(
    shapeOf<JobNotice>({ job: text, run: text, event: text, message: text, at: text }),
  ),
  refusal: optional(shapeOf<NonNullable<JobRecord["refusal"]>>({ answer: text, givenUp: number })),
});

/** Each job's own record. The job reports one that cannot be read, because deleting it would repeat a run. */
export const stateRecords: RecordKind<JobRecord> = {
  framework,
  folder: "state/",
  read: (value) => ({ ...newRecord(), ...record(value) }),
};

/** Runs that have ended, under the name `JOB/NUMBER`. */
export const runRecords: RecordKind<Run> = {
  framework,
  folder: "runs/",
  read: run,
  effect:
    "that job's list lacks a run. Its schedule goes on, but a backfill or a start with a key could repeat that run and is refused",
};
