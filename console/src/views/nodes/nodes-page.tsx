import type { VNode } from "preact";
import type { NodeView } from "../../contract";
import { live } from "../../live/cluster";
import { formatCpus, formatNumber, formatSize } from "../../text/amounts";
import { matchesWords } from "../../text/words";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { Meter } from "../../ui/meter";
import { type Column, Table } from "../../ui/table";
import { compareTones } from "../../ui/tone";
import { State } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { standingsOf } from "../problems/standing";
import { NodeLink } from "../tasks/task-links";
import { nodeStanding } from "./standing";

const columns: readonly Column<NodeView>[] = [
  { title: "Node", cell: ({ name }) => <NodeLink name={name} /> },
  {
    title: "State",
    cell: (node) => <State own={nodeStanding(node)} problems={problemsOf("node", node.name)} />,
  },
  { title: "Duty", cell: dutyOf },
  { title: "Address", cell: ({ address }) => <span class="mono">{address}</span> },
  { title: "Tasks", cell: ({ attached, tasks = "–" }) => (attached ? tasks : "–") },
  { title: "Processors", cell: cpusMeter },
  { title: "Memory", cell: memoryMeter },
  { title: "Attributes", kind: "prose", cell: attributesText },
];

export function dutyOf({ master, voter }: NodeView): string {
  if (master) return "master";
  return voter ? "voter" : "worker";
}

function cpusMeter({ attached, used, total }: NodeView): VNode | string {
  if (!attached || !used || !total) return "–";
  const text = `${formatNumber(used.cpus)} of ${formatCpus(total.cpus)}`;
  return <Meter value={used.cpus} max={total.cpus} text={text} />;
}

function memoryMeter({ attached, used, total }: NodeView): VNode | string {
  if (!attached || !used || !total) return "–";
  const text = `${formatSize(used.memMiB)} of ${formatSize(total.memMiB)}`;
  return <Meter value={used.memMiB} max={total.memMiB} text={text} />;
}

export function attributesText({ attributes = {} }: NodeView): string {
  return Object.entries(attributes)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");
}

export function NodesPage(): VNode {
  const toneOf = (node: NodeView) =>
    standingsOf(nodeStanding(node), problemsOf("node", node.name))[0].tone;
  const nodes = live.nodes.list.value
    .filter((node) =>
      matchesWords(`${node.name} ${node.address} ${attributesText(node)}`, filterText()),
    )
    .sort((a, b) => compareTones(toneOf(a), toneOf(b)));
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
