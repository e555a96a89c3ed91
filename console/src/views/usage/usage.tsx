import type { VNode } from "preact";
import type { UsageView } from "../../contract";
import { v1 } from "../../live/api";
import { minute } from "../../live/clock";
import { useAnswer } from "../../live/use-answer";
import { queryValue } from "../../route/router";
import { formatCpus, formatSize } from "../../text/amounts";
import { Choice } from "../../ui/filter";
import { Empty, Pending, Section } from "../../ui/page";
import { Chart, type Quantity } from "./chart";

const quantities: readonly Quantity[] = [
  {
    title: "Processors",
    used: "cpus",
    reserved: "reservedCpus",
    base: 10,
    format: (cpus) => (cpus > 0 && cpus < 0.01 ? `${cpus.toFixed(3)} cpus` : formatCpus(cpus)),
  },
  // A mean would hide the moment at which memory ran out.
  {
    title: "Peak memory",
    used: "peakMemMiB",
    reserved: "reservedMemMiB",
    base: 2,
    format: formatSize,
  },
];

const ranges = [
  ["", "Last week"],
  ["day", "Last day"],
] as const;

interface UsageProps {
  readonly of: "nodes" | "services";
  readonly name: string;
}

export function UsageCharts({ of, name }: UsageProps): VNode {
  const range = queryValue("range") === "day" ? "day" : "week";
  const { value, problem } = useAnswer<UsageView>(v1`/${of}/${name}/usage?range=${range}`, [
    minute.value,
  ]);
  return (
    <Section title="Usage" aside={<Choice label="Time shown" parameter="range" options={ranges} />}>
      {(!value || problem !== undefined) && <Pending problem={problem} />}
      {value?.points.length === 0 && <Empty title="Nothing was measured in this time" />}
      {value && value.points.length > 0 && (
        <div class="columns">
          {quantities.map((quantity) => (
            <Chart view={value} quantity={quantity} />
          ))}
        </div>
      )}
      {value && <SilentNodes nodes={value.silent} />}
    </Section>
  );
}

export function SilentNodes({ nodes }: { readonly nodes: readonly string[] }): VNode | null {
  if (nodes.length === 0) return null;
  return <p class="quiet">This may be incomplete: {nodes.join(", ")} did not answer.</p>;
}
