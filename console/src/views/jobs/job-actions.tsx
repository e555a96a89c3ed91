import type { VNode } from "preact";
import type { BackfillView, LiveJob, RunResult, RunView } from "../../contract";
import { post, v1 } from "../../live/api";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { navigate } from "../../route/router";
import { counted } from "../../text/amounts";
import { Action, fieldText } from "../../ui/action";
import { readTime } from "../../ui/typed-times";
import { runsByHand, volumeOfJob } from "./standing";

export function RunNow({ job }: { readonly job: LiveJob }): VNode | null {
  const { name } = job.spec;
  const volume = volumeOfJob(job);
  const start = async (): Promise<string> => {
    const run = await post<RunView>(v1`/jobs/${name}/runs`);
    navigate(links.run(name, run.id));
    // The run may have to wait, for a node or for an earlier run.
    return `${volume === undefined ? `a run of ${name}` : `a backup of ${volume}`} is requested`;
  };
  if (!runsByHand(job)) return null;
  return volume === undefined ? (
    <Action needs="startRun" label="Run now" question={`Run ${name} now?`} perform={start}>
      <p>This run comes in addition to any schedule. Jobs that follow it run when it succeeds.</p>
    </Action>
  ) : (
    <Action
      needs="startRun"
      label="Back up now"
      question={`Back up ${volume} now?`}
      perform={start}
    >
      <p>
        Covey stores a snapshot of the volume in its repository, and reads it back. The backup comes
        in addition to the schedule, and may take the place of the oldest.
      </p>
    </Action>
  );
}

/** A job that runs only on request has nothing to pause. */
export function PauseOrResume({ job: { spec, paused } }: { readonly job: LiveJob }): VNode | null {
  const { name, schedule, after } = spec;
  const resume = async (): Promise<string> => {
    await post(v1`/jobs/${name}/resume`);
    return `job ${name} runs by itself again`;
  };
  const pause = async (): Promise<string> => {
    await post(v1`/jobs/${name}/pause`);
    return `job ${name} is paused`;
  };
  if (paused) return <Action needs="resumeJob" label="Resume" perform={resume} />;
  if (schedule === undefined && after === undefined) return null;
  return <Action needs="pauseJob" label="Pause" perform={pause} />;
}

export function Backfill({ job }: { readonly job: string }): VNode {
  const backfill = async (fields: FormData): Promise<string> => {
    const timeIn = (name: string): string => readTime(name, fieldText(fields, name), nowMs.peek());
    const range = { from: timeIn("from"), to: timeIn("to") };
    const { runs } = await post<BackfillView>(v1`/jobs/${job}/backfill`, range);
    return runs.length > 0
      ? `began ${counted(runs.length, "run")} of ${job}`
      : `no time in this range lacks a successful run of ${job}`;
  };
  return (
    <Action needs="backfill" label="Backfill" question={`Backfill ${job}?`} perform={backfill}>
      <p>
        The job runs for each past time of its schedule at which it has not succeeded. These times
        are in your own time zone.
      </p>
      <label>
        From
        <input type="datetime-local" name="from" required />
      </label>
      <label>
        Until before
        <input type="datetime-local" name="to" required />
      </label>
    </Action>
  );
}

interface RunProps {
  readonly job: string;
  readonly run: RunResult;
}

/** A volume's restore has no button, because only the volume can begin another. */
export function Retry({ job, run, label }: RunProps & { readonly label: string }): VNode | null {
  const retry = async (): Promise<string> => {
    await post(v1`/jobs/${job}/runs/${run.id}/retry`);
    return `the run of ${job} is tried again`;
  };
  const known = live.jobs.get(job);
  if (!known || !runsByHand(known)) return null;
  return <Action needs="retryRun" label={label} isPrimary perform={retry} />;
}

export function Stop({ job, run }: RunProps): VNode {
  const stop = async (): Promise<string> => {
    await post(v1`/jobs/${job}/runs/${run.id}/stop`);
    return `the run of ${job} is being stopped`;
  };
  return (
    <Action needs="stopRun" label="Stop" question={`Stop this run of ${job}?`} perform={stop}>
      <p>Its containers are told to end, and no retry follows.</p>
    </Action>
  );
}
