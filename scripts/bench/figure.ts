import { formatTable } from "./table";

/** One measurement: a quantile and the spread of its samples, compared with its goal. */
export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly samples: readonly number[];
  /** The quantile to report; default 0.5, the median. */
  readonly quantile?: number;
  /** The quantile must be below the goal; undefined: it is only reported. */
  readonly goal?: number | undefined;
  /** In the place of `goal`, where more is better: the quantile must reach this. */
  readonly least?: number;
  /** The same work done by another program, in the same run. */
  readonly peer?: { readonly name: string; readonly samples: readonly number[] };
}

export interface FigureRow {
  readonly name: string;
  readonly unit: string;
  /** The figure's quantile of the samples. */
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly n: number;
  readonly goal: number | null;
  /** The goal is one to reach, and not one to stay below. */
  readonly isLeast?: true;
  readonly peer: { readonly name: string; readonly median: number } | null;
  readonly met: boolean;
}

/** Figures of the same name become one, with all their samples. */
export function joined(figures: readonly Figure[]): Figure[] {
  const all = new Map<string, Figure>();
  for (const figure of figures) {
    const { name, samples, peer } = figure;
    const before = all.get(name);
    if (before && before.unit !== figure.unit)
      throw new Error(
        `figure '${name}' is in ${before.unit} and in ${figure.unit}: give each its own name`,
      );
    all.set(name, {
      ...figure,
      samples: [...(before?.samples ?? []), ...samples],
      ...(peer && {
        peer: { ...peer, samples: [...(before?.peer?.samples ?? []), ...peer.samples] },
      }),
    });
  }
  return [...all.values()];
}

export function median(samples: readonly number[]): number {
  const sorted = [...samples].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

/** The smallest sample that this part of the samples does not exceed; for 0.5, the usual median. */
export function quantile(samples: readonly number[], part: number): number {
  if (part === 0.5) return median(samples);
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * part) - 1)] ?? Number.NaN;
}

/** A figure without samples has not met its goal. */
export function toRow(figure: Figure): FigureRow {
  const { goal, least } = figure;
  const value = quantile(figure.samples, figure.quantile ?? 0.5);
  return {
    name: figure.name,
    unit: figure.unit,
    value: round(value),
    min: round(quantile(figure.samples, 0)),
    max: round(quantile(figure.samples, 1)),
    n: figure.samples.length,
    goal: goal ?? least ?? null,
    ...(least !== undefined && { isLeast: true }),
    peer: figure.peer
      ? { name: figure.peer.name, median: round(median(figure.peer.samples)) }
      : null,
    met:
      figure.samples.length > 0 &&
      (goal === undefined || value < goal) &&
      (least === undefined || value >= least),
  };
}

/** Plain text, columns aligned. */
export function formatRows(rows: readonly FigureRow[]): string {
  const cells = rows.map((row) => [
    row.name,
    `${row.value} ${row.unit}`,
    String(row.min),
    String(row.max),
    String(row.n),
    row.goal === null ? "-" : `${row.isLeast ? ">=" : "<"} ${round(row.goal)}`,
    row.peer === null ? "-" : `${row.peer.name}: ${row.peer.median}`,
    row.goal === null ? "" : row.met ? "met" : "MISSED",
  ]);
  return formatTable([["figure", "value", "min", "max", "n", "goal", "peer", ""], ...cells]);
}

/** The same as a Markdown table. */
export function formatPage(rows: readonly FigureRow[]): string {
  const cells = rows.map(({ name, unit, value, min, max, n, goal, isLeast, peer, met }) => {
    const withUnit = (number: number): string => `${shown(number)} ${unit}`.trim();
    return [
      name,
      n > 1 ? `${withUnit(value)} (${shown(min)} to ${shown(max)})` : withUnit(value),
      goal === null ? "" : `${isLeast ? ">=" : "<"} ${withUnit(goal)}${met ? "" : ", missed"}`,
      peer === null ? "" : `${peer.name}: ${withUnit(peer.median)}`,
    ];
  });
  const table = [["what", "figure (least to most)", "goal", "for comparison"], ...cells];
  const widths = (table[0] ?? []).map((_, column) =>
    Math.max(...table.map((row) => row[column]?.length ?? 0)),
  );
  const line = (row: readonly string[]): string =>
    `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | ")} |`;
  const [head = [], ...others] = table;
  return [head, widths.map((width) => "-".repeat(width)), ...others].map(line).join("\n");
}

/** Digits that no second run would repeat are left out. */
function shown(value: number): string {
  return Math.abs(value) < 10 ? String(value) : value.toFixed(0);
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
