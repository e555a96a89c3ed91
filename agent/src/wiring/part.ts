import type { ConsulStoreOptions } from "../adapters/consul/store/store";
import type { Served } from "../api/grpc/peer-server";
import type { ApiOptions } from "../api/http/api";
import type { MemberRecord, MemberStatus } from "../model/mesh/member";
import type { TaskRecord, TaskSpec } from "../model/task/task";
import type { Disk } from "../ports/disk";
import type { RootLog } from "../ports/log";
import type { CoveyNode } from "../runtime/node";
import type { Peers } from "./peers";
import type { NodeDocker, PlacedConfig } from "./settings";

/** Each part is made from this context. */
export interface PartContext {
  readonly config: PlacedConfig;
  readonly log: RootLog;
  readonly disk: Disk;
  readonly docker: NodeDocker;
  readonly store: ConsulStoreOptions;
  readonly peers: Peers;
  /** An agent of this node has run on this machine. */
  readonly hasRunBefore: boolean;
  /** The node is made after its parts, so only their hooks and handlers may call this. */
  readonly node: () => CoveyNode;
}

/** `leave`: the node leaves its cluster. Otherwise only the agent ends, and its tasks run on. */
interface Ending {
  readonly leave: boolean;
}

/** One ability of a node, such as its firewall or its images. `parts/index.ts` lists them. */
export interface NodePart {
  /** Other agents call these services. Calls may come before `start`. */
  readonly services?: readonly Served[];
  /** The part adds these options to the HTTP API. */
  readonly api?: Partial<ApiOptions>;
  /** The agent listens, but the node has neither joined the mesh nor looked for its tasks. */
  readonly start?: () => Promise<void> | void;
  /** The node has started. */
  readonly afterStart?: () => void;
  /** The node has stopped, but the agent still listens and can call others. */
  readonly stop?: (ending: Ending) => Promise<void> | void;
  /** The agent has closed its ports. */
  readonly afterStop?: (ending: Ending) => Promise<void> | void;
  /** The task's container waits for this, and does not start if it rejects. */
  readonly beforeTaskStarts?: (spec: TaskSpec) => Promise<void>;
  /** Called with each status of this node's tasks, also when it is sent again. */
  readonly taskChanged?: (task: TaskRecord) => void;
  readonly memberChanged?: (member: MemberRecord, status: MemberStatus) => void;
}

/**
 * Many parts as one. Each hook runs in the order of the list and waits for the part before it. Only
 * `stop` runs side by side, because a supervisor kills an agent that takes 10 s to stop.
 */
export function combine(parts: readonly NodePart[]): Required<NodePart> {
  const inTurn = async (hook: (part: NodePart) => Promise<void> | void): Promise<void> => {
    for (const part of parts) await hook(part);
  };
  return {
    services: parts.flatMap(({ services = [] }) => services),
    api: parts.reduce<Partial<ApiOptions>>((all, { api }) => ({ ...all, ...api }), {}),
    start: () => inTurn((part) => part.start?.()),
    afterStart: () => parts.forEach((part) => part.afterStart?.()),
    stop: async (ending) => {
      await Promise.all(parts.map(async (part) => part.stop?.(ending)));
    },
    afterStop: (ending) => inTurn((part) => part.afterStop?.(ending)),
    beforeTaskStarts: (spec) => inTurn((part) => part.beforeTaskStarts?.(spec)),
    taskChanged: (task) => parts.forEach((part) => part.taskChanged?.(task)),
    memberChanged: (member, status) =>
      parts.forEach((part) => part.memberChanged?.(member, status)),
  };
}
