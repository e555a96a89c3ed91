import type {
  AgentView,
  KeysView,
  MasterView,
  MasterTerm,
  MemberView,
  NodeView,
  RecoveryView,
  StatusView,
  TaskView,
  VotersView,
} from "../contract/index";
import type { Declared, Naming } from "../model/access/declared";
import type { Right } from "../model/principal";
import type { TaskSpec } from "../model/task/task";
import type { AgentFigures, Inventory, MasterFigures } from "./control/figures";
import type { FrameworksControl } from "./control/frameworks";
import type {
  MaintenanceControl,
  PrincipalsControl,
  ReservationsControl,
} from "./control/operators";
import type { Deed, WatchControl } from "./control/watch";

/** An expected refusal of an operation, for the API to turn into a problem. */
export type ControlFault =
  | "not-found"
  | "conflict"
  | "store-unavailable"
  | "deposed"
  | "recovering"
  /** The object existed and will not return. */
  | "gone"
  | "invalid"
  /** The caller lacks the right. */
  | "forbidden";

export class ControlError extends Error {
  constructor(
    readonly fault: ControlFault,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = "ControlError";
  }
}

/** Consul's policy, made for version 0.1.0, allows the desired state but no records. */
export class RecordsForbidden extends ControlError {
  constructor(reason: string) {
    super("store-unavailable", reason);
  }
}

/** The master has just changed. */
export function stillRecovering(): ControlError {
  return new ControlError(
    "recovering",
    "the master has just changed and agents are still reporting their tasks: ask again in a few seconds",
  );
}

export interface RecoveryOrder {
  readonly voters: readonly string[];
  readonly lost: readonly string[];
}

/** The part of the API that every agent answers from its own knowledge. */
export interface AgentControl {
  status(): StatusView;
  agent(): AgentView;
  members(): readonly MemberView[];
  figures(): AgentFigures;
  /** undefined: no master is known. `self`: this agent is the master. */
  master(): { readonly self: boolean; readonly view: MasterView } | undefined;
  /** Base URL of a node's API; undefined: the mesh does not know it. */
  apiOf(node: string): string | undefined;
  /** The role whose share a task of this node counts for. undefined: the node has no such task. */
  roleOf(task: string): string | undefined;
  /** undefined: the node has no such task. */
  specOf(
    task: string,
  ): (Pick<TaskSpec, "network" | "container"> & Partial<Pick<TaskSpec, "labels">>) | undefined;
  /**
   * Replaces the voters when most of them are `lost` for good. Throws ControlError `conflict` if
   * they are not, or if this agent cannot do it.
   */
  recover(order: RecoveryOrder): Promise<RecoveryView>;
  /**
   * Makes this node's Consul server continue alone when most servers are lost or damaged. Returns
   * one sentence: what was done, or why nothing was.
   */
  recoverConsul(): Promise<string>;
  /** Leaves the mesh and ends the process. `stopTasks` also ends the node's containers. */
  leave(options: { readonly stopTasks: boolean }): Promise<void>;
}

/**
 * The events that end a drain besides `undrain`. `gone`: the node is gone once it is empty, until `undrain`.
 * `restart`: the drain ends when the node's agent restarts, unless an operator has drained the
 * node.
 */
export type DrainEnd = "gone" | "restart";

/** The master's methods for nodes and their tasks. They throw ControlError. */
interface NodesControl {
  nodes(): NodeView[];
  /** Tasks that have not moved after `deadlineMs` are killed. Resolves to false if it was draining. */
  drain(node: string, deadlineMs: number, end?: DrainEnd): Promise<boolean>;
  undrain(node: string): Promise<void>;
  /** Refuses agents of this name whose certificates begin before that time. */
  revoke(node: string, beforeMs: number): Promise<void>;
  /**
   * Transfers leadership to the named voter, or to any fit one. Resolves when that voter is master.
   * Throws `conflict` if no voter is fit, or the chosen one does not become master in time.
   */
  transfer(to: string | undefined): Promise<MasterTerm>;
  voters(): VotersView;
  /**
   * Sets the wanted voters: 1, 3, 5 or 7 names. Resolves when they are stored; the voters change
   * afterwards. Throws `not-found` for an unknown node unless `awaitUnknown`.
   */
  setVoters(names: readonly string[], awaitUnknown?: boolean): Promise<VotersView>;
  keys(): KeysView;
  /**
   * Gives the mesh a new key and drops the old ones. Resolves when the new key is stored; the nodes
   * follow. Throws `conflict` during another rotation.
   */
  rotateKeys(): Promise<KeysView>;
  /** Declares the node gone for good: its tasks are lost and its catalog entries are removed. */
  forget(node: string): Promise<void>;
  /** Throws `recovering` while agents are returning, because the list would be incomplete. */
  tasks(): TaskView[];
  /**
   * The node on which a task runs or ran, as far as this master knows. Throws `recovering` like
   * `tasks`.
   */
  placeOf(taskId: string): string | undefined;
  masterFigures(): MasterFigures;
  /** Throws `recovering` like `tasks`. */
  inventory(): Inventory;
}

