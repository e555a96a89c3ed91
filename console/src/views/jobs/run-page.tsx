import type { VNode } from "preact";
import type { AttemptView, RunView } from "../../contract";
import { v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { links } from "../../route/links";
import { queryValue, setQueryValue } from "../../route/router";
import { formatMoment } from "../../text/times";
import { sentence } from "../../text/words";
import { Status } from "../../ui/badge";
import { Callout, Page, Pending, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { Elapsed } from "../../ui/time";
import { AttemptOutput } from "../logs/logs";
import { taskStanding } from "../tasks/standing";
import { NodeLink } from "../tasks/task-links";
import { StepGraph } from "./graph";
import { Retry, Stop } from "./job-actions";
import { jobList } from "./job-page";
import { RunTime } from "./job-parts";
import { canRetry, isOpen, runStandings, volumeOfJob } from "./standing";

const causes: Readonly<Record<RunView["cause"], string>> = {
  schedule: "by its schedule",
  after: "after the steps before it",
  request: "on request",
  backfill: "by a backfill",
  update: "before a service's update",
};

interface RunPageProps {
  readonly name: string;
  readonly id: string;
}

export function RunPage({ name, id }: RunPageProps): VNode {
  const job = live.jobs.get(name);
  const answer = useAnswer<RunView>(v1`/jobs/${name}/runs/${id}`, [job]);
  // The stream has the newest run, and has it sooner.
  const run = job?.last?.id === id ? job.last : answer.value;
  const volume = job && volumeOfJob(job);
  const trail = [jobList, { label: name, href: links.job(name) }];
  if (!run)
    return (
      <Page title={id} trail={trail}>
        <Pending problem={answer.problem} />
      </Page>
    );
  return (
    <Page
      title={`Run of ${formatMoment(run.nominalMs)}`}
      trail={trail}
      standing={runStandings[run.state]}
      facts={
        <>
          <span class="mono">{id}</span>
          <span>{causes[run.cause]}</span>
          {volume !== undefined && (
            <span>
              for volume <a href={links.volume(volume)}>{volume}</a>
            </span>
          )}
          {run.startedMs !== undefined && (
            <span>
              ran for <RunTime run={run} />
            </span>
          )}
        </>
      }
      actions={isOpen(run) && <Stop job={name} run={run} />}
    >
      <Verdict run={run} />
      <StepGraph job={name} run={run} />
      <Attempts run={run} />
    </Page>
  );
}

function Verdict({ run }: { readonly run: RunView }): VNode | null {
  if (run.message === "" && run.state !== "waiting" && !canRetry(run)) return null;
  const { tone, label } = runStandings[run.state];
  const retry = canRetry(run) && <Retry job={run.job} run={run} label="Retry from this step" />;
  return (
    <Callout tone={tone} title={sentence(run.message || label)} actions={retry}>
      {run.state === "waiting" && (
        <p>
          <a href={links.job(run.job)}>See what the job waits for</a>
        </p>
      )}
    </Callout>
  );
}

function Attempts({ run }: { readonly run: RunView }): VNode | null {
  const { attempts } = run;
  const chosen = attempts.find(({ task }) => task === queryValue("attempt")) ?? attempts.at(-1);
  if (!chosen) return null;
  const columns: readonly Column<AttemptView>[] = [
    { title: "Attempt", cell: (one) => <a href={links.task(one.task)}>{attemptName(one)}</a> },
    { title: "State", cell: ({ state }) => <Status {...taskStanding({ state })} /> },
    { title: "Node", cell: ({ node }) => <NodeLink name={node} /> },
    { title: "Took", cell: (attempt) => <Elapsed {...attempt} /> },
    { title: "Why", kind: "prose", cell: ({ message }) => message !== "" && sentence(message) },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ task }) =>
        task !== chosen.task && (
          <button onClick={() => setQueryValue("attempt", task)}>Show output</button>
        ),
    },
  ];
  const rows = attempts.toReversed();
  return (
    <>
      <Section title={`Output of ${attemptName(chosen).toLowerCase()} on ${chosen.node}`}>
        <div class="output">
          <AttemptOutput key={chosen.task} run={run} attempt={chosen} />
        </div>
      </Section>
      <Section title="Attempts">
        <Table label="Attempts" columns={columns} rows={rows} keyOf={({ task }) => task} />
      </Section>
    </>
  );
}

function attemptName({ number, part }: AttemptView): string {
  return part === undefined ? `Attempt ${number}` : `Attempt ${number} of part ${part}`;
}
