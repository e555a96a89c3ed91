import type { DomainAddress } from "../../contract/domain";
import type { StandbyView, Supply } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { ServiceSpec } from "../../model/service";
import type { Offices } from "../../ports/master-access";
import type { NodeFacts } from "../kit/node-facts";
import type { Volumes } from "../kit/volume-places";
import type { Instance } from "../services/state/instance";

/** The cluster at one moment. A prediction reads nothing else, so it may pause while the master works. */
export interface Snapshot extends Offices {
  /** Calendar time. */
  readonly atMs: number;
  readonly nodes: readonly string[];
  /** The nodes whose agents are not attached. */
  readonly away: readonly string[];
  readonly services: Readonly<Record<string, ServiceSpec>>;
  readonly jobs: readonly JobSpec[];
  readonly volumes: Volumes;
  /** The tasks of all frameworks, also on nodes that are away. Only those of services name one. */
  readonly tasks: readonly Instance[];
  /** The free resources for services. Jobs are judged by them too. */
  readonly supply: Supply;
  readonly facts: NodeFacts;
  /** By volume. */
  readonly standbys: ReadonlyMap<string, StandbyView>;
  /** By volume: when its last backup ended. */
  readonly backupsMs: ReadonlyMap<string, number>;
  /** By the reference of an own image: the nodes that keep it. */
  readonly imageHolders: ReadonlyMap<string, readonly string[]>;
  /** The time after which the cloud's fence would forget these nodes. undefined: a person must. */
  readonly fenceMsOf?: (nodes: readonly string[], dead: ReadonlySet<string>) => number | undefined;
  /** By domain: its addresses in public DNS, as far as the master has got an answer. */
  readonly addresses: ReadonlyMap<string, readonly DomainAddress[]>;
}
