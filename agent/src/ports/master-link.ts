import type { KeyRing } from "../model/mesh/key-ring";
import type { NodeInfo } from "../model/node/node-info";
import type { NodeReserved } from "../model/sharing/reservations";
import type { TaskRecord, TaskSpec, TaskStatus } from "../model/task/task";

/** Messages from agent to master on one stream. The first is `attach`. */
export type AgentMessage =
  | {
      readonly kind: "attach";
      readonly node: NodeInfo;
      readonly tasks: readonly TaskRecord[];
      /** The node's reservations as a master last sent them. undefined: none has sent any. */
      readonly reserved?: NodeReserved | undefined;
    }
  | {
      readonly kind: "status";
      readonly status: TaskStatus;
      readonly spec: TaskSpec;
    }
  /** The node became unhealthy, or healthy again, or has a new certificate, a full disk or failed checks. */
  | {
      readonly kind: "health";
      readonly unhealthy: string | undefined;
      readonly certificateEnds?: NodeInfo["certificateEnds"];
      readonly fullDiskPercent?: number | undefined;
      readonly largestContainers?: string | undefined;
      readonly failedChecks?: NodeInfo["failedChecks"];
      readonly refusedLinks?: NodeInfo["refusedLinks"];
    }
  /**
   * Ended tasks whose logs are still on the node. A new master, which does not know them, learns
   * where to ask.
   */
  | { readonly kind: "kept"; readonly tasks: readonly string[] }
  /** This key ring, or a newer one, is on the agent's disk and in use. */
  | { readonly kind: "keys-taken"; readonly version: number };

/** Messages from master to agent. */
export type MasterMessage =
  | WorkerCommand
  /** The key ring that encrypts the mesh's packets. The highest version wins, whoever sends it. */
  | { readonly kind: "keys"; readonly term: number; readonly ring: KeyRing };

/** Every command carries the term. The agent refuses terms below the highest it has seen. */
export type WorkerCommand =
  | { readonly kind: "attached"; readonly term: number }
  | {
      readonly kind: "launch";
      readonly term: number;
      readonly spec: TaskSpec;
      /** Why this agent's version cannot run the task. undefined: it can. */
      readonly unreadable?: string | undefined;
    }
  | {
      readonly kind: "kill";
      readonly term: number;
      readonly taskId: string;
      readonly reason: string;
      /** The time from TERM to KILL. undefined: the task's own. */
      readonly graceMs?: number | undefined;
    }
  /** Changes the terms of a running task to those in `spec`. Agents of version 0.1.0 ignore it. */
  | { readonly kind: "amend"; readonly term: number; readonly spec: TaskSpec }
  | {
      readonly kind: "acknowledge";
      readonly term: number;
      readonly taskId: string;
      readonly uuid: string;
    }
  /**
   * The node's reservations by operators and frameworks, for the node to keep. It removes the data
   * of destroyed volumes. Sent again whenever the agent attaches.
   */
  | { readonly kind: "reserved"; readonly term: number; readonly reserved: NodeReserved };

/**
 * The agent's end of the stream. It does not reconnect by itself: the node decides whom to follow.
 */
export interface AgentStream {
  send(message: AgentMessage): void;
  close(): void;
}

export interface AgentStreamHandlers {
  message(message: MasterMessage): void;
  /** Called once, whatever the cause. `reason` is for people. */
  closed(reason: string): void;
}

/** Connects an agent to the master. */
export interface MasterDialer {
  /** @param patienceMs how long the master may take to answer, if that is more than the usual 3 s */
  dial(
    address: string,
    port: number,
    handlers: AgentStreamHandlers,
    patienceMs?: number,
  ): AgentStream;
  /**
   * Asks any agent, master or not, for its key ring. For a node that missed a rotation. Rejects if
   * there is no answer within some seconds.
   */
  askKeys(address: string, port: number): Promise<KeyRing>;
}

/** One attached agent as the master sees it. Its certificate proves `node`. */
export interface AgentConnection {
  readonly node: string;
  /** When the agent's certificate begins. undefined: the connection has none, as in a simulation. */
  readonly certifiedMs?: number;
  send(message: MasterMessage): void;
  close(reason: string): void;
}

export interface AgentGateHandlers {
  message(connection: AgentConnection, message: AgentMessage): void;
  closed(connection: AgentConnection, reason: string): void;
  /** Whether messages should wait for a moment, because the master has just done long work. */
  isResting?(): boolean;
}

/**
 * Accepts agents' streams. Without `handlers` (this agent is not the master) it refuses them all.
 */
export interface AgentGate {
  serve(handlers: AgentGateHandlers | undefined): void;
  /** Any node of the cluster may ask for the key ring at any time. */
  tellKeys(ring: () => KeyRing): void;
}
