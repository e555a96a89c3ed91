import type { ConsulSupply, Machines, Runtimes } from "../connection";
import type { Contacts } from "./contacts";
import type { VoterTurns } from "./node/install/voter-turns";
import type { PlanRecord } from "./plan/record";
import type { RecoveryFiles } from "./recovery/recovery-files";
import type { JobWaits } from "./service/job-waits";

/** The agent's program, which is copied to every machine. */
export interface AgentBundle {
  /** On the machine the provider runs on. */
  readonly path: string;
  /** SHA-256 in hex; rejects if the file is missing. */
  hash(): Promise<string>;
}

/** Limits for installing and removing a node. */
export interface NodeTiming {
  readonly pollMs: number;
  /**
   * An agent that only misses other voters is accepted after this time, because they may be created
   * after it.
   */
  readonly missingVotersMs: number;
  readonly drainMs: number;
  /** After a drain, a task may still finish its open requests, for a load balancer's usual time-out. */
  readonly stopMs: number;
  /** How long a drain waits for a master if there is none. */
  readonly noMasterMs: number;
  /**
   * Time for the others to forget a node that has left. Long enough to elect a new master if the
   * node was the old one.
   */
  readonly forgetMs: number;
  /** Time between asking the agent to leave and its end. */
  readonly leaveMs: number;
  /**
   * A machine that cannot be reached for this long, and whose node the cluster considers dead, may
   * be given up.
   */
  readonly lostMs: number;
  /** Limit for the agent's answer during a refresh. */
  readonly readMs: number;
}

export const defaultNodeTiming: NodeTiming = {
  pollMs: 200,
  missingVotersMs: 20_000,
  drainMs: 30_000,
  stopMs: 70_000,
  noMasterMs: 3_000,
  forgetMs: 8_000,
  leaveMs: 20_000,
  lostMs: 90_000,
  readMs: 5_000,
};

/** The provider's settings and shared objects, which every resource gets. */
export interface ProviderData {
  /** The service of each domain and path in the program. A name may not be known yet. */
  readonly domains?: Readonly<Record<string, unknown>>;
  /** COVEY_REBUILD is set: nodes build their images anew. */
  readonly rebuilds?: boolean;
  /**
   * `access_key` of the provider block, else COVEY_ACCESS_KEY. Used by imports, which have no
   * configuration yet.
   */
  readonly accessKey: string | undefined;
  /** COVEY_JOIN_KEY_FILE: for imports of nodes. */
  readonly joinKeyFile: string | undefined;
  /** COVEY_SSH_KEY_FILE: for imports of nodes over SSH. */
  readonly sshKeyFile: string | undefined;
  /** DOCKER_CERT_PATH: for imports of nodes in containers at an engine reached over TCP. */
  readonly dockerCertPath: string | undefined;
  /** Default: none are written. */
  readonly recoveryFiles?: RecoveryFiles;
  readonly bundle: AgentBundle;
  readonly runtimes: Runtimes;
  /** SHA-256 in hex of a program on the provider's machine. Rejects if the file cannot be read. */
  readonly programHash: (path: string) => Promise<string>;
  /** Downloads Consul for nodes that have none. */
  readonly consulSupply: ConsulSupply;
  readonly machines: Machines;
  readonly nodeTiming: NodeTiming;
  /** Shared by all plans of the process. */
  readonly contacts: Contacts;
  /** The resources that this process has planned. */
  readonly plan: PlanRecord;
  readonly voterTurns: VoterTurns;
  readonly jobWaits: JobWaits;
  /** Names of the clusters about whose missing voters this process has warned. */
  readonly warnedClusters: Set<string>;
  /** The APIs of the nodes that this process has seen attach to their master. */
  readonly attachedNodes: Set<string>;
  readonly now: () => Date;
}
