import type { JobView, RaisedProblem } from "../../contract/index";
import { undeliveredSentence } from "./outbox";

/** The standing problems of a job. */
export function jobProblems(job: JobView): RaisedProblem[] {
  const { spec, problem, brief, failures, open, last } = job;
  const found: Omit<RaisedProblem<"job">, "kind" | "name">[] = [];
  const cause = failures > 0 && open === 0 ? "failed" : "stuck";
  // A run that only outlasts its schedule's next time still does its work.
  const severity = failures === 0 && last?.state === "running" ? "warning" : "error";
  const refused = undeliveredSentence(job.undelivered);
  if (problem !== undefined && problem !== refused)
    found.push({ cause, severity, message: problem, brief });
  if (refused !== undefined)
    found.push({ cause: "notices-refused", severity: "error", message: refused });
  return found.map((one) => ({ kind: "job", name: spec.name, ...one }));
}
