import { formatTime } from "../../contract/index";
import type {
  CertificateView,
  ServicePhase,
  ServiceView,
  StandingProblem,
} from "../../contract/index";

const causeByPhase: Partial<Record<ServicePhase, string>> = {
  failing: "failing",
  unplaceable: "no-place",
  unreadable: "unreadable",
};

/** The standing problems of a service. A deploy that is under way is none, unless instances stay unready. */
export function serviceProblems(service: ServiceView): StandingProblem[] {
  const { spec, phase, problem = phase, step, rolledBack, certificate } = service;
  const found: Omit<StandingProblem, "kind" | "name">[] = [];
  const cause = causeByPhase[phase] ?? (step?.state === "failed" ? "blocked" : undefined);
  if (cause !== undefined) found.push({ cause, severity: "error", message: problem });
  else if (phase === "deploying" && !step && service.problem !== undefined)
    found.push({
      cause: "not-ready",
      severity: service.healthy === 0 ? "error" : "warning",
      message: problem,
    });
  if (rolledBack)
    found.push({
      cause: "rolled-back",
      severity: "warning",
      message: `its new version was taken back: ${rolledBack.why}`,
    });
  if (certificate?.problem !== undefined)
    found.push({ cause: "certificate", ...certificateProblem(certificate) });
  return found.map((one) => ({ kind: "service", name: spec.name, ...one }));
}

/** A failing renewal is a warning for as long as clients still accept the old certificate. */
function certificateProblem({
  notAfterMs,
  expired,
  problem,
}: CertificateView): Pick<StandingProblem, "severity" | "message"> {
  if (notAfterMs === undefined)
    return { severity: "error", message: `it has no certificate yet: ${problem}` };
  if (expired) return { severity: "error", message: `its certificate has expired: ${problem}` };
  const message = `its certificate expires at ${formatTime(notAfterMs)}: ${problem}`;
  return { severity: "warning", message };
}
