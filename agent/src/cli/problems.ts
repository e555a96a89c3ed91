import { ApiError, UnreachableError } from "../contract/index";
import type { ApiClient, CallOptions, StandingProblem, StatusView } from "../contract/index";
import { backupRow } from "./backup/commands";
import type { Question } from "./question";
import { notIsolatedRows, showStatus, versionRows } from "./show";
import { cell, table } from "./table";
import { restoreRows } from "./volumes/drills";
import { neededRows } from "./volumes/needed-nodes";

export const problemsQuestion: Question<StandingProblem[]> = {
  ask: (client, call) => client.problems(call),
  show: (problems) => (problems.length === 0 ? "no problems\n" : showProblems(problems)),
};

/** They follow the codes of all commands, so that a script can tell a problem from a failed call. */
const checkCodes = { error: 3, warning: 4 } as const;

/** `check`: the exit code tells the worst problem. */
export function statusQuestion({ check }: { readonly check?: true }): Question<StatusView> {
  // The table and the exit code must tell of the same list.
  let asked: Promise<StandingProblem[]> | undefined;
  const list = (client: ApiClient, call: CallOptions) => (asked ??= client.problems(call));
  return {
    ask: (client, call) => client.status(call),
    show: showStatus,
    add: async ({ network }, client, call) => {
      // Without a master, with an older one or without the right, a row is left out.
      const backup = client.backup(call).then(
        (view) => backupRow(view, Date.now()),
        () => "",
      );
      const needs = client.volumes(call).then(
        (volumes) => restoreRows(volumes, Date.now()) + neededRows(volumes),
        () => "",
      );
      const versions = client.services(call).then(versionRows, () => "");
      const isIsolating = network !== undefined && network.isolation !== "off";
      const open = isIsolating
        ? client.network(call).then(notIsolatedRows, () => "")
        : Promise.resolve("");
      const problems = problemsBelowStatus(list(client, call));
      return (await Promise.all([backup, needs, versions, open, problems])).join("");
    },
    ...(check && {
      exitCode: async (client, call) =>
        checkCodeOf((await list(client, call)).map(({ severity }) => severity)),
    }),
  };
}

export function checkCodeOf(severities: readonly string[]): number {
  if (severities.includes("error")) return checkCodes.error;
  return severities.includes("warning") ? checkCodes.warning : 0;
}

/** `covey status` must work without a master, so a missing list is a remark and no failure. */
async function problemsBelowStatus(list: Promise<StandingProblem[]>): Promise<string> {
  try {
    const problems = await list;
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
