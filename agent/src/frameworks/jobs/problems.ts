import type { JobView, StandingProblem } from "../../contract/index";

/** The standing problems of a job. */
export function jobProblems({ spec, problem, failures, open }: JobView): StandingProblem[] {
  const found: Omit<StandingProblem, "kind" | "name">[] = [];
  const cause = failures > 0 && open === 0 ? "failed" : "stuck";
  if (problem !== undefined) found.push({ cause, severity: "error", message: problem });
  return found.map((one) => ({ kind: "job", name: spec.name, ...one }));
}
