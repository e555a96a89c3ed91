/**
 * What the web console and an agent tell each other. The page imports this file, so it must stay
 * free of schemas and of Node.js.
 */
import { mayIn, type Principal } from "../model/principal";
import { problemKey, type StandingProblem } from "./standing-problem";
import type { TaskPort, TaskState } from "../model/task/task";
import type { DomainView } from "./domain";
import type { RoleView } from "./frameworks";
import type { JobView, RunView } from "./job";
import type { ServiceView } from "./service";
import type { NodeView, StatusView } from "./views";
import type { VolumeView } from "./volume";

export const consolePaths = {
  page: "/console",
  /** Files whose names hold a digest of their content. */
  assets: "/console/assets",
  /** `POST` signs in, `GET` tells who is signed in, and `DELETE` signs out. */
  session: "/console/api/session",
  /** Followed by a path of the API: `/console/api/v1/services`. */
  api: "/console/api",
} as const;

/** One file of the built page. */
export interface ConsoleFile {
  /** `text/javascript; charset=utf-8` */
  readonly type: string;
  /** The content, compressed with Brotli. */
  readonly brotli: Uint8Array;
}

/** By path below `/console/`: `index.html`, `assets/main-5FE2A0.js`. */
export type ConsoleFiles = ReadonlyMap<string, ConsoleFile>;

/** `POST /v1/console/tickets` */
export interface TicketView {
  /** Signs in once, at the agent that made it. */
  readonly ticket: string;
  readonly validForMs: number;
}

/** The body of `POST /console/api/session`. */
export type SignIn = { readonly ticket: string } | { readonly token: string };

/** The actions that the console offers. All but `drain` are commands of a framework. */
export const consoleActions = {
  services: ["services", "restartService", "promoteService", "rollbackService"],
  jobs: ["jobs", "startRun", "stopRun", "retryRun", "pauseJob", "resumeJob", "backfill"],
  volumes: ["volumes", "actOnVolume"],
} as const;

/** `services`, `jobs` and `volumes`: seeing them. `drain`: beginning and ending a drain. */
export type ConsoleAction = (typeof consoleActions)[keyof typeof consoleActions][number] | "drain";

/** `GET /v1/identity`: the caller, and what the routes will let it do. */
export interface IdentityView {
  /** undefined: the cluster's own token. */
  readonly principal: string | undefined;
  readonly rights: Principal["rights"];
  readonly limits?: Principal["limits"];
  readonly may: Readonly<Record<ConsoleAction, boolean>>;
}

/** The right in a task's role that running a command in it needs. */
export const execRight = "launch";

/** Whether the caller may open a terminal in a task of this role. */
export function mayExec(identity: IdentityView, role: string): boolean {
  return mayIn(identity, execRight, role);
}

/** The answer of `POST` and `GET /console/api/session`. */
export interface SessionView extends IdentityView {
  readonly cluster: string;
  /** The agent that serves the page. */
  readonly node: string;
  /** Calendar time. */
  readonly expiresMs: number;
}

/** A task as the stream of events shows it. */
export interface LiveTask {
  readonly id: string;
  readonly framework: string;
  readonly role: string;
  readonly node: string;
  readonly service?: string | undefined;
  readonly version?: string | undefined;
  readonly job?: string | undefined;
  readonly run?: string | undefined;
  readonly state: TaskState;
  readonly healthy?: boolean | undefined;
  readonly exitCode?: number | undefined;
  readonly message: string;
  readonly cpus: number;
  readonly memMiB: number;
  readonly ports: readonly TaskPort[];
  /** Calendar time of its last status. */
  readonly atMs: number;
}

export type RunResult = Pick<
  RunView,
  "id" | "cause" | "state" | "nominalMs" | "round" | "startedMs" | "endedMs"
> & {
  /** For how long its containers ran, without the waits between attempts. */
  readonly ranMs?: number | undefined;
};

export interface LiveJob extends JobView {
  /** The last 20 runs that ended, newest first. Older ones may arrive a moment after the job. */
  readonly results: readonly RunResult[];
}

/** The resources that one node has reserved for one role. */
export interface ReservationView {
  readonly node: string;
  readonly role: string;
  readonly cpus: number;
  readonly memMiB: number;
  readonly diskMiB: number;
}

export type ActivityKind =
  | "service"
  | "job"
  | "volume"
  | "image"
  | "task"
  | "node"
  | "role"
  | "principal"
  | "framework"
  | "cluster";

