import type { Home } from "../../../kit/leading-cause";
import type { MembersToStop } from "../../state/stops";
import type { Sight } from "../../state/sight";
import type { Kill, Launch } from "../plan";
import type { Shortage } from "../shortage";

/** A way to compare the instances of a service with those that it wants. */
export interface Mode {
  /** Returns the instances that may start if no hold blocks them. */
  launches(sight: Sight): readonly Launch[];
  /** Returns the instances that must end, without those that a hold keeps. */
  stops(sight: Sight): Stopping;
  standing(sight: Sight): Standing;
}

export interface Stopping {
  readonly kills: readonly Kill[];
  /** Members that stop only when they have agreed. */
  readonly toStop?: MembersToStop | undefined;
}

/** How near a service is to what it wants. Verdicts and views read it. */
export interface Standing {
  readonly wanted: number;
  /** All wanted instances are ready and have the present version, and no older one is left. */
  readonly isWhole: boolean;
  readonly shortage?: Shortage | undefined;
  /** Why an instance does not get its volumes. */
  readonly volumeProblem?: string | undefined;
  /** The node that has the volume of the first missing instance. */
  readonly home?: () => Home | undefined;
  /** Only for a service with an instance on each node. */
  readonly perNode?: {
    /** How many nodes have a ready instance of the present version. */
    readonly ready: number;
    /** The nodes whose turn it is to get one. */
    readonly next: () => ReadonlySet<string>;
  };
}

/** The service is whole, or lacks only instances that have no place because of a shortage. */
export function isComplete({ isWhole, shortage }: Standing): boolean {
  return isWhole || shortage === "updated";
}
