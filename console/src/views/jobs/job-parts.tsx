import type { VNode } from "preact";
import {
  formatDuration,
  type LiveJob,
  type RunResult,
  runTimeMs,
  type RunView,
} from "../../contract";
import { nowMs } from "../../live/clock";
import { groupBy } from "../../live/collections";
import { links } from "../../route/links";
import { formatMoment } from "../../text/times";
import { RelativeTime } from "../../ui/time";
import { knownRuns, latenessMs, runStandings } from "./standing";

const dotsShown = 20;
/** A container needs a moment to start. */
const onTimeWithinMs = 5000;

/** The last results, oldest first. The job's page lists them for keyboards and screen readers. */
export function Dots({ job }: { readonly job: LiveJob }): VNode {
  const runs = knownRuns(job).slice(0, dotsShown).toReversed();
  const counts = [...groupBy(runs, ({ state }) => state)].map(
    ([state, group]) => `${group.length} ${state}`,
  );
  if (runs.length === 0) return <>–</>;
  return (
    <>
      <span class="unseen">{counts.join(", ")}</span>
      <span class="dots" aria-hidden="true">
        {runs.map(({ id, state, nominalMs }) => (
          <a
            key={id}
            class={`dot ${runStandings[state].tone}`}
            href={links.run(job.spec.name, id)}
            tabIndex={-1}
            title={`${formatMoment(nominalMs)}: ${state}`}
          />
        ))}
      </span>
    </>
  );
}

interface NextTimeProps {
  readonly job: LiveJob;
  readonly atMs: number;
}

/** A time of the schedule for the reader, and in the job's zone if that shows another. */
export function NextTime({ job, atMs }: NextTimeProps): VNode {
  const { timeZone = "UTC" } = job.spec;
  const mine = formatMoment(atMs);
  const theirs = formatMoment(atMs, timeZone);
  return (
    <>
      {mine}{" "}
      <span class="quiet">
        <RelativeTime atMs={atMs} />
      </span>
      {theirs !== mine && (
        <span class="second-line">
          {theirs} in {timeZone}
        </span>
      )}
    </>
  );
}

/** For how long the run's containers have been running, without the waits between attempts. */
export function RunTime({ run }: { readonly run: RunResult | RunView }): VNode {
  const ms = "attempts" in run ? runTimeMs(run, run.endedMs ?? nowMs.value) : run.ranMs;
  return <>{ms === undefined ? "–" : formatDuration(ms)}</>;
}

export function Lateness({ run }: { readonly run: RunResult | undefined }): VNode {
  // Only a run that still waits needs the clock, which draws it anew each second.
  const lateMs = latenessMs(run, run?.state === "waiting" ? nowMs.value : 0);
  if (lateMs === undefined) return <>–</>;
  return lateMs < onTimeWithinMs ? (
    <span class="quiet">on time</span>
  ) : (
    <>{formatDuration(lateMs)} late</>
  );
}