/** `GET /v1/activity`, newest first. */
export interface ActivityView {
  /** Ids sort as texts in the order in which things happened. */
  readonly id: string;
  /** Calendar time. */
  readonly atMs: number;
  /** `token`: somebody with the cluster's token. `cluster`: nobody asked for it. */
  readonly cause: "principal" | "token" | "cluster";
  /** The principal, if that is the cause. */
  readonly by?: string | undefined;
  /** The kind of its subject. The name of a `cluster` is that of its master, or empty. */
  readonly kind: ActivityKind;
  readonly name: string;
  /**
   * Follows the name of whoever asked: `restarted service 'web'`. If the cluster is the cause, a
   * whole sentence: `node 'n2' is lost`.
   */
  readonly text: string;
  /** Reading the entry needs `read` in this role. undefined: everybody may read it. */
  readonly role?: string | undefined;
}

/** The collections that `GET /v1/events` keeps current, with the type of their items. */
export interface LiveItems {
  readonly nodes: NodeView;
  readonly reservations: ReservationView;
  /** Tasks that have not ended. */
  readonly tasks: LiveTask;
  /** The last 100 tasks that ended under this master. */
  readonly ended: LiveTask;
  readonly services: ServiceView;
  readonly domains: DomainView;
  readonly jobs: LiveJob;
  readonly volumes: VolumeView;
  readonly roles: RoleView;
  readonly activity: ActivityView;
  readonly problems: StandingProblem;
}

export type Collection = keyof LiveItems;

/** The key of an item in its collection. */
export const keyOf: { readonly [Name in Collection]: (item: LiveItems[Name]) => string } = {
  nodes: ({ name }) => name,
  reservations: ({ node, role }) => `${node} ${role}`,
  tasks: ({ id }) => id,
  ended: ({ id }) => id,
  services: ({ spec }) => spec.name,
  domains: ({ domain, path = "", service }) => `${domain}${path} ${service}`,
  jobs: ({ spec }) => spec.name,
  volumes: ({ spec }) => spec.name,
  roles: ({ name }) => name,
  activity: ({ id }) => id,
  problems: problemKey,
};

export interface CollectionChange<Item> {
  /** true: `put` is the whole collection, and replaces what the reader had. */
  readonly whole: boolean;
  /** New and changed items, in no order. */
  readonly put: readonly Item[];
  /** Keys. */
  readonly removed: readonly string[];
}

/**
 * Names only the collections that have changed. Each comes whole first, and again after a change of
 * master or of the reader's rights.
 */
export type Changes = { readonly [Name in Collection]?: CollectionChange<LiveItems[Name]> } & {
  /** Why some collections are missing or old, until the next `changes`. */
  readonly problem?: string | undefined;
};

/** The cluster as the asked agent sees it. */
export interface ClusterEvent extends StatusView {
  /** Why no changes arrive, for example that there is no master. undefined: they do. */
  readonly problem: string | undefined;
}

/** Sent every 10 s, so that a reader can tell a quiet stream from a dead one. */
interface Beat {
  /** The agent's calendar time. */
  readonly atMs: number;
}

/** The server-sent events of `GET /v1/events`, by name. Their data is JSON. */
export interface ClusterEvents {
  /** First, and whenever it changes. */
  readonly cluster: ClusterEvent;
  /** First, and whenever the reader's rights change. */
  readonly identity: IdentityView;
  readonly changes: Changes;
  readonly beat: Beat;
}

export interface LogLine {
  readonly task: string;
  readonly node: string;
  readonly stream: "stdout" | "stderr";
  /** Calendar time on its node. */
  readonly atMs: number;
  /** Without the line break. */
  readonly text: string;
}

/** The instances whose logs a stream carries. */
export interface LogSources {
  readonly tasks: readonly {
    readonly task: string;
    readonly node: string;
    /** Why its log cannot be read at the moment. */
    readonly problem?: string | undefined;
  }[];
  /** Running instances beyond the limit, whose lines are missing. */
  readonly leftOut: number;
}

/**
 * The server-sent events of `GET /v1/services/NAME/lines?tail=N` and `GET /v1/tasks/ID/lines`.
 * Every connection begins with the last `tail` lines of each task.
 */
export interface LogEvents {
  /** In order for each task. Readers sort those of several tasks by `atMs`. */
  readonly lines: readonly LogLine[];
  /** Only for a service: first, and whenever it changes. */
  readonly sources: LogSources;
  /** Only for a task: its log is complete, and the stream ends. */
  readonly end: Record<string, never>;
  readonly beat: Beat;
}

export { backOffMs } from "../model/back-off";
export { serviceBehind } from "../model/leads-to";
export { memoryLimitOf } from "../model/task/usual-limits";
