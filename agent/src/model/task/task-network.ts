import type { TaskSpec } from "./task";
import { workloadOf } from "./task-labels";

/** An address of the cluster network stays with this owner: `services/web`, `jobs/nightly`. */
export function addressOwnerOf({ framework, labels, id }: TaskSpec): string {
  return `${framework}/${workloadOf(labels) || id}`;
}

/** Whether the cluster's isolation applies to a task, or to those of a service or job. */
export function isIsolated({ network, isolated }: Pick<TaskSpec, "network" | "isolated">): boolean {
  return network === "cluster" && isolated !== false;
}
