import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { UsagePoint, UsageView } from "../../contract";
import { counted, sum } from "../../text/amounts";
import { formatMoment } from "../../text/times";
import { pathOf, stretchesOf, ticksOf, topOf } from "./plot";

export interface Quantity {
  readonly title: string;
  readonly used: keyof UsagePoint;
  readonly reserved: keyof UsagePoint;
  readonly base: 2 | 10;
  readonly format: (amount: number) => string;
}

interface ChartProps {
  readonly view: UsageView;
  readonly quantity: Quantity;
}

/** An unseen slider lies over the plot, so that keys, fingers and screen readers reach each value. */
export function Chart({ view, quantity }: ChartProps): VNode {
  const { title, used, reserved, base, format } = quantity;
  const { fromMs, toMs, stepMs, points } = view;
  const byTime = new Map(points.map((point) => [point.atMs, point]));
  const length = (toMs - fromMs) / stepMs;
  const steps = Array.from({ length }, (_none, at) => byTime.get(fromMs + at * stepMs));
  const [chosen, choose] = useState<number | undefined>(undefined);
  const at = chosen ?? ((points.at(-1)?.atMs ?? fromMs) - fromMs) / stepMs;
  const point = steps[at];
  const highest = Math.max(...points.map((one) => one[used]));
  const top = topOf(Math.max(highest, ...points.map((one) => one[reserved])), base);
  const moment = formatMoment(fromMs + at * stepMs);
  const words = point
    ? { used: `${format(point[used])} used`, reserved: `${format(point[reserved])} reserved` }
    : { gap: "nothing measured" };
  return (
    <figure class="card chart busy">
      <figcaption>
        <h3>{title}</h3>
        <span class="quiet">
          mean {format(sum(points, (one) => one[used]) / points.length)}, highest {format(highest)}
        </span>
      </figcaption>
      <span class="chart-top">{format(top)}</span>
      <div class="chart-plot">
        <Plot steps={steps} quantity={quantity} top={top} chosen={chosen} />
        <input
          type="range"
          aria-label={`${title} at a time`}
          aria-valuetext={[moment, ...Object.values(words)].join(", ")}
          max={length - 1}
          value={at}
          onInput={({ currentTarget }) => choose(currentTarget.valueAsNumber)}
          onPointerMove={({ offsetX, currentTarget: { clientWidth } }) =>
            choose(Math.max(0, Math.min(length - 1, Math.floor((offsetX / clientWidth) * length))))
          }
          onMouseLeave={() => choose(undefined)}
          onBlur={() => choose(undefined)}
        />
      </div>
      <Axis view={view} />
      <p class="chart-reading">
        <span class="quiet">{moment}</span>
        {Object.entries(words).map(([kind, text]) => (
          <span class={`key-${kind}`}>{text}</span>
        ))}
      </p>
    </figure>
  );
}

interface PlotProps {
  readonly steps: readonly (UsagePoint | undefined)[];
  readonly quantity: Quantity;
  readonly top: number;
  readonly chosen: number | undefined;
}

function Plot({ steps, quantity, top, chosen }: PlotProps): VNode {
  const used = steps.map((point) => point?.[quantity.used]);
  const reserved = steps.map((point) => point?.[quantity.reserved]);
  // The present step may still get its first sample.
  const gaps = stretchesOf(used).filter(({ isGap, from }) => isGap && from < steps.length - 1);
  return (
    <svg
      role="img"
      aria-label={`${quantity.title} over time, with ${counted(gaps.length, "gap")}`}
      viewBox={`0 0 ${steps.length} 100`}
      preserveAspectRatio="none"
    >
      {gaps.map(({ from, to }) => (
        <rect class="chart-gap" x={from} width={to - from} height={100} />
      ))}
      <path class="chart-area" d={pathOf(used, top, "area")} />
      <path class="chart-reserved" d={pathOf(reserved, top, "line")} />
      <path class="chart-used" d={pathOf(used, top, "line")} />
      {chosen !== undefined && <path class="chart-cursor" d={`M${chosen + 0.5},0V100`} />}
    </svg>
  );
}

/** A label further right would not fit on a phone. */
const lastLabelShare = 0.9;

function Axis({ view }: Pick<ChartProps, "view">): VNode {
  return (
    <div class="chart-axis" aria-hidden="true">
      {ticksOf(view.fromMs, view.toMs).map(({ share, label }) => (
        <span style={{ left: `${share * 100}%` }}>{share < lastLabelShare && label}</span>
      ))}
    </div>
  );
}
