/** Sentences that say why an instance has no place, and the way out. */
import type { ServiceSpec } from "../../../model/service";
import type { Refusal } from "../../../model/sharing/scheduler";
import { explainRefusals, listRefusals, type Unplaced } from "../../kit/refusals";

/** Why none of these nodes takes an instance. */
export function unplaceableSentence(spec: ServiceSpec, refusals: readonly Refusal[]): string {
  return explainRefusals(asUnplaced(spec), refusals);
}

export function asUnplaced({ name, cpus, memMiB, sharedPorts, scale }: ServiceSpec): Unplaced {
  const portsWayOut =
    sharedPorts === undefined
      ? "Leave 'hostPort' out, choose one that is free, or add a node"
      : "Choose other 'sharedPorts', or add a node where they are free";
  return {
    name,
    cpus,
    memMiB,
    unit: "instance",
    portsWayOut,
    countedBy: scale ? "scale" : "instances",
  };
}

/** Which nodes have no room for the instance of a service that runs on each node. */
export function missingSentence(name: string, refusals: readonly Refusal[]): string {
  const [{ node } = { node: "NODE" }] = refusals;
  const them = refusals.length > 1 ? "them" : "the node";
  return (
    `'${name}' has no room on ${listRefusals(refusals)}. ` +
    `Free ${them}, ask for less, or leave ${them} out by a constraint (node UNLIKE ${node})`
  );
}
