/** Tells the user in the plan how a job's schedule is read. */
import { next, otherReadings, scheduleInWords, scheduleProblem } from "@covey/agent/contract";
import type { Schedule } from "@covey/agent/contract";
import { isUnknown, UNKNOWN } from "../../plugin";
import type { Diagnostics } from "../../plugin";
import type { JobModel, JobPlan } from "./schema";

/** The job with the words for its schedule, as the cluster has it. */
export function withWords(job: JobModel): JobModel {
  const schedule = scheduleOf(job);
  return { ...job, schedule_in_words: schedule ? scheduleInWords(schedule) : null };
}

/** An unchanged schedule keeps its words, so that a provider with other words plans no update. */
export function plannedWords(
  planned: JobPlan,
  prior: JobModel | undefined,
): JobPlan["schedule_in_words"] {
  if (prior && isSameSchedule(planned, prior)) return prior.schedule_in_words;
  const schedule = scheduleOf(planned);
  if (schedule) return scheduleInWords(schedule);
  return planned.schedule === null ? null : UNKNOWN;
}

export function isSameSchedule(planned: JobPlan, prior: JobModel | undefined): boolean {
  return prior?.schedule === planned.schedule && prior.time_zone === planned.time_zone;
}

/** Terraform folds warnings with one summary into one, so each summary names its job. */
export function warnOfReadings(diagnostics: Diagnostics, job: JobPlan): void {
  const schedule = scheduleOf(job);
  const message = schedule && otherReadings(schedule);
  if (message && !isUnknown(job.name))
    diagnostics.warn(`The schedule of job '${job.name}' begins with seconds`, message);
}

export function warnIfOver(diagnostics: Diagnostics, job: JobPlan): void {
  const [schedule, sinceMs] = [scheduleOf(job), Date.now()];
  if (schedule && !isUnknown(job.name) && next({ ...schedule, sinceMs }, sinceMs) === undefined)
    diagnostics.warn(
      `The schedule of job '${job.name}' has no time left`,
      `All times of '${schedule.schedule}' have passed, so the job runs only on request. Choose a later start, or leave the schedule out.`,
    );
}

/** undefined: the job has none, it is not known yet, or this provider cannot read it. */
function scheduleOf({ schedule, time_zone: timeZone }: JobPlan): Schedule | undefined {
  if (schedule === null || isUnknown(schedule) || isUnknown(timeZone)) return undefined;
  const terms = { schedule, timeZone: timeZone ?? undefined };
  return scheduleProblem(terms) ? undefined : terms;
}
