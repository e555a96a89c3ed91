import type { ComponentChildren, VNode } from "preact";

interface PairProps {
  readonly term: string;
  readonly children: ComponentChildren;
}

/** One row of a `dl` with the class `pairs`. */
export function Pair({ term, children }: PairProps): VNode {
  return (
    <div>
      <dt>{term}</dt>
      <dd>{children}</dd>
    </div>
  );
}
