/** An app's `hostPath` is a folder of whichever node runs it, and Mesos made the folder where it was missing. */
import { call, type Expression, named } from "../../../contract/text/typescript";
import type { Finding } from "../../marathon/findings";
import { isOfSystem, isOnEveryNode } from "../node-paths";
import type { ImportedApp } from "./apps";

interface HostPaths {
  readonly findings: readonly Finding[];
  /** Keeps a single instance with the files that it has written. */
  readonly pin: Expression | undefined;
}

export function hostPathsOf({ app, service }: ImportedApp): HostPaths {
  const mounts = (service.container?.volumes ?? []).filter(({ source }) => !isOnEveryNode(source));
  const choosers = (service.constraints ?? []).filter(({ value, operator }) =>
    value ? ["CLUSTER", "LIKE", "UNLIKE"].includes(operator) : false,
  );
  const hasNode = choosers.some((one) => one.attribute === "node" && one.operator === "CLUSTER");
  const written = mounts.filter(({ source, readOnly }) => !readOnly && !isOfSystem(source));
  // The first node may not meet the app's own constraints.
  const isPinned = written.length > 0 && app.instances <= 1 && choosers.length === 0;
  const adviceFor = (one: (typeof mounts)[number]): string => {
    if (isPinned)
      return `it runs only on the first node, because it writes files there: put ${one.source} on that node`;
    if (hasNode || !written.includes(one))
      return `put ${one.source} on the nodes that may run the service`;
    return `an update or a dead node may take an instance to another node's ${one.source}: mount a volume in its place, or put it on each node if the files may differ`;
  };
  return {
    findings: mounts.map((one) => ({
      path: "container.volumes",
      why: adviceFor(one),
      kind: "unmet",
    })),
    pin: isPinned ? call("Constraint.cluster", "node", named("cluster.nodes[0]?.name")) : undefined,
  };
}
