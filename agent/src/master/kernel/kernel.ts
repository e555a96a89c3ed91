import type { Allocator } from "../allocation/index";
import type { NodeInfo } from "../../model/node/node-info";
import type { Resources } from "../../model/sharing/resources";
import type { OperationOutcome, Refusal, SchedulerCall } from "../../model/sharing/scheduler";
import type { RoleView, Supply } from "../../contract/index";
import type { ListedTask, TaskCounts } from "../../ports/control/figures";
import type { Instant } from "../../ports/framework";
import { accept } from "./accept";
import type { MaintenanceStatus } from "../../ports/control/operators";
import type { KernelEffect, KernelEvent, KernelOrder } from "./events";
import * as frameworks from "./frameworks";
import { freeSupply, unfitReason } from "./supply";
import { retireDrainedNodes } from "./gone-nodes";
import { countHeld, usedOn } from "./task-registry";
import type { KeptKills } from "./kept-kills";
import { reconcileKills, reviewKills, takeKill } from "./kills";
import { loseOverdue } from "./nodes";
import { answerInverseOffers, setMaintenance } from "./maintenance";
import * as nodes from "./nodes";
import * as offers from "./offers";
import { declaredSupply, isRoomComing, sharePool } from "./pool/pool";
import type { Hold } from "./pool/holds";
import type { PoolMembers } from "./pool/kept";
import type { RoomWant } from "../../model/sharing/room-want";
import { Survey } from "./pool/survey";
import * as recovery from "./recovery";
import { isLost, reconcile, reconcileOperations } from "./reconciliation";
import { changeFreeReservations, reconcileReserved, reservedStored } from "./reservation-changes";
import { roleViews, setRoles } from "./roles";
import type { HeldOffer, KernelFramework, KernelNode, KernelTask } from "./state";
import { KernelState, rememberEndedTasks } from "./state";
import { callTask } from "./task-calls";
import type { TaskChanges } from "./task-history";
import * as tasks from "./tasks";

const noMembers: PoolMembers = new Map();

/**
 * The master as a pure state machine: events in, effects out. Its state is not durable. After a
 * change of master the agents' reports rebuild it. Until they have arrived, or the recovery has
 * timed out, nothing is offered, so no task is launched twice.
 */
export class Kernel {
  private readonly state: KernelState;
  /** Serves all questions between two events, because each waiting service asks one. */
  private survey: Survey | undefined;

  /**
   * `region`: the master's region. Nodes of other regions are offered to region-aware frameworks
   * only. undefined: there are no regions.
   */
  constructor(region?: string) {
    this.state = new KernelState(region);
  }

  /** Resources that the event frees are offered by the next `offer`. */
  handle(event: KernelEvent, at: Instant): KernelEffect[] {
    this.state.at = at;
    this.survey = undefined;
    if (event.kind !== "tick") this.state.pool.planned = undefined;
    this.apply(event);
    this.passTime();
    return this.state.takeEffects();
  }

  /** Offers everything that has become free since the last call. */
  offer(at: Instant, members = noMembers): KernelEffect[] {
    const { state } = this;
    state.at = at;
    this.survey = undefined;
    state.pool.members = members;
    if (offers.canOffer(state)) sharePool(state, () => offers.makeOffers(state));
    return state.takeEffects();
  }

  /** Whether room is held for this want of a built-in framework, or could be made. */
  isRoomComing(framework: string, want: RoomWant, at: Instant): boolean {
    this.state.at = at;
    return isRoomComing(
      this.state,
      { ...want, framework },
      () => (this.survey ??= new Survey(this.state)),
    );
  }

  /** As `supply`, with the resources of all tasks that would give way to the workload. */
  declaredSupply(framework: string, workload: string, at: Instant): Supply {
    this.state.at = at;
    return declaredSupply(this.state, { framework, workload });
  }

