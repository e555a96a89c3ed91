import { computed } from "@preact/signals";
import type { VNode } from "preact";
import type { NodeView } from "../../contract";
import { live } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { links } from "../../route/links";
import { counted, sum } from "../../text/amounts";
import { compareNames } from "../../text/words";
import { Status } from "../../ui/badge";
import { Choice } from "../../ui/filter";
import { Section } from "../../ui/page";
import { problemsOf } from "../problems/problems-of";
import { standingsOf } from "../problems/standing";
import { ownerLink, ownerName } from "../tasks/standing";
import { colourOfOwner, formatMeasure, litOwner, measure, occupancyOfNode } from "./map-state";
import { NodeBox } from "./node-box";
import { troubleColour } from "./paint";
import { nodeStanding } from "./standing";

/** With more nodes than this, their boxes are smaller, and the legend comes before them. */
const fewNodes = 12;
const ownersInLegend = 12;

export function ClusterMap(): VNode {
  const nodes = live.nodes.list.value;
  const isDense = nodes.length > fewNodes;
  return (
    <Section title="Cluster map" aside={<MeasureChoice />}>
      {isDense && <Legend />}
      <ul class={isDense ? "map dense" : "map"}>
        {nodes.map((node) => (
          <NodeCard key={node.name} node={node} />
        ))}
      </ul>
      {!isDense && <Legend />}
    </Section>
  );
}

export function MeasureChoice(): VNode {
  const options = [
    ["", "Area is memory"],
    ["cpus", "Area is processors"],
  ] as const;
  return <Choice label="What the area of a task shows" parameter="by" options={options} />;
}

function NodeCard({ node }: { readonly node: NodeView }): VNode {
  const [{ tone, label }] = standingsOf(nodeStanding(node), problemsOf("node", node.name));
  const { free } = occupancyOfNode(node, measure.value);
  return (
    <li class="card node-card">
      <div class="node-line">
        <a href={links.node(node.name)}>{node.name}</a>
        {node.master && <span class="tag">master</span>}
        {tone !== "good" && <Status tone={tone} label={label} />}
      </div>
      <NodeBox node={node} />
      <div class="node-line quiet">
        <span>{node.attached ? counted(node.tasks ?? 0, "task") : "Does not report"}</span>
        {node.attached && <span>{formatMeasure(free, measure.value)} free</span>}
      </div>
    </li>
  );
}

/** The services, jobs and frameworks that take most of the cluster. */
const largestOwners = computed(() =>
  [...groupBy(live.tasks.values(), ownerName)]
    .map(([name, tasks]) => ({
      name,
      href: tasks[0] ? ownerLink(tasks[0]) : links.overview,
      size: sum(tasks, (task) => task[measure.value]),
    }))
    .sort((a, b) => b.size - a.size || compareNames(a.name, b.name)),
);

function Legend(): VNode {
  const owners = largestOwners.value;
  const light = (name: string | undefined) => () => {
    litOwner.value = name;
  };
  return (
    <p class="legend">
      {owners.slice(0, ownersInLegend).map(({ name, href }) => (
        <a
          key={name}
          href={href}
          onPointerEnter={light(name)}
          onFocus={light(name)}
          onPointerLeave={light(undefined)}
          onBlur={light(undefined)}
        >
          <span class="swatch" style={{ background: colourOfOwner(name) }} />
          {name}
        </a>
      ))}
      {owners.length > ownersInLegend && <span>and {owners.length - ownersInLegend} more</span>}
      <span class="legend-key">
        <span class="swatch" style={{ background: troubleColour }} /> in trouble{" "}
        <span class="swatch reserved" /> reserved <span class="swatch free" /> free
      </span>
    </p>
  );
}
