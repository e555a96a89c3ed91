import type { NodeView, RaisedProblem } from "../../contract/index";
import { reportedCause } from "../../contract/standing-problem";
import { fullDiskVerdict } from "../../model/node/disk-use";

/** A node that was drained, has left or was declared gone is as its operator wants it. */
export function nodeProblems(node: NodeView): RaisedProblem[] {
  const { name, gone, status, attached, unhealthy } = node;
  const problem = (cause: RaisedProblem<"node">["cause"], message: string): RaisedProblem[] => [
    { kind: "node", name, cause, severity: "error", message },
  ];
  if (gone || status === "left") return [];
  if (status === "dead" || (status === "unknown" && !attached))
    return problem("lost", "it is dead or cut off: check its machine");
  // Gossip needs no certificate, so a node whose certificate has expired still looks alive.
  if (node.overdue && status === "alive")
    return problem(
      "lost",
      "it runs but does not attach to the master: check its clock, and its agent's log for its certificate or Docker",
    );
  return [
    ...(unhealthy === undefined ? [] : problem("unhealthy", unhealthy)),
    ...diskProblems(node),
    ...selfTestProblems(node),
  ];
}

function selfTestProblems({ name, failedChecks = [] }: NodeView): RaisedProblem[] {
  return failedChecks.map(({ check, status, message }) => ({
    kind: "node",
    name,
    cause: reportedCause(`self-test-${check}`),
    severity: status === "warning" ? "warning" : "error",
    message,
    brief: message.split(/: | \(/, 1)[0],
  }));
}

function diskProblems(node: NodeView): RaisedProblem[] {
  const { name, fullDiskPercent: percent, largestContainers } = node;
  if (percent === undefined) return [];
  return [
    { kind: "node", name, cause: "disk-full", ...fullDiskVerdict(percent, largestContainers) },
  ];
}
