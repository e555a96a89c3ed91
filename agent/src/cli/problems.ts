import { ApiError, UnreachableError } from "../contract/index";
import type { ApiClient, CallOptions, StandingProblem } from "../contract/index";
import type { Question } from "./question";
import { cell, table } from "./table";

export const problemsQuestion: Question<StandingProblem[]> = {
  ask: (client, call) => client.problems(call),
  show: (problems) => (problems.length === 0 ? "no problems\n" : showProblems(problems)),
};

/** `covey status` must work without a master, so a missing list is a remark and no failure. */
export async function problemsBelowStatus(client: ApiClient, call: CallOptions): Promise<string> {
  try {
    const problems = await client.problems(call);
    return problems.length === 0 ? "" : `\n${showProblems(problems)}`;
  } catch (error) {
    if (!(error instanceof ApiError || error instanceof UnreachableError)) throw error;
    return `\nthe problems of the cluster cannot be listed: ${error.message}\n`;
  }
}

function showProblems(problems: readonly StandingProblem[]): string {
  return table(
    ["SEVERITY", "OF", "CAUSE", "PROBLEM"],
    problems.map(({ severity, kind, name, member, cause, message }) => [
      severity,
      `${kind} ${name}${member === undefined ? "" : `, member ${member}`}`,
      cause,
      cell(message),
    ]),
  );
}
