import type { RaisedProblem } from "../../contract/index";
import { grouped } from "../../model/groups";
import { isolations } from "../../model/node/cluster-network";
import type { NodeInfo } from "../../model/node/node-info";

type Node = Pick<NodeInfo, "name" | "isolation">;

const strictness = (isolation: string): number => isolations.findIndex((one) => one === isolation);

/**
 * Each node has its own configuration, and a deploy leaves a dead node out. The mode of the most
 * nodes counts as the wanted one, or else the stricter.
 */
export function differingNodeProblems(nodes: readonly Node[]): RaisedProblem[] {
  const [usual, ...others] = [...grouped(nodes, ({ isolation = "" }) => isolation)].sort(
    ([a, ofA], [b, ofB]) => ofB.length - ofA.length || strictness(b) - strictness(a),
  );
  const said = (mode = ""): string => (mode === "" ? "no cluster network" : `isolation "${mode}"`);
  return others.flatMap(([mode, some]) =>
    some.map(({ name }) => ({
      kind: "node",
      name,
      cause: "network-differs",
      severity: "warning",
      message: `it has ${said(mode)}, while other nodes have ${said(usual?.[0])}, so a task's node decides what the task reaches: deploy the program of the nodes again, to its end`,
      brief: `it has ${said(mode)}, unlike other nodes`,
    })),
  );
}
