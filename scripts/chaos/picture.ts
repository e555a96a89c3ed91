import type { ServiceView, StatusView, TaskView } from "../../agent/src/contract/index";

/** A container of an engine, in any state. */
export interface ContainerSeen {
  readonly id: string;
  readonly running: boolean;
  /** The task in its labels; undefined if it belongs to none. */
  readonly task: string | undefined;
}

/** A host as seen from outside. */
export interface HostPicture {
  readonly node: string;
  readonly address: string;
  readonly status: StatusView;
  readonly containers: readonly ContainerSeen[];
  /**
   * Answers of this host's Consul by service: `ADDRESS:PORT` of each instance, and addresses only
   * for `covey` and its `master`.
   */
  readonly dns: ReadonlyMap<string, readonly string[]>;
}

/** Everything that is checked after a recovery. */
export interface Picture {
  readonly hosts: readonly HostPicture[];
  /** As the master reports them. */
  readonly services: readonly ServiceView[];
  readonly tasks: readonly TaskView[];
  /** The cluster was deployed with encryption. */
  readonly wantsEncryption?: boolean;
}

/** Environment variable with the service's revision. */
export const revisionVariable = "REVISION";
export const agentsName = "covey";
export const masterName = "master.covey";