  /** When the next `tick` is due, on the monotonic clock. */
  deadlineMs(): number | undefined {
    const { state } = this;
    const [oldestOffer] = state.offers.values();
    let dueMs = Math.min(
      state.recoverUntilMs ?? Infinity,
      oldestOffer?.untilMs ?? Infinity,
      state.nextRemovalMs,
      state.nextLossMs,
      state.kills.reviewMs,
    );
    for (const name of state.draining)
      dueMs = Math.min(dueMs, state.nodes.get(name)?.drainUntilMs ?? Infinity);
    return dueMs === Infinity ? undefined : dueMs;
  }

  /**
   * When more can be offered without any event, because a filter or a maintenance window ends.
   * undefined: never.
   */
  offersDueMs(): number | undefined {
    const { allocator, pool } = this.state;
    const dueMs = Math.min(allocator.nextMs() ?? Infinity, pool.dueMs);
    return offers.canOffer(this.state) && dueMs < Infinity ? dueMs : undefined;
  }

  get recovering(): boolean {
    return this.state.recoverUntilMs !== undefined;
  }

  /** Whether the desired state is known, from the store or from a copy. */
  get desiredKnown(): boolean {
    return this.state.desiredKnown;
  }

  /** Why nodes are not offered to the framework. `role` undefined: its first role. */
  refusals(id: string, at: Instant, role?: string): Refusal[] {
    this.state.at = at;
    const framework = this.state.frameworks.get(id);
    return framework ? offers.refusals(this.state, framework, role) : [];
  }

  /** The kills that belong in the store. undefined: the store has not been read yet. */
  keptKills(): Pick<KeptKills, "all" | "unsettled"> | undefined {
    return this.state.storeRead ? this.state.kills : undefined;
  }

  /**
   * Resources that no task holds and the framework could use. Empty if the framework is unknown.
   * `role` as in `refusals`.
   */
  supply(id: string, at: Instant, role?: string): Supply {
    this.state.at = at;
    return freeSupply(this.state, this.state.frameworks.get(id), role);
  }

  frameworks(): ReadonlyMap<string, Readonly<KernelFramework>> {
    return this.state.frameworks;
  }

  /** Resources that frameworks and roles hold, including those in offers. */
  get shares(): Pick<Allocator, "consumed" | "heldBy"> {
    return this.state.allocator;
  }

  /** All open offers, the oldest first. */
  offers(): readonly HeldOffer[] {
    return [...this.state.offers.values()];
  }

  /** The room that is held for tasks, the oldest first. */
  holds(): readonly Readonly<Hold>[] {
    return [...this.state.pool.holds];
  }

  /** Outcomes of the framework's operations that have an id, the oldest first. */
  outcomesOf(framework: string): readonly OperationOutcome[] {
    return [...this.state.outcomes.of(framework).values()];
  }

  /** How frameworks answered inverse offers. */
  inverseAnswers(): MaintenanceStatus["answers"] {
    return this.state.allocator.inverseAnswers();
  }

  roles(): RoleView[] {
    return roleViews(this.state);
  }

  /** Whether the framework was removed in this term. */
  wasRemoved(framework: string): boolean {
    return this.state.removed.has(framework);
  }

  nodes(): ReadonlyMap<string, Readonly<KernelNode>> {
    return this.state.nodes;
  }

  /** The attributes of a node that takes new tasks; undefined: it takes none at the moment. */
  openNode(name: string): NodeInfo["attributes"] | undefined {
    const node = this.state.nodes.get(name);
    const reason = node && unfitReason(this.state, name, node);
    // A reservation is stored within moments.
    return reason && reason.rule !== "reserving" ? undefined : node?.info?.attributes;
  }

  isDeactivated(name: string): boolean {
    return this.state.deactivated.has(name);
  }

  isLost(node: string): boolean {
    return isLost(this.state, node);
  }

  isGone(name: string): boolean {
    return this.state.isGone(name);
  }

  usedOn(name: string): Resources | undefined {
    const node = this.state.nodes.get(name);
    return node && usedOn(node);
  }

  /** The number of tasks that have not ended. */
  liveTasksOn(name: string): number {
    const node = this.state.nodes.get(name);
    return node ? countHeld(node) : 0;
  }

