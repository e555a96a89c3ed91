import type { ServiceView } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import type { StepState } from "../../kit/step";
import type { Instance } from "./instance";

/** A reason why a service waits. `reconcile/holds` has the rule for each. */
export interface Hold {
  readonly reason:
    | "unreadable"
    | "old-copy"
    | "job"
    | "dependencies"
    | "promotion"
    | "folders"
    | "self-test"
    | "back-off"
    | "drain"
    | "dns"
    | "homes"
    | "room-coming"
    | "old-ending";
  readonly blocks: readonly Blocked[];
  /** The modes choose other instances than these to kill. For a hold that does not block all kills. */
  readonly keeps?: ReadonlySet<Instance>;
  /** When to decide again, on the clock of `at.nowMs`. Infinity: only an event ends the hold. */
  readonly againMs: number;
  /** What the master must do or find out so that the hold can end. */
  readonly requests?: readonly HoldRequest[];
  /** What `covey why` says. Absent: the hold is no problem. */
  readonly explain?: ((agents?: AgentVersions) => Trouble) | undefined;
  /** For the reason `job`: how that job is. */
  readonly job?: Exclude<StepState, { readonly state: "succeeded" }>;
}

export type Blocked =
  | "launches"
  /**
   * Launches of the present version. If the hold requests `former-version`, that version replaces the
   * instances that it loses meanwhile.
   */
  | "new-version"
  /** All kills, also those for a drain or for fewer instances. */
  | "kills"
  /** Only the kill of an old instance for a new one that has no place. */
  | "making-room";

export type HoldRequest =
  /** Begin the job that comes before this version, unless it has begun, and tell how it is. */
  | { readonly kind: "job"; readonly spec: ServiceSpec; readonly version: string }
  /** Read the good definition that this one replaces. */
  | { readonly kind: "former-version"; readonly spec: ServiceSpec }
  /** Have the node look at the image of this definition, and tell whether a folder would be lost. */
  | { readonly kind: "folders"; readonly spec: ServiceSpec; readonly node: string }
  /** Remember these homes of the service. */
  | { readonly kind: "homes"; readonly name: string; readonly nodes: readonly string[] }
  /** Have the instance's node test its machine for the update to this version. */
  | { readonly kind: "self-test"; readonly instance: Instance; readonly version: string };

export type Trouble = Pick<ServiceView, "problem" | "brief">;

/** The version of each agent, by node. */
export type AgentVersions = ReadonlyMap<string, string>;

export const noHolds: readonly Hold[] = [];

export function isBlocked(holds: readonly Hold[], what: Blocked): boolean {
  return holds.length > 0 && holds.some(({ blocks }) => blocks.includes(what));
}

export function isKept(holds: readonly Hold[], instance: Instance): boolean {
  return holds.some(({ keeps }) => keeps?.has(instance));
}

export function mayKill(holds: readonly Hold[], instance: Instance): boolean {
  return !isBlocked(holds, "kills") && !isKept(holds, instance);
}

export function holdFor(holds: readonly Hold[], reason: Hold["reason"]): Hold | undefined {
  return holds.find((one) => one.reason === reason);
}
