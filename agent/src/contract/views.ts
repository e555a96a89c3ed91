import type { ScaleView } from "./scale";
import type { MemberStatus } from "../model/mesh/member";
import type { NetworkView } from "../model/node/cluster-network";
import type { EncryptionView } from "../model/node/encryption";
import type { RefusedLink } from "../model/node/refused-link";
import type { CheckResult } from "../model/node/self-test";
import type { Resources } from "../model/sharing/resources";
import type { Refusal } from "../model/sharing/scheduler";
import type { TaskPort, TaskReason, TaskState } from "../model/task/task";

export interface MasterView {
  readonly name: string;
  readonly address: string;
  readonly api: string;
}

/** `POST /v1/master/transfer`: the new master. */
export interface MasterTerm {
  readonly name: string;
  readonly term: number;
}

/**
 * Version of an electorate: the term of the master that proposed it (0 for the declared one), and
 * its number in that term.
 */
interface ElectorateVersion {
  readonly term: number;
  readonly version: number;
}

/** `GET /v1/voters`, `PUT /v1/voters` (master). */
export interface VotersView {
  readonly electorate: ElectorateVersion;
  /** Names of the future voters. */
  readonly wanted: readonly string[];
  /** The change in progress, or what it waits for; undefined: none. */
  readonly doing: string | undefined;
  readonly voters: readonly VoterView[];
}

/** A present or future voter. */
export interface VoterView {
  readonly name: string;
  readonly state: "voter" | "joining" | "leaving";
  readonly master: boolean;
  /** Why the node cannot become a voter, or master, now; undefined: it can. */
  readonly unfit: string | undefined;
  /** For a joining voter: how long it has been suitable without a break. */
  readonly fitForMs: number | undefined;
  /**
   * The electorate that the voter has on disk, according to its last answer to this master;
   * undefined: it has not answered.
   */
  readonly acknowledged: ElectorateVersion | undefined;
}

/** `POST /v1/agent/recover`: the voters from this agent's point of view. */
export interface RecoveryView {
  readonly voters: readonly string[];
  /** Former voters, lost or not. */
  readonly removed: readonly string[];
  /** One sentence: what was done with Consul, or has to be done. */
  readonly consul: string;
}

/** `POST /v1/agent/recover-consul`. */
export type ConsulRecoveryView = Pick<RecoveryView, "consul">;

/**
 * `GET /v1/keys`, `POST /v1/keys/rotate` (master): the state of the mesh's keys, which are never
 * shown.
 */
export interface KeysView {
  /** Version of the key ring that all nodes should have; 0: the configuration's. */
  readonly version: number;
  /**
   * The last change of the ring, while not all nodes have it or more changes follow: a key was
   * `added`, the mesh `switched` to it, the old one was `dropped`.
   */
  readonly step: "added" | "switched" | "dropped" | undefined;
  /** The condition that the rotation waits for. undefined: none. */
  readonly doing: string | undefined;
  readonly nodes: readonly {
    readonly name: string;
    /** Why the node cannot get a key ring now; undefined: it can. */
    readonly away: string | undefined;
    /** The version that the node last reported to this master; undefined: it has got none. */
    readonly version: number | undefined;
  }[];
}

/** `GET /v1/status`: every agent answers from its own knowledge. */
export interface StatusView {
  readonly cluster: string;
  readonly datacenter: string;
  readonly node: string;
  readonly version: string;
  readonly term: number;
  readonly master: MasterView | undefined;
  readonly voters: readonly {
    readonly name: string;
    readonly status: MemberStatus | "unknown";
  }[];
  readonly members: Readonly<Record<MemberStatus, number>>;
  /** undefined: Consul answers and has a leader; otherwise the reason. */
  readonly consul: string | undefined;
  /** undefined: Docker answers; otherwise the reason. */
  readonly docker: string | undefined;
  /** undefined: the asked node has no encryption. */
  readonly encryption?: EncryptionView | undefined;
  /** undefined: the asked node has no cluster network. */
  readonly network?: NetworkView | undefined;
}

/** `GET /v1/agent`: this agent itself; never redirected. */
export interface AgentView {
  readonly node: string;
  readonly version: string;
  readonly pid: number;
  /** The agent has found other members of the mesh, or there are none to find. */
  readonly joined: boolean;
  /** The agent is attached to the master. */
  readonly attached: boolean;
  readonly unhealthy: string | undefined;
  readonly tasks: number;
  /** Digest of the configuration file, which shows whether the file has changed since. */
  readonly configHash: string;
  /** The version of the managed Consul. undefined: it is external or has not started, or the agent is too old to say. */
  readonly consulVersion?: string | undefined;
  /** The calendar time on the node. undefined: the agent is too old to say. */
  readonly wallMs?: number | undefined;
}

