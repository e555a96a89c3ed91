import type { TaskSpec } from "./task";
import { taskLabels } from "./task-labels";

/** Follows a prop's name: ` of service 'web'`. The task of another framework has no such owner. */
export function ofOwner({ labels }: Pick<TaskSpec, "labels">): string {
  const kind = (["job", "service"] as const).find((one) => labels[taskLabels[one]] !== undefined);
  return kind === undefined ? "" : ` of ${kind} '${labels[taskLabels[kind]] ?? ""}'`;
}
