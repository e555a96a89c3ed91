import type { NodeView, StandingProblem } from "../../contract/index";

/** A node that was drained, has left or was declared gone is as its operator wants it. */
export function nodeProblems(node: NodeView): StandingProblem[] {
  const { name, gone, status, attached, unhealthy } = node;
  const problem = (cause: string, message: string): StandingProblem[] => [
    { kind: "node", name, cause, severity: "error", message },
  ];
  if (gone || status === "left") return [];
  if (status === "dead" || (status === "unknown" && !attached))
    return problem("lost", "it is dead or cut off: check its machine");
  return unhealthy === undefined ? [] : problem("unhealthy", unhealthy);
}
