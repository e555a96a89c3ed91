import type { NodeView, RaisedProblem } from "../../contract/index";

/** A node that comes this near has failed to renew for half a year. */
const warnDays = 180;
const errorDays = 30;

/** A node that is not attached may have renewed since it last told the master. */
export function certificateProblems(nodes: readonly NodeView[]): RaisedProblem[] {
  const attached = nodes.filter((node) => node.attached);
  const authorityDays = Math.min(...attached.map((node) => node.authorityDaysLeft ?? Infinity));
  return [
    ...nearEnd(
      { kind: "cluster", name: "authority" },
      authorityDays,
      "raise the cluster's secretsVersion and deploy",
    ),
    ...attached.flatMap(({ name, certificateDaysLeft = Infinity }) =>
      nearEnd(
        { kind: "node", name },
        certificateDaysLeft,
        "check the node's clock, and look for 'cannot renew' in its agent's log",
      ),
    ),
  ];
}

function nearEnd(
  subject: Pick<RaisedProblem<"cluster" | "node">, "kind" | "name">,
  daysLeft: number,
  wayOut: string,
): RaisedProblem[] {
  if (daysLeft >= warnDays) return [];
  const days = daysLeft === 1 ? "1 day" : `${daysLeft} days`;
  const brief = `its certificate ${daysLeft <= 0 ? "has expired" : `expires in ${days}`}`;
  const severity = daysLeft < errorDays ? "error" : "warning";
  return [
    { ...subject, cause: "certificate-ends", severity, brief, message: `${brief}: ${wayOut}` },
  ];
}
