import type { TargetedPointerEvent, VNode } from "preact";
import { counted } from "../../text/amounts";
import { formatMoment } from "../../text/times";
import { countedDeploys, type Deploy, deployNear, type Period } from "./deploys";
import { pathOf, stretchesOf, ticksOf } from "./plot";
import type { Series } from "./series";

interface ChartProps {
  readonly series: Series;
  readonly period: Period;
  readonly deploys: readonly Deploy[];
  /** The step at which the reader points, in this chart or in one beside it. */
  readonly chosen: number | undefined;
  readonly choose: (step: number | undefined) => void;
}

/** An unseen slider lies over the plot, so that keys and screen readers reach each value. */
export function Chart(props: ChartProps): VNode {
  const { series, period, deploys, chosen, choose } = props;
  const { title, summary, tone, top, format, solid } = series;
  const { length } = solid.values;
  const latest = solid.values.findLastIndex((value) => value !== undefined);
  const at = chosen ?? (latest < 0 ? length - 1 : latest);
  const moment = formatMoment(period.fromMs + at * period.stepMs);
  const readings = readingsAt(at, series);
  const deploy = deployNear(at, period, deploys);
  // The slider itself would be off by half the width of its knob, which is hours on a phone.
  const point = ({ clientX, currentTarget }: TargetedPointerEvent<HTMLElement>): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    choose(Math.max(0, Math.min(length - 1, Math.floor(((clientX - left) / width) * length))));
  };
  return (
    <figure class={`card chart ${tone}`}>
      <figcaption>
        <h3>{title}</h3>
        <span class="quiet">{summary}</span>
      </figcaption>
      <span class="chart-top">{format(top)}</span>
      <div
        class="chart-plot"
        onPointerDown={point}
        onPointerMove={point}
        onPointerLeave={({ pointerType }) => pointerType === "mouse" && choose(undefined)}
      >
        <Plot {...props} />
        <input
          type="range"
          aria-label={`${title} at a time`}
          aria-valuetext={[moment, readings.map(({ text }) => text), deploy ?? []]
            .flat()
            .join(", ")}
          max={length - 1}
          value={at}
          onInput={({ currentTarget }) => choose(currentTarget.valueAsNumber)}
          onBlur={() => choose(undefined)}
        />
      </div>
      <Axis period={period} />
      <p class="chart-reading">
        <span class="quiet">{moment}</span>
        {readings.map(({ kind, text }) => (
          <span class={`key-${kind}`}>{text}</span>
        ))}
        {deploys.length > 0 && (
          <span class="quiet key-deploy">{deploy ?? countedDeploys(deploys)}</span>
        )}
      </p>
    </figure>
  );
}

function readingsAt(step: number, series: Series): { kind: string; text: string }[] {
  const readings = (["solid", "dashed"] as const).flatMap((kind) => {
    const line = series[kind];
    const value = line?.values[step];
    if (!line || value === undefined) return [];
    return { kind, text: `${series.format(value)} ${line.label(step)}` };
  });
  return readings.length > 0 ? readings : [{ kind: "gap", text: series.absence }];
}

function Plot({ series, period, deploys, chosen }: ChartProps): VNode {
  const { title, top, solid, dashed, absence } = series;
  const { length } = solid.values;
  // The present step may still get its first sample.
  const gaps = stretchesOf(solid.values).filter(
    ({ isGap, from }) => isGap && from < length - 1 && absence === "nothing measured",
  );
  const marked = deploys.length > 0 ? ` and ${countedDeploys(deploys)}` : "";
  const marks = deploys.map(({ atMs }) => (atMs - period.fromMs) / period.stepMs);
  return (
    <svg
      role="img"
      aria-label={`${title} over time, with ${counted(gaps.length, "gap")}${marked}`}
      viewBox={`0 0 ${length} 100`}
      preserveAspectRatio="none"
    >
      {gaps.map(({ from, to }) => (
        <rect class="chart-gap" x={from} width={to - from} height={100} />
      ))}
      <path class="chart-deploys" d={marks.map((x) => `M${x},0V100`).join("")} />
      <path class="chart-deploy-heads" d={marks.map((x) => `M${x},0v0.01`).join("")} />
      <path class="chart-area" d={pathOf(solid.values, top, "area")} />
      {dashed && <path class="chart-dashed" d={pathOf(dashed.values, top, "line")} />}
      <path class="chart-solid" d={pathOf(solid.values, top, "line")} />
      {chosen !== undefined && <path class="chart-cursor" d={`M${chosen + 0.5},0V100`} />}
    </svg>
  );
}

/** A label further right would not fit on a phone. */
const lastLabelShare = 0.9;

function Axis({ period }: Pick<ChartProps, "period">): VNode {
  return (
    <div class="chart-axis" aria-hidden="true">
      {ticksOf(period.fromMs, period.toMs).map(({ share, label }) => (
        <span style={{ left: `${share * 100}%` }}>{share < lastLabelShare && label}</span>
      ))}
    </div>
  );
}