  /**
   * Tasks as users see them: those of lost nodes are TASK_UNREACHABLE. Callers must not keep the
   * result, because the tasks change in place.
   */
  tasks(): Readonly<KernelTask>[] {
    return Array.from(this.state.tasks.values(), (task) =>
      task.unreachable ? { ...task, status: tasks.shownStatus(this.state, task) } : task,
    );
  }

  task(id: string): Readonly<KernelTask> | undefined {
    return this.state.tasks.get(id);
  }

  history = (): TaskChanges => this.state.history.all(this.state.tasks);

  /** The last tasks that ended, newest first. */
  lastEnded(): ListedTask[] {
    return this.state.history.lastEnded();
  }

  /** The node on which a task runs, or which has its log. */
  placeOf(taskId: string): string | undefined {
    return this.state.tasks.get(taskId)?.node ?? this.state.pastNodes.get(taskId);
  }

  /** The number of tasks that ended in this term, by state. */
  ended(): TaskCounts {
    return this.state.endings.all();
  }

  private apply(event: KernelEvent): void {
    const { state } = this;
    switch (event.kind) {
      case "started":
        recovery.begin(state, event);
        return;
      case "desired":
        nodes.reconcileAdmitted(state, event);
        setRoles(state, event.roles);
        reconcileReserved(state, event);
        setMaintenance(state, event.maintenance);
        reconcileKills(state, event);
        frameworks.reconcileKnown(state, event.frameworks, event.authoritative);
        return;
      case "attached":
        nodes.attach(state, event);
        return;
      case "detached":
        nodes.detach(state, event.node);
        return;
      case "member":
        nodes.changeMember(state, event.node, event.status, event.pausing);
        return;
      case "status":
        tasks.takeReport(state, event.node, event);
        return;
      case "health":
        nodes.changeHealth(state, event.node, event);
        return;
      case "kept":
        rememberEndedTasks(state, event);
        return;
      case "call":
        this.call(event.framework, event.call);
        return;
      case "change-reservations":
        changeFreeReservations(state, event);
        return;
      default:
        this.applyOrder(event);
        return;
    }
  }

  private applyOrder(event: KernelOrder): void {
    const { state } = this;
    switch (event.kind) {
      case "subscribe":
        frameworks.subscribe(state, event);
        return;
      case "update-framework":
        frameworks.update(state, event);
        return;
      case "disconnect":
        frameworks.disconnect(state, event.framework);
        return;
      case "kill":
        takeKill(state, event);
        return;
      case "teardown":
        frameworks.remove(state, event.framework);
        return;
      case "roles":
        setRoles(state, event.roles);
        return;
      case "maintenance":
        setMaintenance(state, event.maintenance);
        return;
      case "reserved-stored":
        reservedStored(state, event);
        return;
      case "tick":
        return;
      default:
        nodes.applyOrder(state, event);
    }
  }

  private call(id: string, call: SchedulerCall): void {
    const { state } = this;
    const framework = state.frameworks.get(id);
    if (!framework?.connected) return;
    switch (call.kind) {
      case "accept":
        accept(state, framework, call);
        return;
      case "decline":
        offers.decline(state, framework, call.offerIds, call.refuseMs);
        return;
      case "answer-inverse":
        answerInverseOffers(state, framework, call);
        return;
      case "reconcile":
        reconcile(state, id, call.tasks);
        return;
      case "reconcile-operations":
        reconcileOperations(state, framework, call.operations);
        return;
      case "revive":
        offers.revive(state, framework, call.roles);
        return;
      case "suppress":
        offers.suppress(state, framework, call.roles);
        return;
      default:
        callTask(state, id, call);
    }
  }

  private passTime(): void {
    const { state } = this;
    offers.rescindTimedOut(state);
    nodes.endDrains(state);
    loseOverdue(state);
    frameworks.removeOverdue(state);
    retireDrainedNodes(state);
    reviewKills(state);
    recovery.endWhenComplete(state);
  }
}
