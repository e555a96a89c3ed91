/**
 * The form of a node's usage on disk. A row has the time of its last sample, the number of samples,
 * and then the figures of the machine (`.`) and of each service:
 *
 *     1767232740000 5 .=0.31,812,840,1.5,768,3 web=0.02,41,44,1,512,2 ;
 *
 * The closing `;` tells a whole row from one that a crash has cut off.
 */
import type { UsageFigures, UsagePoint, UsageQuestion, UsageSeries } from "../../ports/history";

export const machine = ".";
export const rowMs = 5 * 60_000;

const fields = ["cpus", "memMiB", "peakMemMiB", "reservedCpus", "reservedMemMiB", "tasks"] as const;

function isMean(field: keyof UsageFigures): boolean {
  return field === "cpus" || field === "memMiB";
}

function figuresOf(valueOf: (field: keyof UsageFigures, index: number) => number): UsageFigures {
  const figures = {} as Record<keyof UsageFigures, number>;
  fields.forEach((field, index) => (figures[field] = valueOf(field, index)));
  return figures;
}

export function added(one: UsageFigures | undefined, other: UsageFigures): UsageFigures {
  return figuresOf((field) => (one?.[field] ?? 0) + other[field]);
}

function rounded(figures: UsageFigures): UsageFigures {
  return figuresOf((field) => Number(figures[field].toFixed(field.endsWith("MiB") ? 1 : 3)));
}

/** Joins samples to means and peaks. A service counts as zero in the samples that lack it. */
export class Means {
  samples = 0;
  private readonly sums = new Map<string, UsageFigures>();

  add(sample: Iterable<readonly [name: string, UsageFigures]>, weight = 1): void {
    this.samples += weight;
    for (const [name, figures] of sample) {
      const before = this.sums.get(name);
      const sumOf = (field: keyof UsageFigures): number =>
        !isMean(field)
          ? Math.max(before?.[field] ?? 0, figures[field])
          : (before?.[field] ?? 0) + figures[field] * weight;
      this.sums.set(name, figuresOf(sumOf));
    }
  }

  all(): [name: string, UsageFigures][] {
    return Array.from(this.sums, ([name, sum]) => [
      name,
      rounded(figuresOf((field) => sum[field] / (isMean(field) ? this.samples : 1))),
    ]);
  }
}

export function rowOf(atMs: number, means: Means): string {
  const cells = means
    .all()
    .map(([name, one]) => `${name}=${fields.map((field) => one[field]).join()}`);
  return `${Math.floor(atMs)} ${means.samples} ${cells.join(" ")} ;`;
}

export function isRow(line: string): boolean {
  return /^\d{1,15} [1-9]\d* /.test(line) && line.endsWith(" ;");
}

export function timeOf(row: string): number {
  return Number.parseInt(row);
}

/** Parses only the subject's cell of each row, because a row may have hundreds. */
export function pointsIn(rows: readonly string[], question: UsageQuestion): UsageSeries["points"] {
  const { fromMs, toMs, stepMs } = question;
  const name = question.kind === "node" ? machine : question.name;
  const steps = new Map<number, Means>();
  for (const row of rows) {
    const atMs = timeOf(row) - (timeOf(row) % stepMs);
    if (atMs < fromMs || atMs >= toMs) continue;
    const means = steps.get(atMs) ?? new Means();
    const figures = cellIn(row, name);
    means.add(figures ? [[name, figures]] : [], Number(row.split(" ", 2)[1]));
    steps.set(atMs, means);
  }
  return [...steps].flatMap(([atMs, means]) =>
    means.all().map(([, figures]) => ({ atMs, samples: means.samples, ...figures })),
  );
}

function cellIn(row: string, name: string): UsageFigures | undefined {
  const values = valuesIn(row, name);
  return values.length < fields.length ? undefined : figuresOf((_field, at) => values[at] ?? 0);
}

/** Empty if the row has no such cell, or a damaged one. */
export function valuesIn(row: string, name: string): number[] {
  const head = ` ${name}=`;
  const at = row.indexOf(head);
  if (at === -1) return [];
  const values = row
    .slice(at + head.length, row.indexOf(" ", at + 1))
    .split(",")
    .map(Number);
  return values.every(Number.isFinite) ? values : [];
}

/** Sums over the nodes. Of the copies of one node's step, that with the most samples counts. */
export function summed(series: readonly UsageSeries[]): UsagePoint[] {
  const best = new Map<string, UsageSeries["points"][number]>();
  for (const { node, points } of series)
    for (const point of points) {
      const key = `${node} ${point.atMs}`;
      if (point.samples > (best.get(key)?.samples ?? 0)) best.set(key, point);
    }
  const sums = new Map<number, UsageFigures>();
  for (const point of best.values()) sums.set(point.atMs, added(sums.get(point.atMs), point));
  return Array.from(sums, ([atMs, sum]) => ({ atMs, ...rounded(sum) })).sort(
    (a, b) => a.atMs - b.atMs,
  );
}
