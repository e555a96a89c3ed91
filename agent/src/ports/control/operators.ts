import type { Declared } from "../../model/access/declared";
import type { Maintenance, MaintenanceWindow } from "../../model/node/maintenance";
import type { Portion } from "../../model/sharing/portion";
import type { ReservationChange } from "../../model/sharing/reservations";
import type { Principal } from "../../model/principal";

interface InverseAnswer {
  readonly node: string;
  readonly framework: string;
  readonly state: "unanswered" | "accepted" | "declined";
}

export interface MaintenanceStatus extends Maintenance {
  /** Answers of frameworks that hold resources on a node which is, or will be, out of service. */
  readonly answers: readonly InverseAnswer[];
}

/** Maintenance, for operators. Throws ControlError. */
export interface MaintenanceControl {
  /** Throws `recovering` or `store-unavailable` if the store has not been read in this term. */
  maintenance(): MaintenanceStatus;
  /**
   * Replaces the whole schedule. From the start of its window a node is not offered, and its tasks
   * run on. Durable when it resolves. Throws `invalid` for an impossible window, and `conflict` if
   * a node that is out of service would leave the schedule.
   */
  scheduleMaintenance(windows: readonly MaintenanceWindow[]): Promise<void>;
  /**
   * Takes nodes out of service now by draining them. Throws `conflict` for nodes that are not in
   * the schedule.
   */
  startMaintenance(nodes: readonly string[]): Promise<void>;
  /**
   * Returns nodes to service and removes them from the schedule. Throws `conflict` for nodes that
   * are not out of service.
   */
  stopMaintenance(nodes: readonly string[]): Promise<void>;
  /**
   * Stops offers of the node until `reactivate`. Its tasks run on, and planned maintenance stays.
   */
  deactivate(node: string): Promise<void>;
  /** Undoes `deactivate` and nothing else. */
  reactivate(node: string): Promise<void>;
}

export interface ReservedOnNode {
  readonly node: string;
  readonly portions: readonly Portion[];
}

/** Reservations on nodes, for operators. Throws ControlError. */
export interface ReservationsControl {
  /**
   * All reservations, from the nodes' configuration and from operations, with their volumes. Nodes
   * without any are left out. Throws `recovering` or `store-unavailable` if the store has not been
   * read in this term.
   */
  reserved(): ReservedOnNode[];
  /**
   * Changes reservations of resources that no task holds. Offers of the node are rescinded first.
   * Durable when it resolves. Throws `not-found` for an unknown node, `invalid` for an impossible
   * change, `conflict` if the resources are not free, and `store-unavailable`.
   */
  changeReserved(node: string, change: ReservationChange): Promise<void>;
}

/** The present state, by which a new definition or principal is judged. */
export interface Declarations {
  readonly principals: readonly Principal[];
  readonly nodes: number;
  things(): Iterable<Declared>;
  /** false: it is known that no node can isolate a task. */
  hasNetwork(): boolean;
}

/** Principals and their rights. Throws ControlError. */
export interface PrincipalsControl {
  /** Throws `recovering` or `store-unavailable` if the store has not been read in this term. */
  principals(): readonly Principal[];
  /** They may be old as long as `principals` throws. */
  declarations(): Declarations;
  /** Durable when it resolves. The other agents learn of it a moment later. */
  putPrincipal(principal: Principal): Promise<Principal>;
  /** Throws `not-found`. */
  deletePrincipal(name: string): Promise<void>;
}
