import type { Unavailability } from "../node/maintenance";
import type { Constraint } from "../service";
import type { Offer } from "./offer";
import type { ChangeKind, ReservationChange } from "./reservations";
import type { RoleAmounts } from "./role";
import type { TaskSpec, TaskStatus, TaskTerms } from "../task/task";

/**
 * The scheduler interface between the kernel and any framework, built in or external (Mesos v1
 * scheduler API, include/mesos/v1/scheduler/scheduler.proto, without the parts that Covey lacks).
 */
export type SchedulerEvent =
  /**
   * Sent once in each term. `recovered` false: agents are still returning, and offers follow later.
   */
  | {
      readonly kind: "subscribed";
      readonly framework: string;
      readonly term: number;
    }
  | { readonly kind: "offers"; readonly offers: readonly Offer[] }
  | { readonly kind: "rescind"; readonly offerId: string }
  /** `labels`: the labels that the framework gave the task. */
  | {
      readonly kind: "update";
      readonly status: TaskStatus;
      readonly spec: TaskSpec;
    }
  /**
   * Asks the framework to move its tasks off these nodes, which will be out of service (Mesos
   * InverseOffer). If the node is draining, the remaining tasks are killed at that time.
   */
  | { readonly kind: "inverse-offers"; readonly offers: readonly InverseOffer[] }
  /** Withdraws an unanswered inverse offer: the node stays, or goes at another time. */
  | { readonly kind: "rescind-inverse"; readonly offerId: string }
  /** Sent for operations that have an id. */
  | { readonly kind: "operation"; readonly outcome: OperationStatus }
  /**
   * The node is gone or lost. The fate of its tasks is reported for each of them (Mesos FAILURE).
   */
  | { readonly kind: "failure"; readonly node: string };

export type SchedulerCall =
  /**
   * Performs the operations in order with the offers of one node and one role. The remainder
   * returns, filtered for `refuseMs`. A task that cannot be launched is answered by an `update`:
   * TASK_DROPPED if the offers are not held, TASK_ERROR if the task is wrong (it exceeds the offer,
   * its id exists). If reservations change, everything waits until they are stored.
   */
  | {
      readonly kind: "accept";
      readonly offerIds: readonly string[];
      readonly operations: readonly OfferOperation[];
      /** Tasks that the API has answered with TASK_ERROR itself. The kernel only records them. */
      readonly invalid?: readonly InvalidTask[];
      readonly refuseMs: number;
    }
  | {
      readonly kind: "decline";
      readonly offerIds: readonly string[];
      readonly refuseMs: number;
    }
  /**
   * `accepted`: the framework will have moved by then. It is asked again after `refuseMs` while it
   * still holds something there.
   */
  | {
      readonly kind: "answer-inverse";
      readonly offerIds: readonly string[];
      readonly accepted: boolean;
      readonly refuseMs: number;
    }
  /** `node`: where the framework believes the task to be. A task on another node is not killed. */
  | {
      readonly kind: "kill";
      readonly taskId: string;
      readonly reason: string;
      readonly node?: string | undefined;
      /** The time from TERM to KILL. undefined: the task's own. */
      readonly graceMs?: number | undefined;
      /** Send no update if the task is unknown. */
      readonly silent?: boolean | undefined;
    }
  /** Changes the terms of a task. Its container stays. */
  | { readonly kind: "amend"; readonly taskId: string; readonly terms: TaskTerms }
  | {
      readonly kind: "acknowledge";
      readonly taskId: string;
      readonly uuid: string;
    }
  /**
   * Wants offers again and clears the filters, in these roles. undefined: in all roles of the
   * framework.
   */
  | { readonly kind: "revive"; readonly roles?: readonly string[] | undefined }
  | { readonly kind: "suppress"; readonly roles?: readonly string[] | undefined }
  /**
   * Asks for the state of these tasks, or without names of all that have not ended. Each is
   * answered by an `update` with the reason `reconciliation` and no uuid. There is no answer while
   * the state cannot be known yet: ask again (Mesos docs/reconciliation.md; src/master/master.cpp,
   * `Master::_reconcileTasks`).
   */
  | { readonly kind: "reconcile"; readonly tasks: readonly ReconciledTask[] }
  /**
   * Asks for the outcome of these operations, or without names of all that are remembered. Each is
   * answered by an `operation` (src/master/master.cpp, `Master::reconcileOperations`).
   */
  | {
      readonly kind: "reconcile-operations";
      readonly operations: readonly {
        readonly id: string;
        /** Where the framework believes the operation took place. */
        readonly node: string | undefined;
      }[];
    };

export interface InverseOffer {
  readonly id: string;
  readonly framework: string;
  readonly node: string;
  readonly unavailability: Unavailability;
}

/** A task of which no specification could be made. */
export interface InvalidTask {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly message: string;
}

export type OfferOperation =
  | { readonly kind: "launch"; readonly tasks: readonly TaskSpec[] }
  | {
      readonly kind: "reserved";
      /** The framework's own id for the operation. undefined: it wants no report. */
      readonly id: string | undefined;
      readonly change: ReservationChange;
    };

export interface OperationStatus {
  readonly id: string;
  readonly node: string;
  /**
   * `error`: the operation is impossible. `failed`: it could not be stored. `dropped`: its offers
   * are not held. The second line is for operations that the master does not know: their node is
   * still returning, lost, forgotten, or attached.
   */
  readonly state:
    | ("pending" | "finished" | "error" | "failed" | "dropped")
    | ("recovering" | "unreachable" | "gone-by-operator" | "unknown");
  readonly message: string;
}

/** The outcome of an operation that the master has processed. */
export interface OperationOutcome extends OperationStatus {
  readonly change: ChangeKind;
}

export interface ReconciledTask {
  readonly taskId: string;
  /** Where the framework believes the task to be. */
  readonly node: string | undefined;
}

/**
 * Why one node does not take a task, or is not offered to a framework. Programs read the data, and
 * never `message`. A master of 0.2.0 gives only `node`, `rule` and `message`.
 */
export interface Refusal {
  readonly node: string;
  /** The rule that excluded the node: resources, port, constraint, draining, unhealthy, ... */
  readonly rule: string;
  /** One sentence. */
  readonly message: string;
  /** The resources that the task needs, or the framework's minimum if the node was not offered. */
  readonly needed?: RoleAmounts | undefined;
  /** The resources that the node has free for the task, or that the quota's limit leaves. */
  readonly free?: RoleAmounts | undefined;
  /** The first resource that is too scarce for the task. undefined: no task was tried there. */
  readonly lacks?: keyof RoleAmounts | undefined;
  /** The task's constraint that excludes the node. */
  readonly constraint?: Constraint | undefined;
  /** The roles whose limit, guarantees or reservations hold resources back. */
  readonly roles?: readonly string[] | undefined;
}
