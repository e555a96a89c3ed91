import type { RuleProblem } from "./rule";

/** These constraints compare nodes with each other, so not every node would get an instance. */
const comparing: ReadonlySet<unknown> = new Set(["UNIQUE", "GROUP_BY", "MAX_PER"]);

/** Whether the constraint judges each node by itself. */
export function isFilter({
  operator,
  value,
}: {
  readonly operator: string;
  readonly value?: unknown;
}): boolean {
  return !comparing.has(operator) && (operator !== "CLUSTER" || value !== undefined);
}

/** Contradictions to the rule that each node has one instance. */
export function everywhereProblems({
  everywhere,
  instances,
  exclusive,
  constraints,
}: {
  readonly everywhere?: boolean | undefined;
  readonly instances: number | undefined;
  readonly exclusive?: boolean | undefined;
  readonly constraints: readonly { readonly operator: string; readonly value?: unknown }[];
}): RuleProblem[] {
  if (everywhere !== true) return [];
  const number = `${instances ?? ""} contradicts everywhere, which runs one instance on each node: leave out one of the two`;
  const once =
    "contradicts everywhere: an exclusive service has one instance at most. Leave out one of the two";
  return [
    ...(instances === undefined ? [] : [{ path: ["instances"], message: number }]),
    ...(exclusive === true ? [{ path: ["exclusive"], message: once }] : []),
    ...constraints.flatMap(({ operator, value }, index) => {
      const message = `${operator} spreads a number of instances, and everywhere runs one on each node: use LIKE, UNLIKE, or CLUSTER with a value`;
      return isFilter({ operator, value })
        ? []
        : [{ path: ["constraints", index, "operator"], message }];
    }),
  ];
}
