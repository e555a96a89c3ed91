import type { TaskErrorView } from "../../contract/index";
import { Allocator } from "../allocation/index";
import type { FrameworkInfo } from "../../model/sharing/framework";
import type { NodeShutdown, Unavailability } from "../../model/node/maintenance";
import type { MemberStatus } from "../../model/mesh/member";
import type { AdmittedNode, NodeInfo } from "../../model/node/node-info";
import type { OfferWishes } from "../../model/sharing/offer-wishes";
import type { Offer } from "../../model/sharing/offer";
import type { Resources } from "../../model/sharing/resources";
import type { Portion } from "../../model/sharing/portion";
import type { NodeReserved, ReservedStep } from "../../model/sharing/reservations";
import type { RoleTerms } from "../../model/sharing/role";
import type { InverseOffer, SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskReason, TaskSpec, TaskState, TaskStatus } from "../../model/task/task";
import type { WorkerCommand } from "../../ports/master-link";
import type { Instant } from "../../ports/framework";
import { EndedTaskCounts, TaskHistory } from "./task-history";
import type { KernelEffect, Problem } from "./events";
import { KeptKills } from "./kept-kills";
import { OperationOutcomes } from "./operation-outcomes";
import { PoolState } from "./pool/holds";

/**
 * How long a new master waits for agents and frameworks of the previous term to return. As in Mesos
 * (`--agent_reregister_timeout`).
 */
export const returnMs = 600_000;

export interface KernelNode {
  admitted: AdmittedNode;
  /** From the last attach in this term. */
  info: NodeInfo | undefined;
  attached: boolean;
  /** Calendar time of the first attach in this term. */
  attachedAtMs: number | undefined;
  /**
   * When the node counts as lost unless its agent attaches. undefined: the agent is attached, or
   * frameworks already know of the loss.
   */
  lostAtMs: number | undefined;
  /** The agent has announced its restart, and is awaited until then. */
  restartsUntilMs?: number | undefined;
  /**
   * When the remaining tasks are killed. undefined: the node is not draining, or they have been
   * killed.
   */
  drainUntilMs: number | undefined;
  /** The node's stored reservations that operations have made. */
  reserved: NodeReserved;
  /**
   * Pending updates of `reserved`, the oldest first. `storing` is the value that is being written.
   */
  readonly reservationUpdates: ReservationUpdate[];
  storing: NodeReserved | undefined;
  /** As the allocator knows it. */
  unavailability: Unavailability | undefined;
  /** Cached sum of its tasks' resources. Cleared whenever one of the tasks changes. */
  used: Resources | undefined;
  readonly tasks: Set<KernelTask>;
  readonly offers: Map<string, HeldOffer>;
}

/** A change to a node's reservations. It takes effect when it is stored. */
export interface ReservationUpdate extends ReservedStep {
  /** Resources set aside until then. */
  readonly held: readonly Portion[];
  /** Called after the allocator knows the new reservations, or with the problem. */
  settle(problem: Problem | undefined): void;
}

interface WantedKill {
  readonly reason: string;
  /** undefined: the task's own grace period. */
  readonly graceMs?: number | undefined;
}

/** Changed in place: there may be a million tasks, and each reports several times. */
export interface KernelTask {
  /** As first reported, with the terms that were amended since. */
  spec: TaskSpec;
  readonly node: string;
  /** The role that its resources count for. */
  readonly role: string;
  /** The agent's last status, or TASK_STAGING. Set only by `changeStatus`. */
  status: TaskStatus;
  /** The node is lost, so `status` may be outdated. */
  unreachable: boolean;
  /** A requested kill. Sent again when the agent returns. */
  kill: WantedKill | undefined;
}

