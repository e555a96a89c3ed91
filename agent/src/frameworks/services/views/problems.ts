import { formatTime } from "../../../contract/index";
import type {
  CertificateView,
  NodeView,
  ServicePhase,
  ServiceView,
  RaisedProblem,
} from "../../../contract/index";
import { reportedCause } from "../../../contract/standing-problem";
import { stopSentence } from "../state/stops";
import { undeclaredPortProblems } from "./undeclared-ports";

type Problem = Omit<RaisedProblem<"service">, "kind" | "name">;

const causeByPhase: Partial<Record<ServicePhase, Problem["cause"]>> = {
  failing: "failing",
  unplaceable: "no-place",
  unreadable: "unreadable",
};

export function problemsOfServices(
  services: readonly ServiceView[],
  nodes: readonly NodeView[],
): RaisedProblem[] {
  return [...services.flatMap(serviceProblems), ...undeclaredPortProblems(services, nodes)];
}

/** The standing problems of a service. A deploy that is under way is none, unless instances stay unready. */
export function serviceProblems(service: ServiceView): RaisedProblem[] {
  const { spec, phase, problem = phase, brief, rolledBack, certificate } = service;
  const found: Problem[] = [];
  const cause = causeByPhase[phase] ?? (isBlocked(service) ? "blocked" : undefined);
  if (cause !== undefined) found.push({ cause, severity: "error", message: problem, brief });
  if (service.stopRefused?.isLasting) {
    const message = stopSentence(service.stopRefused);
    found.push({ cause: "stop-refused", severity: "warning", message });
  } else found.push(...unreadyProblem(service));
  if (rolledBack)
    found.push({
      cause: "rolled-back",
      severity: "warning",
      message: `the new version was rolled back: ${rolledBack.why}`,
    });
  found.push(
    ...crashProblems(service),
    ...memoryProblems(service),
    ...scaleProblems(service),
    ...retiredProblems(service),
    ...passwordProblems(service),
    ...(service.reports ?? []).map((one) => ({ ...one, cause: reportedCause(one.cause) })),
  );
  if (certificate) found.push(...certificateProblems(spec.name, certificate));
  found.push(...routeProblems(service));
  return found.map((one) => ({ kind: "service", name: spec.name, ...one }));
}

/** Whether the update waits for a job that will not succeed by itself. */
function isBlocked({ step }: ServiceView): boolean {
  return step?.state === "failed" || step?.lostOn !== undefined;
}

/** The problem `failing` says the same. */
function crashProblems({ phase, crashing }: ServiceView): Problem[] {
  if (crashing === undefined || phase === "failing") return [];
  return [{ cause: "crashing", severity: "error", message: crashing }];
}

function memoryProblems({ starved }: ServiceView): Problem[] {
  if (starved === undefined) return [];
  return [{ cause: "out-of-memory", severity: "warning", message: starved }];
}

function retiredProblems({ retired, spec }: ServiceView): Problem[] {
  if (!retired?.isLasting) return [];
  const message = `a deploy has removed it, but it runs on for ${retired.users.join(", ")}: deploy them without it, declare it again, or remove it with DELETE /v1/services/${spec.name}`;
  return [{ cause: "retired", severity: "warning", message }];
}

function passwordProblems({ formerPasswords, spec }: ServiceView): Problem[] {
  if (!formerPasswords?.isLasting) return [];
  const message = `its former password still works, for ${formerPasswords.holders.join(", ")}: deploy them with the new one, or end it without them by 'covey restart ${spec.name}'`;
  return [{ cause: "former-password", severity: "warning", message }];
}

function routeProblems({ routes }: ServiceView): Problem[] {
  const message = routes?.problem;
  return message === undefined ? [] : [{ cause: "domains", severity: "error", message }];
}

function scaleProblems({ scale }: ServiceView): Problem[] {
  const { silent, short } = scale ?? {};
  const said = [
    ["load-silent", silent && `its load is not known, so it does not shrink: ${silent}`],
    ["short", short && `its load needs more instances, but ${short}`],
  ] as const;
  return said.flatMap(([cause, message]) =>
    message ? [{ cause, severity: "warning", message } as const] : [],
  );
}

/** Without a step, a service that deploys has no other problem. */
function unreadyProblem({
  phase,
  step,
  problem,
  healthy,
  scale,
  crashing,
}: ServiceView): Problem[] {
  const mayStart = phase === "deploying" || (phase === "running" && scale !== undefined);
  if (!mayStart || step || problem === undefined || problem === crashing) return [];
  return [{ cause: "not-ready", severity: healthy === 0 ? "error" : "warning", message: problem }];
}

/** A failing renewal is a warning for as long as clients still accept the old certificate. */
function certificateProblems(name: string, certificate: CertificateView): Problem[] {
  const { notAfterMs, expired, problem, delivered } = certificate;
  if (problem === undefined) return delivered || notAfterMs === undefined ? [] : [unserved(name)];
  const said = (severity: Problem["severity"], state: string): Problem[] => [
    { cause: "certificate", severity, message: `${state}: ${problem}` },
  ];
  if (notAfterMs === undefined) return said("error", "it has no certificate yet");
  if (expired) return said("error", "its certificate has expired");
  return said("warning", `its certificate expires at ${formatTime(notAfterMs)}`);
}

function unserved(name: string): Problem {
  const message = `its new certificate is issued, but its instances do not serve it: 'covey why ${name}' says whether the update was rolled back. The cluster tries again within an hour, and 'covey renew ${name}' tries at once`;
  return { cause: "certificate", severity: "warning", message };
}
