import type { ServiceVersionView, ServiceView, WhyView } from "../../contract";
import type { Edits } from "../../program/lines";
import { editsForFailure, editsForRefusals } from "../why/advice";

/** The API's names that differ in the constructs. */
const propertyNames: Readonly<Record<string, string>> = { memMiB: "memory" };

/**
 * The lines of the program that would end the service's trouble. If the evidence names no cause,
 * these are the lines that the failing version changed.
 */
export function suggestEdits(
  { spec, version, phase }: Pick<ServiceView, "spec" | "version" | "phase">,
  { refusals, failures }: Pick<WhyView, "refusals" | "failures">,
  history: readonly ServiceVersionView[],
): Edits | undefined {
  if (phase === "unplaceable") return editsForRefusals(refusals);
  if (phase !== "failing") return undefined;
  const known = editsForFailure(failures[0]?.reason, spec.memMiB, spec.memLimitMiB);
  const entry = firstEntryOf(version, history);
  const changed = entry?.replacing ?? entry?.changed ?? [];
  const review = changed.length > 0 ? changed : ["image"];
  return known ?? { review: review.map((field) => propertyNames[field] ?? field) };
}

/** The change that brought a version. Later ones with the same version only scaled it. */
export function firstEntryOf(
  version: string,
  history: readonly ServiceVersionView[],
): ServiceVersionView | undefined {
  return history.findLast((one) => one.version === version);
}
