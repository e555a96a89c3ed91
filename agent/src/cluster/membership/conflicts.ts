import type { MemberRecord } from "../../model/mesh/member";
import type { MembershipEffect } from "./effects";

const repeatMs = 10_000;
/**
 * A machine that returns with another address looks like a second node until the member at the old
 * address is declared dead.
 */
const lastingMs = 30_000;
const overAfterMs = 60_000;
const maxNames = 1024;

interface Conflict {
  readonly sinceMs: number;
  seenAtMs: number;
  reportedAtMs: number;
}

/** Reports names that two nodes keep using, each at most every 10 s. */
export class Conflicts {
  private readonly conflicts = new Map<string, Conflict>();

  report(record: MemberRecord, holder: MemberRecord, nowMs: number): MembershipEffect[] {
    const known = this.conflicts.get(record.name);
    if (known === undefined || nowMs - known.seenAtMs > overAfterMs) {
      if (this.conflicts.size >= maxNames) this.conflicts.clear();
      const conflict = { sinceMs: nowMs, seenAtMs: nowMs, reportedAtMs: -Infinity };
      this.conflicts.set(record.name, conflict);
      return [];
    }
    known.seenAtMs = nowMs;
    if (nowMs - known.sinceMs < lastingMs || nowMs - known.reportedAtMs < repeatMs) return [];
    known.reportedAtMs = nowMs;
    return [{ kind: "conflict", record, with: holder }];
  }
}
