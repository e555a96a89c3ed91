import type { FrameworkMetrics, Instant } from "../../ports/framework";
import type { JobState } from "./job-state";

/** A job's figures for monitoring. Times are calendar time. */
export interface JobFigures {
  readonly name: string;
  /** undefined: none has succeeded, and nobody knows since when there is the job. */
  readonly successMs: number | undefined;
  /** undefined: it is paused, or has no schedule. */
  readonly nextMs: number | undefined;
  readonly latenessMs: number;
  readonly failures: number;
  readonly open: number;
}

export function figuresOf(
  { name, spec, record, nextMs }: JobState,
  { wallMs }: Instant,
): JobFigures {
  const { open, success, failures } = record;
  // A backfill is about the past, so its runs are not late.
  const late = open.find(({ startedMs, cause }) => startedMs === undefined && cause !== "backfill");
  return {
    name,
    successMs: success?.atMs ?? spec?.sinceMs,
    nextMs,
    latenessMs: late === undefined ? 0 : Math.max(0, wallMs - late.nominalMs),
    failures,
    open: open.length,
  };
}

/** Whole ones, of which a text is made much faster. */
function seconds(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.round(ms / 1000);
}

const metrics: readonly {
  readonly name: string;
  readonly help: string;
  readonly read: (job: JobFigures) => number | undefined;
}[] = [
  {
    name: "covey_job_last_success_timestamp_seconds",
    help: "When the job last succeeded; before its first success, since when there is the job.",
    read: ({ successMs }) => seconds(successMs),
  },
  {
    name: "covey_job_next_run_timestamp_seconds",
    help: "The next time of its schedule.",
    read: ({ nextMs }) => seconds(nextMs),
  },
  {
    name: "covey_job_lateness_seconds",
    help: "How long its oldest run that should have started has waited.",
    read: ({ latenessMs }) => seconds(latenessMs),
  },
  {
    name: "covey_job_failures",
    help: "Failed runs since the last success.",
    read: ({ failures }) => failures,
  },
  { name: "covey_job_runs_open", help: "Runs that have not ended.", read: ({ open }) => open },
];

export const jobMetrics: FrameworkMetrics<{ figures(): readonly JobFigures[] }> = {
  definitions: metrics.map(({ name, help }) => ({ name, help, kind: "gauge", labels: ["job"] })),
  samples: function* (commands) {
    const jobs = commands.figures();
    for (const { name, read } of metrics)
      for (const job of jobs) {
        const value = read(job);
        if (value !== undefined) yield { name, labels: { job: job.name }, value };
      }
  },
};
