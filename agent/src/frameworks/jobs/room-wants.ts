import type { RoomWant, Tier } from "../../model/sharing/room-want";
import { Sweep } from "../../model/sharing/sweep";
import type { Instant } from "../../ports/framework";
import { rankerOf, resourcesOf } from "../kit/room-want";
import { seekingParts } from "./advance";
import { type JobState, specOf } from "./job-state";
import { longestWaiting, placingOf } from "./launch";
import type { Run } from "./run";
import type { JobsState } from "./state";

/** The pool asks in each round of offers, so more jobs than this take turns. */
const askingAtOnce = 125;
/** Long enough for a plan of the pool. */
const turnMs = 300;

/** The room that waiting jobs ask of the pool. */
export class RoomWants {
  private readonly sweep = new Sweep(askingAtOnce);
  private turn = { names: [] as readonly string[], untilMs: -Infinity };

  constructor(private readonly state: JobsState) {}

  /** As `PoolMember.wants`. */
  of(mayPreempt: readonly Tier[], holders: readonly string[], at: Instant): RoomWant[] {
    const { state } = this;
    const waiting = mayPreempt.includes("declared") ? state.seeking : state.yielding;
    const asking =
      waiting.size <= askingAtOnce
        ? waiting.keys()
        : new Set([...holders, ...this.inTurn(waiting, at)].filter((name) => waiting.has(name)));
    const jobs = longestWaiting(state, asking).flatMap((name) => state.jobs.get(name) ?? []);
    return jobs.flatMap((job) =>
      job.record.open.flatMap((run) =>
        job.unplaced || specOf(job, run)?.yields ? wantsOf(state, job, run, at) : [],
      ),
    );
  }

  private inTurn(waiting: { keys(): Iterable<string> }, { nowMs }: Instant): readonly string[] {
    if (nowMs < this.turn.untilMs) return this.turn.names;
    const { jobs, yielding } = this.state;
    // A job that has not tried the ordinary offers yet would waste its turn.
    const line = longestWaiting(this.state, waiting.keys()).filter(
      (name) => yielding.has(name) || jobs.get(name)?.unplaced,
    );
    this.turn = { names: this.sweep.next(line, String, []), untilMs: nowMs + turnMs };
    return this.turn.names;
  }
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
