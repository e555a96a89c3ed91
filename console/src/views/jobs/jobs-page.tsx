import type { VNode } from "preact";
import type { LiveJob } from "../../contract";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { may } from "../../live/session";
import { links } from "../../route/links";
import { matchesWords } from "../../text/words";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { isInChosenScope } from "../../ui/scope-choice";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { State } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { PauseOrResume, RunNow } from "./job-actions";
import { Dots, Lateness, NextTime } from "./job-parts";
import { jobStanding, triggerOf } from "./standing";

const columns: readonly Column<LiveJob>[] = [
  {
    title: "Job",
    cell: (job) => (
      <>
        <a href={links.job(job.spec.name)}>{job.spec.name}</a>
        <span class="second-line">{triggerOf(job)}</span>
      </>
    ),
  },
  {
    title: "State",
    cell: (job) => (
      <State own={jobStanding(job, nowMs.value)} problems={problemsOf("job", job.spec.name)} />
    ),
  },
  { title: "Last results", cell: (job) => <Dots job={job} /> },
  {
    title: "Last success",
    cell: ({ lastSuccessMs }) =>
      lastSuccessMs === undefined ? "–" : <RelativeTime atMs={lastSuccessMs} />,
  },
  { title: "Last start", cell: ({ last }) => <Lateness run={last} /> },
  {
    title: "Next run",
    cell: (job) =>
      job.nextMs[0] === undefined ? "–" : <NextTime job={job} atMs={job.nextMs[0]} />,
  },
  {
    title: "Actions",
    kind: "actions",
    cell: (job) => (
      <>
        <PauseOrResume job={job} /> <RunNow job={job} />
      </>
    ),
  },
];

export function JobsPage(): VNode {
  const isWell = ({ spec }: LiveJob) => problemsOf("job", spec.name).length === 0;
  // A job that runs keeps its place, or its buttons would move away under the pointer.
  const jobs = live.jobs.list.value
    .filter(({ spec }) => isInChosenScope(spec))
    .filter(({ spec }) => matchesWords(`${spec.name} ${spec.image}`, filterText()))
    .sort((a, b) => Number(isWell(a)) - Number(isWell(b)));
  return (
    <ListPage
      title="Jobs"
      maySee={may("jobs")}
      collection={live.jobs}
      hasScopes
      matches={jobs.length}
      firstLines={
        'cluster.addJob("backup", { image: "backup:3", schedule: Schedule.daily("02:00") });'
      }
    >
      <Table label="Jobs" columns={columns} rows={jobs} keyOf={({ spec }) => spec.name} />
    </ListPage>
  );
}
