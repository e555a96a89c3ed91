import type { VNode } from "preact";
import type { LiveTask, NodeView } from "../../contract";
import { live, tasksByNode } from "../../live/cluster";
import { links } from "../../route/links";
import { formatCpus, formatSize } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Absent } from "../../ui/absent";
import { Status } from "../../ui/badge";
import { Callout, Empty, Page, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { RecentActivity } from "../activity/entries";
import { Problems } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { addsTo, inOrderFor, standingsOf } from "../problems/standing";
import { ownerLink, ownerName, taskStanding, urgentFirst } from "../tasks/standing";
import { TerminalLink } from "../tasks/task-links";
import { UsageCharts } from "../usage/usage";
import { MeasureChoice } from "./cluster-map";
import { Drain } from "./drain";
import { formatMeasure, measure, occupancyOfNode } from "./map-state";
import { NodeBox } from "./node-box";
import { attributesText, dutyOf } from "./nodes-page";
import { nodeStanding } from "./standing";

const list = { label: "Nodes", href: links.nodes };

/** The charts below have "used" for what is measured. */
const partNames: Readonly<Record<string, string>> = {
  used: "reserved by tasks",
  reserved: "kept for roles",
};

const columns: readonly Column<LiveTask>[] = [
  {
    title: "Task",
    cell: ({ id }) => (
      <a class="mono" href={links.task(id)}>
        {id}
      </a>
    ),
  },
  { title: "Of", cell: (task) => <a href={ownerLink(task)}>{ownerName(task)}</a> },
  { title: "State", cell: (task) => <Status {...taskStanding(task)} /> },
  { title: "Size", cell: ({ cpus, memMiB }) => `${formatCpus(cpus)}, ${formatSize(memMiB)}` },
  { title: "Changed", cell: ({ atMs }) => <RelativeTime atMs={atMs} /> },
  { title: "Actions", kind: "actions", cell: (task) => <TerminalLink task={task} /> },
];

export function NodePage({ name }: { readonly name: string }): VNode {
  const node = live.nodes.get(name);
  const problems = problemsOf("node", name);
  if (!node)
    return (
      <Absent kind="node" name={name} list={list} isKnown={live.nodes.isKnown}>
        <Problems problems={problems} />
      </Absent>
    );
  const own = nodeStanding(node);
  const tasks = urgentFirst(tasksByNode.value.get(name) ?? []);
  return (
    <Page
      title={name}
      trail={[list]}
      standing={standingsOf(own, problems)[0]}
      facts={<Facts node={node} />}
      actions={<Drain node={node} />}
    >
      <Problems problems={inOrderFor(own, problems)} />
      {own.tone !== "good" && addsTo(own, problems) && (
        <Callout tone={own.tone} title={sentence(own.summary)} />
      )}
      {node.attached && node.total && <Room node={node} />}
      <UsageCharts of="nodes" name={name} />
      <Section title="Tasks">
        {tasks.length > 0 ? (
          <Table label="Tasks" columns={columns} rows={tasks} keyOf={({ id }) => id} />
        ) : (
          <Empty title={whyNoTasks(node)} />
        )}
      </Section>
      <RecentActivity about={{ kind: "node", name }} />
    </Page>
  );
}

function whyNoTasks({ attached, tasks }: NodeView): string {
  if (!attached) return "The node does not report, so nobody knows what runs there";
  return tasks ? "Your rights show none of its tasks" : "No task runs here";
}

function Facts({ node }: { readonly node: NodeView }): VNode {
  const attributes = attributesText(node);
  return (
    <>
      <span class="mono">{node.address}</span>
      <span>{dutyOf(node)}</span>
      {attributes !== "" && <span>{attributes}</span>}
    </>
  );
}

function Room({ node }: { readonly node: NodeView }): VNode {
  const { total, ...parts } = occupancyOfNode(node, measure.value);
  const reservations = live.reservations.list.value.filter((one) => one.node === node.name);
  return (
    <Section title="Room" aside={<MeasureChoice />}>
      <div class="card node-card large">
        <NodeBox node={node} />
        <p class="facts">
          <span>{formatMeasure(total, measure.value)} in all</span>
          {Object.entries(parts).map(([name, amount]) => (
            <span>
              {formatMeasure(amount, measure.value)} {partNames[name] ?? name}
            </span>
          ))}
          {reservations.map(({ role, cpus, memMiB, diskMiB }) => (
            <span>
              kept for <a href={links.role(role)}>{role}</a>: {formatCpus(cpus)},{" "}
              {formatSize(memMiB)}, {formatSize(diskMiB)} of disk
            </span>
          ))}
        </p>
      </div>
    </Section>
  );
}
