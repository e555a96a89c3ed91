/** A process that `false-positives.ts` gives runs of Lifeguard's experiment, one at a time. */
import { workOff } from "../../jobs/work-off";
import { runAnomalies, type Cell, type Tally } from "./anomalies";
import { variants } from "./variants";

export interface LifeguardJob {
  /** The variant's name. */
  readonly name: string;
  readonly round: number;
  readonly cell: Cell;
}

export type LifeguardOutcome = Tally & Pick<LifeguardJob, "name">;

workOff(({ name, round, cell }: LifeguardJob): LifeguardOutcome => {
  const variant = variants.find((one) => one.name === name);
  if (!variant) throw new Error(`no variant is named '${name}'`);
  return { name, ...runAnomalies(variant.membership, cell, round) };
});
