import { randomBytes } from "node:crypto";
import type { Problem } from "../../contract/index";
import { ControlError } from "../../ports/control";
import type { AuditReport, Deed, Doer } from "../../ports/control/watch";

/** Stores a report at the master, or else on this node's disk. Never rejects. */
export type KeepReport = (report: AuditReport) => Promise<void>;

export interface AuditTrail {
  /** Stores the entry of a deed that is not urgent. If it rejects, the deed is not done. */
  readonly announce?: (report: AuditReport) => Promise<void>;
  readonly keep: KeepReport;
  readonly doer: Doer;
}

/**
 * Stores the entry before the action and its outcome before the answer. So an action leaves a trace
 * even if this process dies in between.
 */
export async function audited<T>(
  { keep, announce = keep, doer }: AuditTrail,
  { isUrgent, hasChanged, ...deed }: Deed,
  action: () => T | Promise<T>,
): Promise<T> {
  const entry = { ...deed, ...doer, key: newReportKey() };
  await (isUrgent ? keep : announce)({ ...entry, outcome: "unknown" });
  try {
    const answer = await action();
    await keep({ ...entry, outcome: hasChanged?.(answer) === false ? "unchanged" : "done" });
    return answer;
  } catch (error) {
    // The error's message is left out, because it may repeat a value of the request.
    if (isRefusal(error)) await keep({ ...entry, outcome: "failed" });
    throw error;
  }
}

export function newReportKey(): string {
  return randomBytes(9).toString("base64url");
}

/** After other errors, a write may or may not have reached the store. */
function isRefusal(error: unknown): boolean {
  if (error instanceof ControlError) return !["store-unavailable", "deposed"].includes(error.fault);
  const { problem } = error as { readonly problem?: Problem };
  return problem !== undefined && problem.status < 500;
}
