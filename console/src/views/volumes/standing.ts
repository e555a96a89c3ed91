import type { StandingProblem, VolumeMemberView, VolumeView } from "../../contract";
import { compareTones, type Standing } from "../../ui/tone";
import type { Summed } from "../problems/standing";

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

export function memberStanding(
  { state, summary }: VolumeMemberView,
  { refresh }: VolumeView,
): Summed {
  const isRefreshed = state === "restoring" && refresh?.phase === "staging";
  return { ...byState[state], ...(isRefreshed && { label: "Refreshing" }), summary };
}

/** The most urgent state among its members. */
export function volumeStanding(volume: VolumeView): Summed {
  const [worst] = volume.members
    .map((member) => memberStanding(member, volume))
    .sort((a, b) => compareTones(a.tone, b.tone));
  return worst ?? { ...byState.pending, summary: "it has no member yet" };
}

/** The master lists these under the storage's service, but they hit the volume too. */
export function storageProblems({
  spec,
  storageProblems: all = [],
}: VolumeView): StandingProblem[] {
  return all.map(({ cause, severity, message }) => ({
    kind: "volume",
    name: spec.name,
    cause: `storage-${cause}`,
    severity,
    message: `its storage: ${message}`,
  }));
}
