import type { Constraint, ServicePort } from "../../model/service";
import type { TaskSpec } from "../../model/task/task";

/** The needs of one task, whichever framework launches it. */
export interface Need {
  readonly image: string;
  readonly cpus: number;
  readonly memMiB: number;
  readonly gpus?: number | undefined;
  readonly ports: readonly ServicePort[];
  readonly sharedPorts?: readonly number[] | undefined;
  readonly network: TaskSpec["network"];
  readonly constraints: readonly Constraint[];
}
