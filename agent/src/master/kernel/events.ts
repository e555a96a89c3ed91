import type { FrameworkInfo, KnownFramework } from "../../model/sharing/framework";
import type { Maintenance } from "../../model/node/maintenance";
import type { KeptKill } from "../../model/task/kept-kill";
import type { MemberStatus } from "../../model/mesh/member";
import type { OfferWishes } from "../../model/sharing/offer-wishes";
import type { AdmittedNode, NodeInfo } from "../../model/node/node-info";
import type { NodeReserved, ReservationChange } from "../../model/sharing/reservations";
import type { RoleTerms } from "../../model/sharing/role";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskRecord, TaskSpec, TaskStatus } from "../../model/task/task";
import type { ControlFault } from "../../ports/control";
import type { Deed } from "../../ports/control/watch";
import type { WorkerCommand } from "../../ports/master-link";

/** The kernel's inputs. */
export type KernelEvent =
  /** A term begins. `nodes`: the admitted nodes as far as this master knows. */
  | {
      readonly kind: "started";
      readonly term: number;
      readonly nodes: readonly AdmittedNode[];
      readonly gone: readonly string[];
      readonly members: Readonly<Record<string, MemberStatus>>;
      /** The built-in frameworks. */
      readonly frameworks: readonly BuiltIn[];
    }
  /**
   * The complete desired state: nothing that is missing here exists. `authoritative` false: the
   * state comes from an old copy.
   */
  | {
      readonly kind: "desired";
      readonly nodes: readonly AdmittedNode[];
      readonly gone: readonly string[];
      readonly frameworks: readonly KnownFramework[];
      readonly roles: readonly RoleTerms[];
      readonly reserved: readonly NodeReserved[];
      readonly kills: readonly KeptKill[];
      readonly maintenance: Maintenance;
      readonly authoritative: boolean;
    }
  | {
      readonly kind: "attached";
      readonly node: NodeInfo;
      readonly tasks: readonly TaskRecord[];
      /** The node's own copy of its reservations. undefined: it has none. */
      readonly reserved?: NodeReserved | undefined;
    }
  | { readonly kind: "detached"; readonly node: string }
  | {
      readonly kind: "member";
      readonly node: string;
      readonly status: MemberStatus;
      /** The agent has announced its restart. */
      readonly pausing?: boolean | undefined;
    }
  | {
      readonly kind: "status";
      readonly node: string;
      readonly status: TaskStatus;
      readonly spec: TaskSpec;
    }
  | {
      readonly kind: "health";
      readonly node: string;
      readonly unhealthy: string | undefined;
      readonly certificateEnds?: NodeInfo["certificateEnds"];
      readonly fullDiskPercent?: number | undefined;
      readonly largestContainers?: string | undefined;
      readonly failedChecks?: NodeInfo["failedChecks"];
      readonly refusedLinks?: NodeInfo["refusedLinks"];
    }
  /** Tasks that ended earlier and whose logs are on the node. */
  | { readonly kind: "kept"; readonly node: string; readonly tasks: readonly string[] }
  | { readonly kind: "call"; readonly framework: string; readonly call: SchedulerCall }
  /**
   * An external scheduler kills a task. Answered by `kill-answered` with the same number, after a
   * `store-kills` if the kill must be stored first.
   */
  | {
      readonly kind: "kill";
      readonly framework: string;
      readonly call: Extract<SchedulerCall, { kind: "kill" }>;
      readonly request: number;
    }
  /** A scheduler of an external framework has connected. The kernel answers `subscribed`. */
  | {
      readonly kind: "subscribe";
      readonly framework: KnownFramework;
      readonly suppressedRoles: readonly string[];
      readonly wishes?: OfferWishes | undefined;
    }
  | {
      readonly kind: "update-framework";
      readonly framework: KnownFramework;
      readonly wishes?: OfferWishes | undefined;
    }
  | { readonly kind: "disconnect"; readonly framework: string }
  | { readonly kind: "teardown"; readonly framework: string }
  | { readonly kind: "roles"; readonly roles: readonly RoleTerms[] }
  | { readonly kind: "maintenance"; readonly maintenance: Maintenance }
  /**
   * An operator changes reservations of resources that no task holds. Answered by
   * `reservations-changed` with the same number.
   */
  | {
      readonly kind: "change-reservations";
      readonly node: string;
      readonly change: ReservationChange;
      readonly request: number;
    }
  /**
   * The result of `store-reserved`, with the same value. `problem` undefined: the value is stored.
   */
  | {
      readonly kind: "reserved-stored";
      readonly reserved: NodeReserved;
      readonly problem: Problem | undefined;
    }
  /** Tasks that still run on the node at `byMs` (calendar time) are killed. */
  | {
      readonly kind: "drain";
      readonly node: string;
      readonly byMs: number;
      readonly gone?: AdmittedNode["gone"];
      readonly untilRestartOf?: AdmittedNode["untilRestartOf"];
    }
  | { readonly kind: "undrain"; readonly node: string }
  /** The node was declared gone, and the store says so. */
  | { readonly kind: "forget"; readonly node: string }
  /** The node had been declared gone. The store lists it as admitted again. */
  | { readonly kind: "readmitted"; readonly node: string }
  | { readonly kind: "tick" };

export type BuiltIn = FrameworkInfo & Partial<Pick<OfferWishes, "minimum">>;

/** Orders by frameworks and operators, and the passing of time. */
export type KernelOrder = Extract<
  KernelEvent,
  {
    kind:
      | "subscribe"
      | "update-framework"
      | "disconnect"
      | "kill"
      | "teardown"
      | "roles"
      | "maintenance"
      | "reserved-stored"
      | "drain"
      | "undrain"
      | "forget"
      | "readmitted"
      | "tick";
  }
>;

/** Why a request failed, for its sender. */
export interface Problem {
  readonly fault: ControlFault;
  readonly message: string;
}

/** The kernel's outputs. The effects of one event must be performed in order. */
export type KernelEffect =
  | { readonly kind: "to-agent"; readonly node: string; readonly message: WorkerCommand }
  | { readonly kind: "to-framework"; readonly framework: string; readonly event: SchedulerEvent }
  /** The node is gone, so its catalog entries are stale even if its own Consul agent disagrees. */
  | { readonly kind: "sweep-catalog"; readonly node: string }
  /** Store this. The kernel already acts on it. */
  | { readonly kind: "admit"; readonly node: AdmittedNode }
  /**
   * Store that a node which was declared gone is admitted again. The kernel waits for `readmitted`.
   */
  | { readonly kind: "readmit"; readonly node: AdmittedNode }
  /** Store this. The kernel acts on it after `reserved-stored`. */
  | { readonly kind: "store-reserved"; readonly reserved: NodeReserved }
  | {
      readonly kind: "reservations-changed";
      readonly request: number;
      readonly problem: Problem | undefined;
    }
  /** Store the kept kills as they are at that time. `request`: also answer this request. */
  | { readonly kind: "store-kills"; readonly request: number | undefined }
  /** `problem` undefined: there is nothing to kill. */
  | {
      readonly kind: "kill-answered";
      readonly request: number;
      readonly problem: Problem | undefined;
    }
  | { readonly kind: "disconnect"; readonly node: string; readonly reason: string }
  /** The framework did not return in time. Store that it is removed for good. */
  | { readonly kind: "framework-removed"; readonly id: string }
  /** A line for the activity log. */
  | { readonly kind: "deed"; readonly deed: Deed }
  /** A line for the log: the kernel found and corrected an inconsistency. */
  | { readonly kind: "note"; readonly message: string };