export interface KernelFramework {
  readonly id: string;
  /** undefined: the framework is known only from tasks that an agent reported. */
  info: FrameworkInfo | undefined;
  readonly builtIn: boolean;
  /** The framework's roles. Without `info`: the roles of its tasks. */
  roles: readonly string[];
  connected: boolean;
  /** As last stated by its connected scheduler. */
  wishes: OfferWishes | undefined;
  /** When the framework is removed unless a scheduler returns. undefined: it stays. */
  removeAtMs: number | undefined;
  /**
   * Ids of its known tasks; see `tasksOf`. Empty for a built-in framework, which owns nearly all
   * tasks and is never removed.
   */
  readonly tasks: Set<string>;
  readonly offers: Set<string>;
  readonly endings: EndedTaskCounts;
  /** Its last tasks with TASK_ERROR, newest first, and how many were met since a calendar time. */
  readonly errors: { readonly latest: TaskErrorView[]; logged: number; loggedSinceMs: number };
}

export interface HeldOffer {
  readonly offer: Offer;
  readonly untilMs: number;
}

/**
 * The kernel's state during one term, and the effects of the current event. Agents and the mesh
 * rebuild it after a failover. Durable facts (admitted nodes, frameworks, their kills, ...) come
 * from the store.
 */
export class KernelState {
  term = 0;
  at: Instant = { nowMs: 0, wallMs: 0 };
  begunMs = 0;
  /** undefined: recovery is over. */
  recoverUntilMs: number | undefined;
  /**
   * Admitted nodes, reservations and role settings are known, from the store or from the copy on
   * disk. Nothing is offered before. Recovery may end early once this is true.
   */
  desiredKnown = false;
  /**
   * The store itself has been read, not only a copy. Tasks of frameworks that it does not list are
   * orphans.
   */
  storeRead = false;
  readonly nodes = new Map<string, KernelNode>();
  readonly members = new Map<string, MemberStatus>();
  /**
   * Nodes that the mesh sees but that are not attached, and since when. A new master waits for
   * them.
   */
  readonly missing = new Map<string, number>();
  /** When an agent last attached. */
  attachedLastMs = -Infinity;
  /** No node is declared lost before this time. The first real deadline may be later. */
  nextLossMs = Infinity;
  readonly draining = new Set<string>();
  /** Nodes that are gone as soon as they are empty. */
  readonly leaving = new Set<string>();
  /** Nodes that were declared gone, as stored. */
  gone = new Set<string>();
  /** The frameworks that were removed most recently. */
  readonly removed = new Set<string>();
  readonly tasks = new Map<string, KernelTask>();
  /**
   * The last task of each exclusive name that was launched or reported in this term. See
   * exclusive.ts.
   */
  readonly exclusive = new Map<string, string>();
  /** Ended tasks that their framework has not acknowledged, the oldest first. */
  readonly ended = new Set<string>();
  readonly endings = new EndedTaskCounts();
  readonly history = new TaskHistory();
  /** The node of each recently forgotten task, which may still have its log. */
  readonly pastNodes = new Map<string, string>();
  readonly frameworks = new Map<string, KernelFramework>();
  /** Frameworks that expect to hear the next allocation's result even if it is empty. */
  readonly awaitingOffers = new Set<string>();
  /** Frameworks that are removed unless a scheduler returns in time. */
  readonly awaitedFrameworks = new Set<KernelFramework>();
  /** No framework is removed before this time. The first real deadline may be later. */
  nextRemovalMs = Infinity;
  /** In the order in which they time out, because all offers last equally long. */
  readonly offers = new Map<string, HeldOffer>();
  readonly outcomes = new OperationOutcomes();
  readonly kills = new KeptKills();
  readonly pool = new PoolState<KernelTask>();
  readonly inverseOffers = new Map<string, InverseOffer>();
  /** Planned maintenance by node. */
  windows: ReadonlyMap<string, Unavailability> = new Map();
  /** Nodes that an operator has excluded from offers. */
  deactivated: ReadonlySet<string> = new Set();
  shutdowns: readonly NodeShutdown[] = [];
  /** Roles that an operator has configured. */
  roles: ReadonlyMap<string, RoleTerms> = new Map();
  readonly allocator: Allocator;
  offersMade = 0;
  volumesMade = 0;
  private effects: KernelEffect[] = [];

