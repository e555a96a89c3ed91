import type { Duration } from "./duration";
import type { JobNotify } from "./generated/job";

export interface RunAlerts {
  /**
   * This URL gets a POST request when a run fails, when one has not succeeded this long after its
   * time, and when the job succeeds again.
   * @default nobody is told
   */
  readonly notify?: { readonly url: string; readonly lateAfter?: Duration };
}

export function notifyConfig({ url, lateAfter }: NonNullable<RunAlerts["notify"]>): JobNotify {
  return { url, ...(lateAfter && { lateAfterMs: lateAfter.toMilliseconds() }) };
}
