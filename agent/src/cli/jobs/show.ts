import {
  localTime,
  scheduleInWords,
  scheduleProblem,
  type BackfillView,
  type JobView,
  type RunView,
} from "../../contract/index";
import { runTimeMs } from "../../contract/text/run-time";
import { scopeColumn } from "../scopes";
import { cell, table } from "../table";
import { formatDuration, formatRelative } from "../../contract/text/durations";

/** `wide` adds the time of the next run, on the clocks of the job's zone. */
export function showJobs(jobs: readonly JobView[], wide: boolean): string {
  const scope = scopeColumn(jobs);
  return table(
    [
      "NAME",
      ...scope.title,
      "SCHEDULE",
      "NEXT",
      ...(wide ? ["AT"] : []),
      "LAST",
      "OPEN",
      "PROBLEM",
    ],
    jobs.map((job) => [
      job.spec.name,
      ...scope.of(job),
      scheduleOf(job),
      cell(nextOf(job)),
      ...(wide ? [cell(nextTimeOf(job))] : []),
      cell(lastOf(job)),
      String(job.open),
      cell(job.problem),
    ]),
  );
}

function scheduleOf({ spec: { schedule, timeZone, after = [] } }: JobView): string {
  if (schedule !== undefined)
    // People read cron fields, but hardly `R//PT21600S`.
    return /^R\d*\//i.test(schedule) && !scheduleProblem({ schedule, timeZone })
      ? scheduleInWords({ schedule, timeZone })
      : [schedule, timeZone].filter(Boolean).join(" ");
  return after.length > 0 ? `after ${after.join(", ")}` : "on request";
}

export function nextOf({ paused, nextMs: [next] }: JobView): string | undefined {
  if (paused) return "paused";
  return next === undefined ? undefined : formatRelative(next, Date.now());
}

function nextTimeOf({ spec, nextMs: [next] }: JobView): string | undefined {
  return next === undefined ? undefined : localTime(next, spec.timeZone ?? "UTC");
}

function lastOf({ lastEnded }: JobView): string | undefined {
  return (
    lastEnded &&
    `${lastEnded.state} ${formatRelative(lastEnded.endedMs ?? lastEnded.nominalMs, Date.now())}`
  );
}

export function showRuns(runs: readonly RunView[]): string {
  return table(
    ["RUN", "CAUSE", "STATE", "STARTED", "TOOK", "NODE", "MESSAGE"],
    runs.map((run) => [
      run.id,
      run.cause,
      run.state,
      cell(run.startedMs === undefined ? undefined : formatRelative(run.startedMs, Date.now())),
      cell(formatDurationRun(run)),
      cell(nodesOf(run)),
      cell(run.message),
    ]),
  );
}

function formatDurationRun(run: RunView): string | undefined {
  const ms = runTimeMs(run, Date.now());
  return ms === undefined ? undefined : formatDuration(ms);
}

const nodesShown = 3;

function nodesOf({ attempts }: RunView): string {
  const nodes = [...new Set(attempts.map(({ node }) => node))];
  return nodes.length > nodesShown ? `${nodes.length} nodes` : nodes.join(", ");
}

export function showBackfill({ job, runs }: BackfillView): string {
  if (runs.length === 0)
    return `nothing to do: ${job} has succeeded for each time of its schedule in this range\n`;
  return `${job} runs for ${runs.length} ${runs.length === 1 ? "time" : "times"}, oldest first; 'covey runs ${job}' shows how far it is\n`;
}
