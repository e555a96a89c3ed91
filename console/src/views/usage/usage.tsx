import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { UsageView } from "../../contract";
import { v1 } from "../../live/api";
import { minute, nowMs } from "../../live/clock";
import { useAnswer } from "../../live/use-answer";
import { queryValue } from "../../route/router";
import { Choice } from "../../ui/filter";
import { Empty, Pending, Section } from "../../ui/page";
import { Chart } from "./chart";
import { type Deploy, deploysIn } from "./deploys";
import { requestSeries, resourceSeries } from "./series";

const ranges = [
  ["", "Last week"],
  ["day", "Last day"],
] as const;

interface UsageProps {
  readonly of: "nodes" | "services";
  readonly name: string;
  readonly history?: readonly Deploy[];
}

export function UsageCharts({ of, name, history = [] }: UsageProps): VNode {
  const range = queryValue("range") === "day" ? "day" : "week";
  const { value, problem } = useAnswer<UsageView>(v1`/${of}/${name}/usage?range=${range}`, [
    minute.value,
  ]);
  return (
    <Section title="Usage" aside={<Choice label="Time shown" parameter="range" options={ranges} />}>
      {(!value || problem !== undefined) && <Pending problem={problem} />}
      {value && <Charts view={value} deploys={deploysIn(value, history)} />}
      {value && <SilentNodes nodes={value.silent} />}
    </Section>
  );
}

interface ChartsProps {
  readonly view: UsageView;
  readonly deploys: readonly Deploy[];
}

function Charts({ view, deploys }: ChartsProps): VNode {
  const [chosen, choose] = useState<number | undefined>(undefined);
  // The last step's count stands still until the next answer, so its length must too.
  const all = useMemo(
    () => [...requestSeries(view, nowMs.peek()), ...resourceSeries(view)],
    [view],
  );
  if (all.length === 0) return <Empty title="Nothing was measured in this time" />;
  return (
    <div class="charts">
      {all.map((series) => (
        <Chart key={series.title} series={series} period={view} {...{ deploys, chosen, choose }} />
      ))}
    </div>
  );
}

export function SilentNodes({ nodes }: { readonly nodes: readonly string[] }): VNode | null {
  if (nodes.length === 0) return null;
  return <p class="quiet">This may be incomplete: {nodes.join(", ")} did not answer.</p>;
}
