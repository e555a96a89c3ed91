import { isUnknown } from "../../plugin";
import { type Finding, refusal } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";

const harms = {
  firewall: "The others may shut out a node without it",
  encryption: "A node with encryption takes no task until all nodes have it",
} as const;

/** Constructs keep the nodes of a cluster alike. In HCL, each node has its own host and `without`. */
export function ofUnlikeNodes(latest: Declared, record: PlanRecord): Finding[] {
  const part = latest.type === "covey_node" ? record.ofNode(latest.model) : undefined;
  const others = (part?.declared ?? []).filter(
    ({ type, name, model }) =>
      type === latest.type && name !== latest.name && record.ofNode(model) === part,
  );
  return (["firewall", "encryption"] as const).flatMap((kind) => {
    const has = ({ model }: Declared): boolean => model[kind] !== null && !isUnknown(model[kind]);
    const all = [latest, ...others];
    const [one, other] = [all.find(has), all.find(({ model }) => model[kind] === null)];
    if (!one || !other) return [];
    return refusal(
      `Only some nodes have the ${kind}`,
      `The ${one.title} has it, and ${other.title} of the same cluster does not. ${harms[kind]}. Give all nodes 'ssh' and the same 'without', or set 'without = ["${kind}"]' on each node with 'ssh'.`,
    );
  });
}
