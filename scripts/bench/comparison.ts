/** Compares versions in turns, because a machine's speed drifts more than most changes matter. */
import { type FigureRow, toRow } from "./figure";
import { formatTable } from "./table";

/** The figures of one version, turn by turn. */
export type Turns = readonly (readonly FigureRow[])[];

/** A figure keeps its name. These are the names that 0.1.0 has for some. */
const formerNames = new Map([
  ["provider CPU, 1000 covey_service", "provider CPU"],
  ["provider RSS, 1000 covey_service", "provider RSS"],
  ["provider processes, 1000 covey_service", "provider processes"],
  ["Terraform's own CPU, 1000 covey_service", "Terraform's own CPU, covey_service"],
]);

/** Each turn reverses the order, so that a steady drift favours no version. */
export async function inTurns(
  versions: readonly (() => Promise<readonly FigureRow[]>)[],
  count: number,
): Promise<Turns[]> {
  const all = versions.map((run) => ({ run, turns: [] as (readonly FigureRow[])[] }));
  for (let turn = 0; turn < count; turn++)
    for (const { run, turns } of turn % 2 === 0 ? all : all.toReversed()) turns.push(await run());
  return all.map(({ turns }) => turns);
}

/** Each cell is the median of the turns with their range. A ratio compares runs of the same turn. */
export function formatComparison(today: Turns, earlier: Turns, revision: string): string {
  const nameOf = ({ name }: FigureRow): string => formerNames.get(name) ?? name;
  const cells = [...new Set([...today, ...earlier].flat().map(nameOf))].map((name) => {
    const rowsOf = (turns: Turns) =>
      turns.map((rows) => rows.find((row) => nameOf(row) === name && row.n > 0));
    const [own, others] = [rowsOf(today), rowsOf(earlier)];
    const ratios = own.map((row, turn) => {
      const other = others[turn];
      const isComparable = row && other?.unit === row.unit && other.value > 0;
      return isComparable ? { value: row.value / other.value, unit: "x" } : undefined;
    });
    return [name, ...[own, others, ratios].map(shown)];
  });
  return formatTable([["figure", "today", revision, "ratio"], ...cells]);
}

function shown(turns: readonly (Pick<FigureRow, "value" | "unit"> | undefined)[]): string {
  const unit = turns.find(Boolean)?.unit;
  if (unit === undefined) return "-";
  const samples = turns.flatMap((one) => one?.value ?? []);
  const { value, min, max } = toRow({ name: "", unit, samples });
  return `${`${value} ${unit}`.trim()} (${min} to ${max})`;
}