/** `GET /v1/members`: this agent's view of the mesh. */
export interface MemberView {
  readonly name: string;
  readonly address: string;
  readonly status: MemberStatus;
  /** The URL of its API. undefined: the asked agent is too old to say. */
  readonly api?: string | undefined;
  readonly incarnation: number;
  readonly voter: boolean;
  /**
   * The direction in which UDP is blocked between the asked agent and this member, while TCP works;
   * undefined: UDP works.
   */
  readonly udpBlocked?: "to" | "from";
}

/** `GET /v1/nodes`, `GET /v1/nodes/NAME` (master). */
export interface NodeView {
  readonly name: string;
  readonly address: string;
  readonly voter: boolean;
  readonly master: boolean;
  readonly status: MemberStatus | "unknown";
  readonly attached: boolean;
  /** Present if the master has stopped waiting for the node's agent to attach. */
  readonly overdue?: true;
  readonly draining: boolean;
  /** Present if the drain ends when the node's agent restarts. */
  readonly untilRestart?: true;
  /**
   * An operator has deactivated the node: it gets no new tasks, and the present ones keep running.
   */
  readonly deactivated: boolean;
  /** An operator has declared the node gone, and it has not been admitted again. */
  readonly gone: boolean;
  readonly unhealthy: string | undefined;
  /** The use of the fuller one of the agent's and Docker's disks. undefined: it is below 90 %. */
  readonly fullDiskPercent?: number | undefined;
  /** The tasks with the most files of their own on a nearly full disk, in words. */
  readonly largestContainers?: string | undefined;
  /** The checks of its self-test that fail. undefined: none does. */
  readonly failedChecks?: readonly CheckResult[] | undefined;
  /** The ports at which its links were lately refused. undefined: none. */
  readonly refusedLinks?: readonly RefusedLink[] | undefined;
  /**
   * These five are undefined until the node's agent has attached to this master, because only the
   * agent knows them.
   */
  readonly attributes?: Readonly<Record<string, string>> | undefined;
  readonly platform?: string | undefined;
  readonly total?: Resources | undefined;
  readonly used?: Resources | undefined;
  readonly tasks?: number | undefined;
  /** Where visitors reach it. undefined: its agent has not attached, or knows no such address. */
  readonly publicAddresses?: readonly string[] | undefined;
  /** Days until the node's certificate ends, by the master's clock. undefined: its agent has not said. */
  readonly certificateDaysLeft?: number | undefined;
  /** The same for the authority that signed it. */
  readonly authorityDaysLeft?: number | undefined;
}

/** `GET /v1/tasks` (master). */
export interface TaskView {
  readonly id: string;
  readonly framework: string;
  /** The role whose share the task counts against. */
  readonly role: string;
  readonly service: string | undefined;
  readonly version: string | undefined;
  readonly node: string;
  readonly address: string;
  /** The task's own address on the cluster network. `address` is its node's. */
  readonly networkAddress?: string | undefined;
  readonly state: TaskState;
  readonly healthy: boolean | undefined;
  readonly message: string;
  readonly containerId: string | undefined;
  readonly ports: readonly TaskPort[];
  readonly atMs: number;
}

/**
 * `POST /v1/services/NAME/dry-run` (master): where the instances would run in the cluster's present
 * state.
 */
export interface DryRunView {
  readonly service: string;
  readonly wanted: number;
  /** How many of the instances would have a place, including running ones that need no change. */
  readonly placed: number;
  /** Number of instances by node. */
  readonly nodes: Readonly<Record<string, number>>;
  /** One sentence: all instances have a place, or why not and the way out. */
  readonly summary: string;
  /**
   * Why each node accepts no more; empty if all instances have a place, or a quota prevents it.
   */
  readonly refusals: readonly Refusal[];
}

/** `GET /v1/services/NAME/why` (master). */
export interface WhyView {
  readonly service: string;
  readonly wanted: number;
  readonly healthy: number;
  /** One sentence: why not all instances run, or that they do. */
  readonly summary: string;
  /** undefined: the service has a fixed number of instances. */
  readonly scale?: ScaleView | undefined;
  /** Why each node refused the last instance that found no place; empty if all have one. */
  readonly refusals: readonly Refusal[];
  /** Recently ended instances, newest first, at most ten. */
  readonly failures: readonly {
    readonly taskId: string;
    readonly node: string;
    /** Why it ended, for programs. */
    readonly reason?: TaskReason | undefined;
    readonly message: string;
    readonly atMs: number;
  }[];
}