/** Judges what a caller sends. Its methods throw ControlError. */
export interface Admission {
  /** `more`: what the request names beside the stored definition. */
  definition(declared: Declared, more?: Naming): undefined;
  /** The caller chooses what runs in a container of this job or service. */
  commandIn(
    of: { readonly kind: "job" | "service"; readonly name: string },
    env: Readonly<Record<string, string>>,
  ): undefined;
  /** The caller's Dockerfile runs on a node's own network. */
  buildOnNode(image: string, recipe: Recipe): undefined;
}

export type Recipe = Readonly<Record<"files" | "args", Readonly<Record<string, string>>>>;

/** Whether the caller has the command's right for the thing with this name. Default role: the rule's. */
export type Sees = (name: string | undefined, role?: string) => boolean;

/**
 * The right that a command needs in the framework's role. A principal with scopes can use only the
 * commands that have `about` or `only`.
 */
export interface CommandRule<Arguments extends unknown[], Answer> {
  readonly right: Right;
  /** The role in which the right is needed. Default: the framework's. */
  readonly role?: string;
  /** Completes the refusal "may not ...". */
  doing(...given: Arguments): string;
  /** The name of the one thing that the command reads or changes. */
  about?(...given: Arguments): string;
  /** The command concerns all things, and this leaves the others' out of its answer. */
  only?(answer: Awaited<Answer>, sees: Sees): Awaited<Answer>;
  /** The answer has things of other roles too, so `only` also applies to callers without scopes. */
  readonly spansRoles?: true;
  /** Lets the admission judge the arguments. It returns other arguments if those must be judged later. */
  admitted?(admission: Admission, ...given: Arguments): Arguments | undefined;
  /** The answer for callers without the right, instead of a refusal. */
  unseen?(): Answer;
  /** Its entry in the audit log, for which callers must await it. Absent: it changes nothing. */
  readonly done?: (...given: Arguments) => Deed;
}

/** For `about`: the command's first argument is the name. */
export const byName = (name: string): string => name;

/** For `only`: the answer tells nothing of any thing. */
export const unfiltered = <Answer>(answer: Answer): Answer => answer;

/** For `only`: the answer is a list of things. */
export function seenBy<Item>(nameOf: (item: Item) => string) {
  return <One extends Item>(items: Iterable<One>, sees: Sees): One[] =>
    [...items].filter((item) => sees(nameOf(item)));
}

/** Every command needs a rule. Without one, only callers who may do everything could use it. */
type CommandRules<Commands> = {
  readonly [Name in keyof Commands]: Commands[Name] extends (
    ...given: infer Arguments extends unknown[]
  ) => infer Answer
    ? CommandRule<Arguments, Answer>
    : never;
};

/** A framework with commands for users. */
export interface CommandedFramework<Commands extends object> {
  readonly name: string;
  readonly rules: CommandRules<Commands>;
}

/** undefined: the framework has no such command. */
export function ruleOf(
  { rules }: CommandedFramework<object>,
  command: string,
): CommandRule<never[], unknown> | undefined {
  return (rules as Readonly<Record<string, CommandRule<never[], unknown>>>)[command];
}

interface BuiltInFrameworksControl {
  /** Throws ControlError `not-found` if the master does not run this framework. */
  commandsOf<Commands extends object>(framework: CommandedFramework<Commands>): Commands;
}

/** The methods that only the master has. They throw ControlError. */
export interface MasterControl
  extends
    NodesControl,
    BuiltInFrameworksControl,
    FrameworksControl,
    ReservationsControl,
    MaintenanceControl,
    PrincipalsControl,
    WatchControl {}

/**
 * The HTTP API's access to the agent. `master` is undefined unless this agent is the acting master.
 */
export interface Control {
  readonly agent: AgentControl;
  readonly master: MasterControl | undefined;
}
