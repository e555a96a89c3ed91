import type { Declared } from "../model/access/declared";
import type { OfferWishes } from "../model/sharing/offer-wishes";
import type { RunOutputQuery, Schema, NodeView, RaisedProblem, Supply } from "../contract/index";
import type { DesiredChange, DesiredState } from "../model/desired-state";
import type { PoolMember, RoomWant } from "../model/sharing/room-want";
import type { Refusal, SchedulerCall, SchedulerEvent } from "../model/sharing/scheduler";
import type { TaskSpec } from "../model/task/task";
import type { Steps } from "./slices";
import type { Clock, Timer } from "./clock";
import type { CommandedFramework, ControlError } from "./control";
import type { Deed } from "./control/watch";
import type { Log } from "./log";
import type { MasterAccess } from "./master-access";
import type { MetricDefinition, Sample } from "./metrics";
import type { Random } from "./random";

/** One moment on both clocks: machines decide by `nowMs`, and `wallMs` is for people to read. */
export interface Instant {
  /** Monotonic. */
  readonly nowMs: number;
  /** Calendar time. */
  readonly wallMs: number;
}

/**
 * Describes a built-in framework to the API, the console and the metrics.
 * `frameworks/built-in.ts` lists them.
 */
export interface BuiltInFramework<
  Commands extends object = object,
> extends CommandedFramework<Commands> {
  readonly routes: readonly FrameworkRoute<Commands>[];
  /** Absent: the master's own metrics say enough. */
  readonly metrics?: FrameworkMetrics<Commands>;
  readonly outputs?: readonly OutputRoute<Commands>[];
  /** As `Framework.readAhead`, for a voter that is not the master. The process keeps the results. */
  readonly readAhead?: ReadAhead;
  /** Its part of the cluster's standing problems. Throws ControlError. */
  problems?(commands: Commands, nodes: readonly NodeView[]): Iterable<RaisedProblem>;
}

/**
 * Makes the built-in frameworks for one term of the master, by name. The master knows none of
 * them: this function gives each its adapters, and the other frameworks that it calls.
 */
export type BeginFrameworks = (
  hostOf: (name: string) => FrameworkHost,
) => ReadonlyMap<string, Framework>;

/** Parses what a master would need of the state. */
export type ReadAhead = (state: DesiredState) => Steps<unknown>;

/** Metrics of the framework, which only the master reports. */
export interface FrameworkMetrics<Commands> {
  readonly definitions: readonly MetricDefinition[];
  /** Called for every scrape. One after the other, because there may be very many. */
  samples(commands: Commands): Iterable<Sample>;
}

/**
 * A route of the API that the framework answers. Only the master answers it; other agents redirect.
 */
export interface FrameworkRoute<Commands> {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  /** `/v1/services/:name` */
  readonly url: string;
  /** `commands` are those of the caller: each checks its rights. undefined is answered by 204. */
  answer(commands: Commands, request: FrameworkRequest): unknown;
}

/** `GET url` answers with the output of a task, as `GET /v1/tasks/ID/logs` does. */
export interface OutputRoute<Commands> {
  readonly url: string;
  /** Returns the task's id. Throws ControlError. */
  taskOf(
    commands: Commands,
    request: FrameworkRequest,
    which: Pick<RunOutputQuery, "attempt" | "part">,
  ): Promise<string>;
}

/**
 * A request that the API has authenticated. Its methods throw errors that the API turns into
 * answers.
 */
export interface FrameworkRequest {
  /** The `:name` of the path, which must be a DNS label. */
  name(): string;
  /** The body, whose `name` must be the one in the path. `kind` names it in errors: `service`. */
  named<T extends { readonly name: string }>(schema: Schema<T>, kind: string): T;
  /** Another part of the path, without checks: `:run`. */
  part(name: string): string;
  /** The body; a missing one counts as `{}`. `what` names it in errors: `the range`. */
  body<T>(schema: Schema<T>, what: string): T;
  query<T>(schema: Schema<T>): T;
  /** The body of a route that takes bytes. */
  bytes(): Uint8Array;
  /** The caller's principal. undefined: it used the cluster's own token. */
  readonly caller: string | undefined;
  /**
   * HMAC-SHA-256 of the text with the caller's token as key, in hex. Callers with a certificate
   * have none.
   */
  digest(text: string): string;
}

/**
 * A built-in framework during one term. It sees the cluster through the scheduler interface, and
 * answers each input with calls. One thread calls it, never while it is inside another call.
 */
