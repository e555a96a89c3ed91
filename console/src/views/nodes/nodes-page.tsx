import type { VNode } from "preact";
import type { NodeView } from "../../contract";
import { live } from "../../live/cluster";
import { formatCpus, formatNumber, formatSize } from "../../text/amounts";
import { matchesWords } from "../../text/words";
import { Status } from "../../ui/badge";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { Meter } from "../../ui/meter";
import { type Column, Table } from "../../ui/table";
import { compareTones } from "../../ui/tone";
import { NodeLink } from "../tasks/task-links";
import { nodeStanding } from "./standing";

const columns: readonly Column<NodeView>[] = [
  { title: "Node", cell: ({ name }) => <NodeLink name={name} /> },
  { title: "State", cell: (node) => <Status {...nodeStanding(node)} /> },
  { title: "Duty", cell: dutyOf },
  { title: "Address", cell: ({ address }) => <span class="mono">{address}</span> },
  { title: "Tasks", cell: ({ tasks }) => tasks ?? "–" },
  { title: "Processors", cell: cpusMeter },
  { title: "Memory", cell: memoryMeter },
  { title: "Attributes", kind: "prose", cell: attributesText },
];

export function dutyOf({ master, voter }: NodeView): string {
  if (master) return "master";
  return voter ? "voter" : "worker";
}

function cpusMeter({ used, total }: NodeView): VNode | string {
  if (!used || !total) return "–";
  const text = `${formatNumber(used.cpus)} of ${formatCpus(total.cpus)}`;
  return <Meter value={used.cpus} max={total.cpus} text={text} />;
}

function memoryMeter({ used, total }: NodeView): VNode | string {
  if (!used || !total) return "–";
  const text = `${formatSize(used.memMiB)} of ${formatSize(total.memMiB)}`;
  return <Meter value={used.memMiB} max={total.memMiB} text={text} />;
}

export function attributesText({ attributes = {} }: NodeView): string {
  return Object.entries(attributes)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");
}

export function NodesPage(): VNode {
  const nodes = live.nodes.list.value
    .filter((node) =>
      matchesWords(`${node.name} ${node.address} ${attributesText(node)}`, filterText()),
    )
    .sort((a, b) => compareTones(nodeStanding(a).tone, nodeStanding(b).tone));
  return (
    <ListPage
      title="Nodes"
      maySee
      collection={live.nodes}
      matches={nodes.length}
      firstLines={'cluster.addNode("n1", Host.ssh("root@10.0.0.1"));'}
    >
      <Table label="Nodes" columns={columns} rows={nodes} keyOf={({ name }) => name} />
    </ListPage>
  );
}
