/** The last lines of instances, which each node keeps for itself and for its neighbour. */
import type { EndedInstance, EndedView } from "../contract/history";
import type { OutputLine, OutputQuery } from "./task-output";

export type { EndedInstance, EndedView };

/** While the instance runs, its copy has the outcome `lost`. */
export interface InstanceCopy extends EndedInstance {
  /** Lines in the form of `node/logs/copy-lines.ts`, in base64. */
  readonly data: string;
}

/** The calls between agents. They travel as JSON, so fields may be added but not changed. */
export interface InstanceCalls {
  keepOutput: [InstanceCopy, object];
  listOutput: [
    { readonly service: string },
    { readonly copies: readonly EndedInstance[]; readonly running: readonly string[] },
  ];
  readOutput: [{ readonly task: string }, { readonly copy?: InstanceCopy | undefined }];
}

/** The API's path to the copies on all nodes. */
export interface InstanceCopies {
  ended(service: string): Promise<EndedView>;
  /** undefined: no node that answers has a copy. */
  lines(task: string, query: OutputQuery): Promise<readonly OutputLine[] | undefined>;
}
