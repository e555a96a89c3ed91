import type { StandingProblem } from "../../contract/index";
import { ControlError, type Control } from "../../ports/control";
import type { BuiltInFramework } from "../../ports/framework";
import type { MetricDefinition, Sample } from "../../ports/metrics";
import { standingProblems } from "./standing-problems";

export const problemMetric: MetricDefinition = {
  name: "covey_problem",
  kind: "gauge",
  labels: ["kind", "name", "member", "cause", "severity"],
  help: "1 for each standing problem.",
};

export function problemSamples(
  control: Control,
  frameworks: readonly BuiltInFramework[],
): Sample[] {
  return knownProblems(control, frameworks).map(({ kind, name, member, cause, severity }) => ({
    name: problemMetric.name,
    labels: { kind, name, member: member?.toString() ?? "", cause, severity },
    value: 1,
  }));
}

/** Only the master reports problems, and a new one only when the agents have returned to it. */
function knownProblems(
  { agent, master }: Control,
  frameworks: readonly BuiltInFramework[],
): StandingProblem[] {
  try {
    return master ? standingProblems({ master, frameworks, consul: agent.status().consul }) : [];
  } catch (error) {
    if (error instanceof ControlError) return [];
    throw error;
  }
}
