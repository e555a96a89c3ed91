import { serviceLimits } from "../model/service";
import { taskLimits } from "../model/task/limits";

/** Bounds of the API's input. The error for a value outside them names them. */
export const limits = {
  ...taskLimits,
  ...serviceLimits,
  bodyBytes: 256 * 1024,
  /** Arrays and objects within each other. A deep body takes long to parse. */
  bodyDepth: 32,
  /** Sets of one node; every offer of the node names them all. */
  sets: 16,
  setItems: 256,
  /** One call of Mesos' scheduler API: an ACCEPT may launch a few thousand tasks. */
  mesosCallBytes: 4 * 1024 * 1024,
  /**
   * The most connected schedulers: as many frameworks as the allocator was measured with. A
   * scheduler that only reads costs the agent about 50 KiB.
   */
  mesosSubscriptions: 2000,
  /** Bytes that wait for a scheduler that reads too slowly; beyond them its stream ends. */
  mesosQueuedBytes: 8 * 1024 * 1024,
} as const;

/** Default ports of an agent. */
export const defaultPorts = { api: 7440, grpc: 7441, mesh: 7442 } as const;

/** Names never end in a number, so that a mistyped address is not taken for one. */
const dnsName =
  /^(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*(?!\d+$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i;

/** Whether other nodes may find a node by this DNS name. */
export function isReachableName(text: string): boolean {
  return dnsName.test(text) && text !== "localhost";
}