  /** `region`: the master's region, if it has one. */
  constructor(region?: string) {
    this.allocator = new Allocator({ region });
  }

  emit(effect: KernelEffect): void {
    this.effects.push(effect);
  }

  takeEffects(): KernelEffect[] {
    const effects = this.effects;
    this.effects = [];
    return effects;
  }

  /**
   * A message to an agent that is not attached is dropped. The agent is told everything relevant
   * when it returns.
   */
  tellAgent(node: string, message: WorkerCommand): void {
    if (this.nodes.get(node)?.attached) this.emit({ kind: "to-agent", node, message });
  }

  /**
   * An event for a framework that is not connected is dropped. The framework reconciles when it
   * returns.
   */
  tellFramework(framework: string, event: SchedulerEvent): void {
    if (this.frameworks.get(framework)?.connected)
      this.emit({ kind: "to-framework", framework, event });
  }

  tellAllFrameworks(event: SchedulerEvent): void {
    for (const framework of this.frameworks.keys()) this.tellFramework(framework, event);
  }

  /**
   * False if the node left, or if both the mesh and its stream say that it died. One witness is not
   * enough to move tasks: stale rumours of death circulate after a partition, and a stream ends
   * whenever its agent does.
   */
  isReachable(node: string): boolean {
    const status = this.members.get(node);
    const isGone = status === "dead" || status === "left";
    return !isGone || this.nodes.get(node)?.attached === true;
  }

  /** Whether an operator declared the node gone and has not readmitted it. */
  isGone(node: string): boolean {
    return this.gone.has(node) || this.nodes.get(node)?.admitted.gone === "now";
  }

  tasksOn(node: string): KernelTask[] {
    return [...(this.nodes.get(node)?.tasks ?? [])];
  }

  /** All tasks of the framework that are still known. */
  tasksOf({ id, builtIn, tasks }: KernelFramework): KernelTask[] {
    if (builtIn) return [...this.tasks.values()].filter(({ spec }) => spec.framework === id);
    return [...tasks].flatMap((taskId) => this.tasks.get(taskId) ?? []);
  }

  ownStatus(
    task: { readonly id: string; readonly node: string },
    state: TaskState,
    reason: TaskReason | undefined,
    message: string,
  ): TaskStatus {
    return ownStatus(task, this.at.wallMs, { state, reason, message });
  }
}

/** Keeps the most recent `limit` names. */
export function remember(names: Set<string>, name: string, limit = 1000): void {
  names.delete(name);
  names.add(name);
  for (const oldest of names) {
    if (names.size <= limit) return;
    names.delete(oldest);
  }
}

/**
 * Tasks that ended in this term are known already. Their entry is the newer one if an id was
 * reused.
 */
export function rememberEndedTasks(
  state: KernelState,
  { node, tasks }: { readonly node: string; readonly tasks: readonly string[] },
): void {
  for (const id of tasks) if (!state.pastNodes.has(id)) rememberPastNode(state, id, node);
}

/** The number of ended tasks that a thousand nodes keep logs of by default. */
const mostPastPlaces = 50_000;

export function rememberPastNode(state: KernelState, taskId: string, node: string): void {
  state.pastNodes.set(taskId, node);
  const [oldest] = state.pastNodes.keys();
  if (state.pastNodes.size > mostPastPlaces && oldest !== undefined) state.pastNodes.delete(oldest);
}

/** A status made by the master. No agent will resend it, so it needs no acknowledgement. */
export function ownStatus(
  task: { readonly id: string; readonly node: string },
  atMs: number,
  what: {
    readonly state: TaskState;
    readonly reason?: TaskReason | undefined;
    readonly message: string;
  },
): TaskStatus {
  return {
    taskId: task.id,
    state: what.state,
    reason: what.reason,
    message: what.message,
    healthy: undefined,
    node: task.node,
    containerId: undefined,
    exitCode: undefined,
    atMs,
    uuid: "",
  };
}
