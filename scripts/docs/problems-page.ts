import { posix } from "node:path";
import {
  type AlertRule,
  alertRuleOf,
  type ProblemRow,
  problemTable,
} from "../../agent/src/contract/problem-table";
import { table } from "./markdown-table";
import { systemProblems } from "./system-problems";

/** The text of docs/reference/problems.md. */
export function problemsPage(): string {
  const reported = alertRuleOf({ kind: "service", cause: "" });
  const ofSystems = systemProblems.map((row) => [
    code(row.cause),
    `${row.system}: ${row.services.map(code).join(", ")}`,
    ...explained(row),
  ]);
  return [
    "<!-- Generated from agent/src/contract/problem-table.ts and scripts/docs/system-problems.ts by `npm run generate`. -->",
    "# Standing problems",
    "A standing problem is a fault that lasts until its cause is gone. To look up a line of `covey problems`, take the section from the first word under `OF`, and the row from `CAUSE`. Alerts, the API and the metric `covey_problem` call these `kind` and `cause`.",
    "```text\nSEVERITY  OF       CAUSE  PROBLEM\nerror     node h4  lost   it is dead or cut off: check its machine\n```",
    "If a service's cause is not under [Service](#service), a [data system](#data-systems) or [your own check](#your-own-checks) reports it.",
    "An [alert](../operations/alerts.md) is sent when the problem has lasted for the time under **alert after**, and resolved when it has been absent for the time under **resolved after**. **Grouped with** names the cause whose alert it shares, and says whether the alert of a lost node covers it. With “if early”, that alert covers a warning, but an error only if it begins before the alert is sent.",
    ...Object.entries(problemTable).flatMap(([kind, rows]) => section(kind, rows)),
    "## Data systems",
    "These problems have the kind `service`, and the alert timing of [your own checks](#your-own-checks). `NAME` is the system's name. RabbitMQ and ZooKeeper have no causes of their own.",
    table(["cause", "service", "meaning", "remedy"], ofSystems),
    "## Your own checks",
    `A failing check in a service's [\`problems\`](../systems/own-system.md) is a problem of the kind \`service\`. The check's name is the cause, and its output is the message.`,
    table(alertHead, [alertCells(reported)]),
  ].join("\n\n");
}

function section(kind: string, rows: Readonly<Record<string, ProblemRow>>): string[] {
  const cells = Object.entries(rows).map(([cause, row]) => [
    code(cause),
    ...explained(row),
    ...alertCells(alertRuleOf({ kind, cause })),
  ]);
  return [
    `## ${kind.charAt(0).toUpperCase()}${kind.slice(1)}`,
    table(["cause", "meaning", "remedy", ...alertHead], cells),
  ];
}

function explained({ meaning, remedy, page }: ProblemRow): string[] {
  return [meaning, `${remedy} See [${posix.basename(page).replaceAll("-", " ")}](../${page}.md).`];
}

const alertHead = ["alert after", "resolved after", "grouped with"];
const lostNodeWords = { always: "a lost node", maybe: "a lost node, if early", never: "" };

function alertCells({ beginsAfterMs, endsAfterMs, sameAs, ofLostNode }: AlertRule): string[] {
  const groups = [sameAs && code(sameAs), lostNodeWords[ofLostNode]].filter(Boolean);
  return [`${beginsAfterMs / 1000} s`, `${endsAfterMs / 1000} s`, groups.join("; ")];
}

function code(word: string): string {
  return `\`${word}\``;
}
