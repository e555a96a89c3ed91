import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { ServiceVersionView, UsageView } from "../../contract";
import { v1 } from "../../live/api";
import { minute, nowMs } from "../../live/clock";
import { useAnswer } from "../../live/use-answer";
import { queryValue } from "../../route/router";
import { Choice } from "../../ui/filter";
import { Empty, Pending, Section } from "../../ui/page";
import { Chart } from "./chart";
import { type Deploy, deploysIn } from "./deploys";
import { lastHourOf, requestSeries, resourceSeries } from "./series";

const ranges = [
  ["week", "Last week"],
  ["day", "Last day"],
  ["hour", "Last hour"],
] as const;

interface UsageProps {
  readonly of: "nodes" | "services";
  readonly name: string;
  readonly history?: readonly ServiceVersionView[];
  /** The period until the reader chooses one. */
  readonly usual?: (typeof ranges)[number][0];
}

export function UsageCharts({ of, name, history = [], usual = "week" }: UsageProps): VNode {
  const range = ranges.find(([one]) => one === queryValue("range"))?.[0] ?? usual;
  // The nodes keep no finer steps than those of a day.
  const path = v1`/${of}/${name}/usage?range=${range === "hour" ? "day" : range}`;
  const { value, problem } = useAnswer<UsageView>(path, [minute.value]);
  const view = useMemo(
    () => (value && range === "hour" ? lastHourOf(value) : value),
    [value, range],
  );
  const choice = <Choice label="Time shown" parameter="range" options={ranges} usual={usual} />;
  return (
    <Section title="Usage" aside={choice}>
      {(!view || problem !== undefined) && <Pending problem={problem} />}
      {view && <Charts key={range} view={view} deploys={deploysIn(view, history)} />}
      {view && <SilentNodes nodes={view.silent} />}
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
  if (all.length === 0) return <Empty title="No node that answers has figures of this time" />;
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
