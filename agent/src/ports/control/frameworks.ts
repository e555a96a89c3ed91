import type { Offer } from "../../model/sharing/offer";
import type { RoleAmounts, RoleChange, RoleTerms } from "../../model/sharing/role";
import type {
  FrameworkView,
  FrameworkWhyView,
  OfferView,
  RoleView,
  Supply,
} from "../../contract/index";
import type { FrameworkInfo } from "../../model/sharing/framework";
import type { OfferWishes } from "../../model/sharing/offer-wishes";
import type {
  OperationOutcome,
  SchedulerCall,
  SchedulerEvent,
} from "../../model/sharing/scheduler";

/** Resources that a framework's tasks hold in one of its roles, on all nodes together. */
export interface Holding {
  readonly framework: string;
  readonly role: string;
  readonly amounts: Required<RoleAmounts>;
}

/** A node that has attached in this term. */
export interface NodeAttachment {
  /** Calendar time of the first attach. */
  readonly attachedAtMs: number;
  /** No task runs there, and frameworks have acknowledged the end of all earlier ones. */
  readonly idle: boolean;
}

/**
 * The present holders of the cluster's resources. The cost does not depend on the number of tasks.
 */
export interface Allocations {
  /** The open offers, the oldest first. */
  readonly offers: readonly Offer[];
  readonly held: readonly Holding[];
  /** By name. */
  readonly nodes: ReadonlyMap<string, NodeAttachment>;
}

/**
 * The scheduler's side of a subscription. Its methods are never called concurrently, and must not
 * call the subscription directly.
 */
export interface SchedulerListener {
  event(event: SchedulerEvent): void;
  /**
   * Called once at the end, except after `disconnect`. `failed-over`: another scheduler of the
   * framework has subscribed. `removed`: the framework was torn down. `deposed`: this agent is no
   * longer the master.
   */
  ended(cause: "failed-over" | "removed" | "deposed", reason: string): void;
}

/** One connected scheduler of an external framework. */
export interface Subscription {
  readonly frameworkId: string;
  readonly term: number;
  /**
   * Calls are processed in order and answered by events. Ignored after the subscription has ended.
   */
  call(call: SchedulerCall): void;
  /**
   * Kills at once, as `call` does. Resolves when the kill is stored and so outlives the master, or
   * if there is nothing to kill. Otherwise throws `store-unavailable`, `recovering` or `deposed`.
   */
  kill(call: Extract<SchedulerCall, { kind: "kill" }>): Promise<void>;
  /**
   * Changes roles, failover timeout and the like. Durable when it resolves. Throws ControlError
   * `invalid`.
   */
  update(info: FrameworkInfo, wishes?: OfferWishes): Promise<void>;
  /**
   * The connection broke: offers return, and tasks run on for the failover timeout. May be called
   * twice.
   */
  disconnect(): void;
}

export interface SubscribeRequest {
  /** undefined: a new framework, which receives an id. */
  readonly frameworkId: string | undefined;
  readonly info: FrameworkInfo;
  /** Roles in which the framework wants no offers for now. */
  readonly suppressedRoles: readonly string[];
  readonly wishes?: OfferWishes | undefined;
}

export interface FrameworkOperation {
  readonly framework: string;
  readonly outcome: OperationOutcome;
}

/** The master's methods for external frameworks. They throw ControlError. */
export interface FrameworksControl {
  /**
   * Resolves when the framework is stored. The first event is `subscribed`, which may arrive
   * earlier. Replaces a connected scheduler of the same framework. Throws `gone` for an id that was
   * removed, `invalid` for impossible roles, and `recovering` or `store-unavailable` if a new
   * framework cannot be stored.
   */
  subscribe(request: SubscribeRequest, listener: SchedulerListener): Promise<Subscription>;
  /**
   * Kills the framework's tasks and forgets it. Resolves when that is stored. Throws `not-found`.
   */
  teardown(frameworkId: string): Promise<void>;
  frameworks(): FrameworkView[];
  /** Outcomes of operations that have an id, the last 1000 of each framework. */
  operations(): readonly FrameworkOperation[];
  allocations(): Allocations;
  /** The open offers, the oldest first. */
  offers(): OfferView[];
  /** Why the framework receives no more offers. Throws `not-found`. */
  whyFramework(frameworkId: string): FrameworkWhyView;
  /**
   * The resources that the framework could have in one of its roles. `role` undefined: its first
   * role. Throws `not-found`, `invalid` for a role that it is not in, and `recovering` while agents
   * are returning.
   */
  supplyOf(frameworkId: string, role?: string): Supply;
  /** Throws `recovering` or `store-unavailable` if the store has not been read in this term. */
  roles(): RoleView[];
  /** Throws as `roles` does, and `not-found`. */
  role(name: string): RoleView;
  /**
   * Durable when it resolves. Throws `invalid` for an impossible name, or for a guarantee above the
   * limit.
   */
  putRole(role: RoleTerms): Promise<RoleView>;
  /**
   * Stores all changes or none. Durable when it resolves. Throws as `putRole`. Without `force` it
   * also throws `invalid` for a limit below current use, or guarantees beyond the cluster's
   * resources.
   */
  changeRoles(changes: readonly RoleChange[], options?: { readonly force: boolean }): Promise<void>;
  /** Resets the role to weight 1 and no quota. Throws `not-found`. */
  deleteRole(name: string): Promise<void>;
}
