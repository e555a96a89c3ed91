import type { VNode } from "preact";
import type { JobWhyView, LiveJob, RunView } from "../../contract";
import { v1 } from "../../live/api";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { jobCall } from "../../program/calls";
import { Program } from "../../program/program";
import { links } from "../../route/links";
import { formatCpus, formatSize } from "../../text/amounts";
import { formatMoment } from "../../text/times";
import { sentence } from "../../text/words";
import { Absent } from "../../ui/absent";
import { Status } from "../../ui/badge";
import { Callout, Empty, Page, Pending, Section } from "../../ui/page";
import { ScopeFact } from "../../ui/scope-choice";
import { type Column, Table } from "../../ui/table";
import { type Addition, Problems } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { standingsOf } from "../problems/standing";
import { editsForFailure, editsForRefusals } from "../why/advice";
import { LastLines } from "../why/failures";
import { Refusals } from "../why/refusals";
import { StepGraph } from "./graph";
import { Backfill, PauseOrResume, Retry, RunNow } from "./job-actions";
import { Dots, Lateness, NextTime, RunTime } from "./job-parts";
import { canRetry, jobStanding, runStandings, triggerOf, volumeOfJob } from "./standing";

export const jobList = { label: "Jobs", href: links.jobs };

export function JobPage({ name }: { readonly name: string }): VNode {
  const job = live.jobs.get(name);
  const problems = problemsOf("job", name);
  if (!job)
    return (
      <Absent kind="job" name={name} list={jobList} isKnown={live.jobs.isKnown}>
        <Problems problems={problems} />
      </Absent>
    );
  const { image, cpus, memMiB, schedule, scope } = job.spec;
  return (
    <Page
      title={name}
      trail={[jobList]}
      standing={standingsOf(jobStanding(job, nowMs.value), problems)[0]}
      facts={
        <>
          <span class="mono">{image}</span>
          <span>{triggerOf(job)}</span>
          <span>
            {formatCpus(cpus)} and {formatSize(memMiB)}
          </span>
          <ScopeFact scope={scope} list={links.jobs} />
        </>
      }
      actions={
        <>
          {schedule !== undefined && <Backfill job={name} />}
          <PauseOrResume job={job} />
          <RunNow job={job} />
        </>
      }
    >
      <JobBody job={job} />
    </Page>
  );
}

function JobBody({ job }: { readonly job: LiveJob }): VNode {
  const { spec, last } = job;
  const why = useAnswer<JobWhyView>(v1`/jobs/${spec.name}/why`, [job]).value;
  const refusals = why?.refusals ?? [];
  const volume = volumeOfJob(job);
  const edits =
    editsForRefusals(refusals) ?? editsForFailure(last?.reason, spec.memMiB, spec.memLimitMiB);
  return (
    <>
      <Verdicts job={job} summary={why?.brief ?? why?.summary} />
      <Refusals refusals={refusals} />
      <StepGraph job={spec.name} run={last} />
      <Runs job={job} />
      <div class="columns">
        {job.nextMs.length > 0 && <NextRuns job={job} />}
        <Section title={edits ? "What to change" : "In your program"}>
          {volume === undefined ? (
            <Program call={jobCall(job)} edits={edits} />
          ) : (
            <p class="card pending">
              The volume <a href={links.volume(volume)}>{volume}</a> declares this job.
            </p>
          )}
        </Section>
      </div>
    </>
  );
}

interface VerdictProps {
  readonly job: LiveJob;
  readonly summary: string | undefined;
}

/** A job that is well needs no words. */
function Verdicts({ job, summary }: VerdictProps): VNode {
  const { tone } = jobStanding(job, nowMs.value);
  const { paused, spec } = job;
  const problems = problemsOf("job", spec.name);
  const ofRuns = problems.find(({ cause }) => cause === "failed" || cause === "stuck");
  const evidence = { ...ofLastFailure(job), isBrief: ofRuns?.cause === "failed" };
  const { actions, details }: Addition = ofRuns ? {} : evidence;
  const needsWords = paused || (!ofRuns && tone !== "good" && tone !== "idle");
  return (
    <>
      <Problems problems={problems} add={(one) => (one === ofRuns ? evidence : undefined)} />
      {summary !== undefined && needsWords && (
        <Callout tone={tone} title={sentence(summary)} actions={actions}>
          {details}
        </Callout>
      )}
    </>
  );
}

function ofLastFailure({ last, spec }: LiveJob): Addition {
  if (!last || !canRetry(last)) return {};
  const task = last.attempts.findLast(({ state }) => state !== "TASK_FINISHED")?.task;
  return {
    actions: <Retry job={spec.name} run={last} label="Retry" />,
    details: task !== undefined && <LastLines task={task} />,
  };
}

function NextRuns({ job }: { readonly job: LiveJob }): VNode {
  return (
    <Section title="Next runs">
      <ol class="card rows">
        {job.nextMs.map((atMs) => (
          <li key={atMs} class="next-run">
            <NextTime job={job} atMs={atMs} />
          </li>
        ))}
      </ol>
    </Section>
  );
}

const runColumns: readonly Column<RunView>[] = [
  {
    title: "Run",
    cell: ({ job, id, nominalMs }) => <a href={links.run(job, id)}>{formatMoment(nominalMs)}</a>,
  },
  { title: "State", cell: ({ state }) => <Status {...runStandings[state]} /> },
  { title: "Cause", cell: ({ cause }) => cause },
  { title: "Start", cell: (run) => <Lateness run={run} /> },
  { title: "Took", cell: (run) => <RunTime run={run} /> },
  { title: "Why", kind: "prose", cell: ({ message }) => message !== "" && sentence(message) },
];

function Runs({ job }: { readonly job: LiveJob }): VNode {
  const { value: runs, problem } = useAnswer<RunView[]>(v1`/jobs/${job.spec.name}/runs`, [job]);
  return (
    <Section title="Runs" aside={job.last && <Dots job={job} />}>
      {!runs && <Pending problem={problem} />}
      {runs?.length === 0 && <Empty title="The job has not run yet" />}
      {runs && runs.length > 0 && (
        <Table
          label="Runs"
          columns={runColumns}
          rows={runs}
          keyOf={({ id }) => id}
          firstRows={10}
        />
      )}
    </Section>
  );
}
