import { formatTime, type VolumeView } from "../../contract/index";
import { formatRelative } from "../../contract/text/durations";

/** For `covey forget`: what becomes of each volume that has its only current data on the node. */
export function forgottenVolumes(
  volumes: readonly VolumeView[],
  node: string,
  nowMs: number,
): string[] {
  return volumes.flatMap(({ spec: { name, members, onNodeGone }, declared, members: [first] }) => {
    if (!declared || members > 1 || first?.node !== node || first.storage !== undefined) return [];
    const { copy, reason = "the master keeps none" } = first.standby ?? {};
    if (copy)
      return `volume '${name}' goes on with its standby copy on ${copy.node}, and loses the writes after ${formatTime(copy.atMs)} (${formatRelative(copy.atMs, nowMs)})`;
    const fate = onNodeGone === "restore" ? "needs its last backup" : "waits";
    return `volume '${name}' has no standby copy (${reason}), so it ${fate}: see 'covey volumes why ${name}'`;
  });
}
