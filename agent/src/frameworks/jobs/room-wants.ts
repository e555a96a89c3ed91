import type { RoomWant, Tier } from "../../model/sharing/room-want";
import type { Instant } from "../../ports/framework";
import { rankerOf, resourcesOf } from "../kit/room-want";
import { seekingParts } from "./advance";
import { type JobState, specOf } from "./job-state";
import { longestWaiting, placingOf } from "./launch";
import type { Run } from "./run";
import type { JobsState } from "./state";

/** As `PoolMember.wants`. */
export function roomWants(state: JobsState, mayPreempt: readonly Tier[], at: Instant): RoomWant[] {
  const asking = mayPreempt.includes("declared") ? state.seeking : state.yielding;
  return longestWaiting(state, asking).flatMap((job) =>
    job.record.open.flatMap((run) =>
      job.unplaced || specOf(job, run)?.yields ? wantsOf(state, job, run, at) : [],
    ),
  );
}

/** Parts that are bound to nodes or volumes differ, so each has a want of its own. */
function wantsOf(state: JobsState, job: JobState, run: Run, at: Instant): RoomWant[] {
  const parts = seekingParts(state, job, run, at);
  const { everywhere, volumes } = specOf(job, run) ?? {};
  const differ = everywhere === true || volumes !== undefined;
  return (differ ? parts : parts.slice(0, 1)).flatMap((part) => {
    const placing = placingOf(state, { job, run, part }, at);
    if (!placing) return [];
    return {
      workload: job.name,
      part: differ ? `${run.id}.${part.key}` : run.id,
      need: resourcesOf(placing.spec, state.nodes.facts),
      count: differ ? 1 : parts.length,
      tier: placing.spec.yields ? "yielding" : "declared",
      ranker: (planned) => rankerOf(state.nodes, planned, placing.termsFor),
    } satisfies RoomWant;
  });
}
