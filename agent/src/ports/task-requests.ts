import type { StopQuestion } from "../model/open-requests";

/** The waits before a planned stop of one task. Both are bounded, and neither rejects. */
export interface RequestWaits {
  /**
   * Resolves when the task may leave DNS. That is at once, unless it is the last of its service: then
   * it serves on until a moment without slow requests.
   */
  lull(): Promise<void>;
  /**
   * Resolves when load balancers have no open request to the task.
   * @param leftMs when they have had time to notice that it has left DNS, monotonic
   */
  answered(leftMs: number): Promise<void>;
}

export type WatchRequests = (task: StopQuestion) => RequestWaits;
