import type { VNode } from "preact";
import { type EndedInstance, type EndedView, formatDuration } from "../../contract";
import { v1 } from "../../live/api";
import { minute } from "../../live/clock";
import { useAnswer } from "../../live/use-answer";
import { links } from "../../route/links";
import { formatMoment } from "../../text/times";
import { shortTaskId } from "../../text/words";
import { Empty, Pending, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { NodeLink } from "../tasks/task-links";
import { SilentNodes } from "../usage/usage";

const outcomes = { failed: "Failed", stopped: "Stopped", lost: "Lost" } as const;

const columns: readonly Column<EndedInstance>[] = [
  {
    title: "Instance",
    cell: ({ task }) => (
      <a class="mono" href={links.task(task)}>
        {shortTaskId(task)}
      </a>
    ),
  },
  {
    title: "Outcome",
    cell: ({ outcome, exitCode }) =>
      outcomes[outcome] + (exitCode === undefined ? "" : `, exit code ${exitCode}`),
  },
  { title: "Node", cell: ({ node }) => <NodeLink name={node} /> },
  {
    title: "Ended",
    cell: ({ outcome, atMs }) => (outcome === "lost" ? "after " : "") + formatMoment(atMs),
  },
  { title: "Ran", cell: ({ ranMs }) => formatDuration(ranMs) },
];

/** The instances whose last output the nodes keep. */
export function EndedInstances({ name }: { readonly name: string }): VNode {
  const { value, problem } = useAnswer<EndedView>(v1`/services/${name}/ended`, [minute.value]);
  return (
    <Section title="Ended instances">
      {!value && <Pending problem={problem} />}
      {value?.instances.length === 0 && <Empty title="None is kept from the last week" />}
      {value && value.instances.length > 0 && (
        <Table
          label="Kept output"
          columns={columns}
          rows={value.instances}
          keyOf={({ task }) => task}
        />
      )}
      {value && <SilentNodes nodes={value.silent} />}
    </Section>
  );
}
