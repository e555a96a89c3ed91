/** A volume's standby copy in words, for the command line and the console. */
import { formatTime } from "../../lib/calendar/time";
import type { VolumeMemberView } from "../volume";
import { formatDuration, formatRelative } from "./durations";

/** For a table: `n2, 12 s ago`. */
export function standbyCell({ standby }: VolumeMemberView, nowMs: number): string {
  if (!standby?.copy) return "-";
  const { node, atMs } = standby.copy;
  return `${standby.isOld ? "OLD; " : ""}${node}, ${formatRelative(atMs, nowMs)}`;
}

export function standbyLines({ standby, takeover }: VolumeMemberView, nowMs: number): string[] {
  if (!standby) return [];
  const { copy, reason = "", everyMs, slowed, failure } = standby;
  const interval = `updated every ${formatDuration(everyMs)}${slowed ? `, because ${slowed}` : ""}`;
  return [
    copy
      ? `standby copy ${copy.id} on ${copy.node}: ${formatRelative(copy.atMs, nowMs)}; ${interval}`
      : `no standby copy: ${reason}`,
    failure && `the last update of its standby copy failed: ${failure}`,
    takeover &&
      `a standby copy took over from node ${takeover.from} ${formatRelative(takeover.atMs, nowMs)}, without the writes after ${formatTime(takeover.stateMs)}`,
    takeover?.newerData,
  ].flatMap((line) => line ?? []);
}
