import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { LiveTask, TaskStatsView } from "../../contract";
import { v1 } from "../../live/api";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { links } from "../../route/links";
import { formatCpus, formatNumber, formatSize } from "../../text/amounts";
import { sentence, shortTaskId } from "../../text/words";
import { Meter } from "../../ui/meter";
import { Callout, Page, Pending } from "../../ui/page";
import { RelativeTime } from "../../ui/time";
import { TaskLogs } from "../logs/logs";
import { TerminalView } from "../terminal/terminal-view";
import { ownerLink, ownerName, taskStanding } from "./standing";
import { mayOpenTerminal, NodeLink } from "./task-links";

const usageEveryMs = 10_000;

interface TaskPageProps {
  readonly id: string;
  readonly tab: string | undefined;
}

export function TaskPage({ id, tab }: TaskPageProps): VNode {
  const task = live.tasks.get(id) ?? live.ended.get(id);
  // A task's log outlives the master's memory of the task.
  if (!task)
    return <Page title={id}>{live.tasks.isKnown ? <TaskLogs id={id} /> : <Pending />}</Page>;
  const standing = taskStanding(task);
  const tabs = [{ label: "Logs", href: links.task(id) }];
  if (mayOpenTerminal(task)) tabs.push({ label: "Terminal", href: links.terminal(id) });
  return (
    <Page
      title={task.service === undefined ? id : shortTaskId(id)}
      trail={[{ label: ownerName(task), href: ownerLink(task) }]}
      standing={standing}
      facts={<Facts task={task} />}
      tabs={tabs}
    >
      {standing.tone !== "good" && task.message !== "" && (
        <Callout tone={standing.tone} title={sentence(task.message)} />
      )}
      {tab === "terminal" ? (
        <Terminal task={task} />
      ) : (
        <>
          {task.state === "TASK_RUNNING" && <Usage task={task} />}
          <TaskLogs id={id} />
        </>
      )}
    </Page>
  );
}

function Facts({ task }: { readonly task: LiveTask }): VNode {
  const address = live.nodes.get(task.node)?.address ?? task.node;
  return (
    <>
      <span class="mono">{task.id}</span>
      <span>
        on <NodeLink name={task.node} />
      </span>
      {task.ports.map(({ name, hostPort }) => (
        <span>
          {name} at {address}:{hostPort}
        </span>
      ))}
      <span>
        changed <RelativeTime atMs={task.atMs} />
      </span>
    </>
  );
}

/** A terminal stays when its task ends, so that its last output can be read. */
function Terminal({ task }: { readonly task: LiveTask }): VNode {
  const [wasPossible] = useState(mayOpenTerminal(task));
  if (wasPossible || mayOpenTerminal(task)) return <TerminalView task={task.id} />;
  const reason = `A terminal needs a running task, and the right launch in the role ${task.role}.`;
  return <Pending problem={reason} />;
}

/** Usage has no events, so the console asks for it regularly. */
function Usage({ task }: { readonly task: LiveTask }): VNode {
  const round = document.hidden ? 0 : Math.floor(nowMs.value / usageEveryMs);
  const { value } = useAnswer<TaskStatsView>(v1`/tasks/${task.id}/stats`, [round]);
  const cpus = value ? formatNumber(value.cpus) : "…";
  const memory = value ? formatSize(value.memMiB) : "…";
  return (
    <div class="usage">
      <Meter
        value={value?.cpus ?? 0}
        max={task.cpus}
        text={`${cpus} of ${formatCpus(task.cpus)}`}
      />
      <Meter
        value={value?.memMiB ?? 0}
        max={task.memMiB}
        text={`${memory} of ${formatSize(task.memMiB)}`}
      />
    </div>
  );
}
