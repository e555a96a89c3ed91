import type { VolumeNeed } from "../../kit/volume-places";
import type { Hold, HoldRequest } from "../state/hold";
import type { Instance } from "../state/instance";
import type { MembersToStop } from "../state/stops";
import type { ServiceState } from "../state/service-state";

/** A plan lists the next steps of one service. All modes use this type. */
export interface Plan {
  /** They wait for offers. */
  readonly launches: readonly Launch[];
  readonly kills: readonly Kill[];
  /** The most important one comes first. `launches` and `kills` leave out what they block. */
  readonly holds: readonly Hold[];
  readonly requests: readonly PlanRequest[];
  /** When time alone may change the plan, monotonic. Infinity: never. */
  readonly againMs: number;
}

/** Equal instances that may start. */
export interface Launch {
  /** In the version to launch: the former one, if that stands in for the present one. */
  readonly service: ServiceState;
  /** At least 1. */
  readonly count: number;
  /** One instance goes to each of these nodes. Absent: the ranking chooses the nodes. */
  readonly onEach?: ReadonlySet<string>;
  /** The instance has this number, and must run where its volumes are. */
  readonly member?: { readonly number: number; readonly volumes: VolumeNeed };
}

export interface Kill {
  readonly instance: Instance;
  readonly reason: string;
  /** It ends before its successor starts, because the successor has no other place. */
  readonly makesRoom?: true;
}

export type PlanRequest =
  | HoldRequest
  /** Ask these members whether they may stop, and stop the first that agrees. */
  | ({ readonly kind: "stop-members" } & MembersToStop);
