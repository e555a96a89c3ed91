import type { ServicePhase, ServiceView, StandingProblem } from "../../contract/index";

const causeByPhase: Partial<Record<ServicePhase, string>> = {
  failing: "failing",
  unplaceable: "no-place",
  unreadable: "unreadable",
};

/** The standing problems of a service. A deploy that is under way is none. */
export function serviceProblems(service: ServiceView): StandingProblem[] {
  const { spec, phase, problem = phase, step, rolledBack, certificate } = service;
  const found: Omit<StandingProblem, "kind" | "name">[] = [];
  const cause = causeByPhase[phase] ?? (step?.state === "failed" ? "blocked" : undefined);
  if (cause !== undefined) found.push({ cause, severity: "error", message: problem });
  if (rolledBack)
    found.push({
      cause: "rolled-back",
      severity: "warning",
      message: `its new version was taken back: ${rolledBack.why}`,
    });
  if (certificate?.problem !== undefined)
    found.push({ cause: "certificate", severity: "warning", message: certificate.problem });
  return found.map((one) => ({ kind: "service", name: spec.name, ...one }));
}
