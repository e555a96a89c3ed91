import type { VolumeMemberView, VolumeView } from "../../contract";
import { formatPercent } from "../../text/amounts";
import { compareTones, type Standing } from "../../ui/tone";

interface VolumeStanding extends Standing {
  /** One sentence. */
  readonly summary: string;
}

export const nearlyFull = 0.9;

const byState: Readonly<Record<VolumeMemberView["state"], Standing>> = {
  pending: { tone: "idle", label: "Not made yet" },
  making: { tone: "busy", label: "Being made" },
  restoring: { tone: "busy", label: "Restoring" },
  free: { tone: "good", label: "Free" },
  claimed: { tone: "good", label: "In use" },
  releasing: { tone: "busy", label: "Releasing" },
  moving: { tone: "busy", label: "Moving" },
  unreachable: { tone: "bad", label: "Unreachable" },
  lost: { tone: "bad", label: "Lost" },
  kept: { tone: "idle", label: "Kept" },
  removing: { tone: "busy", label: "Removing" },
};

export function memberStanding(member: VolumeMemberView, sizeMiB: number): VolumeStanding {
  const { state, summary, problem, usedMiB = 0 } = member;
  const usual = { ...byState[state], summary };
  if (usual.tone === "bad") return usual;
  if (problem !== undefined) return { tone: "bad", label: "Stuck", summary: problem };
  if (member.full !== undefined) return { tone: "bad", label: "Full", summary: member.full };
  if (usedMiB < sizeMiB * nearlyFull) return standbyStanding(member) ?? usual;
  const full = `it is ${formatPercent(usedMiB / sizeMiB)} full: give it a larger size`;
  return { tone: "warn", label: "Nearly full", summary: full };
}

function standbyStanding({ standby, takeover }: VolumeMemberView): VolumeStanding | undefined {
  if (takeover?.newerData)
    return { tone: "warn", label: "Newer data", summary: takeover.newerData };
  const summary = `its standby copy is old: ${standby?.failure ?? "its updates do not end"}`;
  return standby?.isOld && { tone: "warn", label: "Standby old", summary };
}

/** The worst standing among its members, its backup, its drill and its storage. */
export function volumeStanding(volume: VolumeView): VolumeStanding {
  const { members, spec, backupError } = volume;
  const all = members.map((member) => memberStanding(member, spec.sizeMiB));
  if (backupError !== undefined)
    all.push({ tone: "bad", label: "Backup fails", summary: `its backup failed: ${backupError}` });
  all.push(...drillStandings(volume), ...storageStandings(volume));
  const [worst] = all.sort((a, b) => compareTones(a.tone, b.tone));
  return worst ?? { ...byState.pending, summary: "it has no member yet" };
}

function drillStandings({ drill = {} }: VolumeView): VolumeStanding[] {
  const { failure, isOverdue, doing, postponed = doing ?? "it has not begun" } = drill;
  if (failure !== undefined)
    return [{ tone: "bad", label: "Drill fails", summary: `its drill failed: ${failure}` }];
  const summary = `its drill is overdue: ${postponed}`;
  return isOverdue ? [{ tone: "warn", label: "Drill overdue", summary }] : [];
}

/** One for each problem that the volume's shared storage reports. */
export function storageStandings({ storageProblems = [] }: VolumeView): VolumeStanding[] {
  return storageProblems.map(({ severity, message }) => ({
    tone: severity === "error" ? "bad" : "warn",
    label: "Storage in trouble",
    summary: `its storage: ${message}`,
  }));
}
