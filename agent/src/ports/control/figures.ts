import type { FrameworkView, NodeView } from "../../contract/index";
import type { MemberStatus } from "../../model/mesh/member";
import type { TaskSpec, TaskState, TaskStatus } from "../../model/task/task";
import type { ContainerFault } from "../containers";

export type TaskCounts = Readonly<Partial<Record<TaskState, number>>>;

/** Calls to the container engine that may fail. */
export type ContainerOperation =
  | "list"
  | "look"
  | "image"
  | "artifact"
  | "create"
  | "start"
  | "stop"
  | "remove"
  | "exec"
  | "retire"
  | "stock"
  | "remove-image";

export interface ContainerFailures {
  readonly operation: ContainerOperation;
  readonly fault: ContainerFault;
  /** Since the agent started. */
  readonly count: number;
}

/** An agent's own figures at the time of the call. */
export interface AgentFigures {
  readonly cluster: string;
  readonly node: string;
  readonly version: string;
  readonly members: Readonly<Record<MemberStatus, number>>;
  /** Lifeguard's local health score: 0 is healthy, higher is worse. */
  readonly healthScore: number;
  readonly term: number;
  readonly voter: boolean;
  /** The agent is the master and its lease is valid. */
  readonly acting: boolean;
  readonly masterKnown: boolean;
  /** The number of masters that this agent has followed since it started. */
  readonly mastersFollowed: number;
  readonly attached: boolean;
  readonly consulAnswers: boolean;
  readonly dockerAnswers: boolean;
  /** Tasks that the worker knows, including ended ones without acknowledgement. */
  readonly tasks: TaskCounts;
  readonly containerFailures: readonly ContainerFailures[];
  /** The number of things that housekeeping has removed since the agent started. */
  readonly cleared: { readonly container: number; readonly image: number };
}

/** Each node counts once, in the last of these that applies. */
export type NodeStanding =
  "active" | "unhealthy" | "draining" | "deactivated" | "detached" | "unreachable";

export interface Amounts {
  readonly cpus: number;
  readonly memMiB: number;
  readonly diskMiB: number;
  readonly gpus: number;
}

/** The live tasks of one framework in one role. */
export interface OwnedTasks {
  /** The framework's name, not its id. */
  readonly framework: string;
  readonly role: string;
  readonly states: TaskCounts;
}

/** The master's figures at the time of the call. Counters begin with its term. */
export interface MasterFigures {
  /** How long the master has held its term. */
  readonly uptimeMs: number;
  /** Agents are still returning. Figures that need them are undefined. */
  readonly recovering: boolean;
  /** undefined: the admitted nodes are not known yet, neither from the store nor from a copy. */
  readonly nodes: Readonly<Record<NodeStanding, number>> | undefined;
  /** Resources of attached nodes. */
  readonly total: Amounts | undefined;
  /** The part of `total` that tasks hold. */
  readonly allocated: Amounts | undefined;
  readonly tasks: readonly OwnedTasks[] | undefined;
  readonly ended: TaskCounts;
  /** Open offers. */
  readonly offers: number;
  /** undefined as `nodes` is. */
  readonly frameworks: { readonly connected: number; readonly disconnected: number } | undefined;
  readonly store: StoreFigures;
}

export interface StoreFigures {
  /** Writes that are queued or in progress. */
  readonly waiting: number;
  readonly written: number;
  /**
   * Writes that were refused or unanswered, because the store was unavailable or has another
   * master.
   */
  readonly failed: number;
}

export interface ListedTask {
  readonly spec: TaskSpec;
  readonly status: TaskStatus;
  readonly role: string;
}

/** A task at the time when its state or health changed. */
export interface TaskChange extends ListedTask {
  /** Increases with each change during a term. */
  readonly number: number;
}

/** Everything the master knows, for tools that fetch it whole. */
export interface Inventory {
  /** Calendar time. */
  readonly electedAtMs: number;
  readonly nodes: readonly NodeView[];
  readonly frameworks: readonly (FrameworkView & { readonly ended: TaskCounts })[];
  /** In a stable order: new tasks come last. */
  readonly tasks: readonly ListedTask[];
  /** The most recent tasks that ended and were acknowledged, without environment and command. */
  readonly past: readonly ListedTask[];
  /** The most recent changes of all tasks, including tasks that came and went between two calls. */
  readonly changes: readonly TaskChange[];
}
