import type { ServiceSpec } from "../../../model/service";
import { explainNode } from "../../kit/constraints";
import type { KnownNodes } from "../../kit/nodes";

/** The nodes that take tasks and meet the constraints, by name. */
export function nodesFor(
  spec: ServiceSpec,
  { fit, draining }: Pick<KnownNodes, "fit" | "draining">,
): string[] {
  return [...fit]
    .filter(
      ([node, attributes]) =>
        !draining.has(node) && !explainNode(spec.constraints, { node, attributes }),
    )
    .map(([node]) => node)
    .sort();
}