export interface Framework<Commands extends object = object> {
  /** The commands for users. */
  readonly commands: Commands;
  /**
   * Called with the desired state whenever that has changed. `authoritative` false: it is a copy
   * from disk that may be old, because the store has not answered since the term began. Nothing
   * may be killed because of it.
   */
  desired(state: DesiredState, authoritative: boolean, at: Instant): SchedulerCall[];
  /** Precedes `desired` for a whole new state, and does the part of its work that grows with the state. */
  readAhead?(state: DesiredState): Steps<unknown>;
  /**
   * Absent: it is no scheduler. Then it has no role, no list of frameworks shows it, and an external
   * framework may have its name as id.
   */
  event?(event: SchedulerEvent, at: Instant): SchedulerCall[];
  /**
   * Called when a node begins to take new tasks, with its attributes, and with undefined when it
   * takes none until further notice. Absent: offers tell the framework enough.
   */
  node?(
    name: string,
    attributes: Readonly<Record<string, string>> | undefined,
    at: Instant,
  ): SchedulerCall[];
  /** The definitions that users have stored. Absent: it has none with a scope. */
  declared?(): readonly Declared[];
  /** As `OfferWishes.minimum`. */
  readonly minimum?: OfferWishes["minimum"];
  /** Absent: its tasks neither yield nor take room from those that do. */
  readonly pool?: PoolMember;
  /** Called when a task of any framework is launched or has a new status. */
  task?(task: TaskSpec): void;
  /** Called at `deadlineMs` or later. */
  tick?(at: Instant): SchedulerCall[];
  /** When it wants its next tick, monotonic; undefined: not before something happens. */
  deadlineMs?(): number | undefined;
}

/**
 * The durable records of one built-in framework, beside the desired state: too many, and too often
 * changed, for a copy on each voter's disk. Each is a text under a name such as `state/nightly`.
 */
export interface Records {
  /**
   * Only `frameworks/kit/record-reader.ts` calls this.
   * The records whose names begin so, as `runs/nightly/`. Waits for the store like `settled`. Throws
   * ControlError `store-unavailable`.
   */
  read(folder: string): Promise<ReadonlyMap<string, string>>;
  /**
   * Writes all changes or none, in the transaction that checks the master's term; undefined deletes
   * a record. Takes at most `recordLimits`. Throws ControlError `store-unavailable`, after which it
   * is not known whether the records were written; the same changes may be written again. Writes
   * under way at the same time may end in any order.
   */
  write(changes: ReadonlyMap<string, string | undefined>): Promise<void>;
}

/** The most that one write takes. */
export const recordLimits = { changes: 60, bytes: 300_000 } as const;

/**
 * The master's services for a framework. They throw ControlError `deposed` once the term is over.
 */
export interface FrameworkHost {
  readonly clock: Clock;
  readonly random: Random;
  /** It drops repeated errors, so a loop may write one in each round. */
  readonly log: Log;
  /** Absent: the framework runs outside the master. */
  readonly master?: MasterAccess;
  /** Why nodes are not offered to the framework, as in `GET /v1/frameworks/ID/why`. */
  refusals(): readonly Refusal[];
  /** The resources that the framework could have, as in `GET /v1/frameworks/ID/supply`. */
  supply(): Supply;
  /** Absent: the framework runs outside the master. */
  readonly pool?: {
    /** Whether room is held for the want, or could be made. */
    isRoomComing(want: RoomWant): boolean;
    /** As `supply`, with the resources of all tasks that would give way to the workload. */
    declaredSupply(workload: string): Supply;
  };
  /** The version of each agent, by node; absent: it cannot be known here. */
  agents?(): ReadonlyMap<string, string>;
  /**
   * Whether agents are still returning after a change of master, so that not all tasks are known.
   */
  recovering(): boolean;
  desired(): DesiredState;
  readonly records: Records;
  /**
   * Lets the framework act when something of its own has happened, such as the end of a write. The
   * work runs as an event does, soon, and not at all once the term is over.
   */
  run(work: (at: Instant) => SchedulerCall[]): void;
  /** As `run`, after the delay. Unlike a timer of `clock`, it is cancelled when the term ends. */
  after(delayMs: number, work: () => void): Timer;
  /** Tells the activity log what the framework did by itself. Absent: there is no log. */
  note?(deed: Deed): void;
  /** Adds a source of standing problems about stored values. Absent: there is no list of problems. */
  report?(problems: () => readonly RaisedProblem[]): void;
  /** As `Notifier.post`. */
  notify(url: string, body: unknown): Promise<void>;
  /** As `Notifier.read`. */
  readUrl(url: string, headers?: Readonly<Record<string, string>>): Promise<string>;
  /** The node's IP address. undefined: the mesh does not know it. */
  addressOf(node: string): string | undefined;
  /** Why `desired` may be old; undefined: it has been read from the store. */
  unread(): ControlError | undefined;
  /**
   * Resolves when the store can be written and `desired` is what it holds. Throws ControlError
   * `store-unavailable`.
   */
  settled(): Promise<void>;
  /**
   * Stores all changes or none. They are durable when it resolves, and `Framework.desired` has been
   * called. Throws ControlError.
   */
  commit(changes: readonly DesiredChange[]): Promise<void>;
}
