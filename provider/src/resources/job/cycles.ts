import { findCycle } from "@covey/agent/contract";
import { type Finding, refusal } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";

/** Refuses jobs of one program that wait for each other. */
export function ofJobCycle(job: Declared, record: PlanRecord): Finding[] {
  const plan = record.around(job);
  // Jobs with unknown keys may be in different clusters. The apply plans them again.
  if (job.type !== "covey_job" || job.name === undefined || plan === record.unknown) return [];
  const cycle = findCycle(job.name, (name) => {
    const after = plan.find(job.type, name)?.model["after"];
    return Array.isArray(after) ? after.filter((one) => typeof one === "string") : undefined;
  });
  if (!cycle) return [];
  const detail = `Job '${job.name}' would wait for itself: ${cycle.join(" after ")}. Remove one of these names from 'after'.`;
  return [{ ...refusal("Jobs wait for each other", detail), path: ["after"] }];
}
