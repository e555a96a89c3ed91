/** The volumes' framework makes standby copies by this rule, and the predictions count on them by it. */
import { freshMember, type Volume } from "../../model/volume/record";

/** Why the volume gets no standby copy in any cluster, even when it has data. undefined: it gets one. */
export function lastingExemptionOf(volume: Volume, number = 0): string | undefined {
  const { copy } = volume.states[number] ?? freshMember;
  const storage = copy ? copy.storage : volume.storage;
  if (replicates(volume)) return "its members replicate each other";
  if (storage !== undefined) return `its storage '${storage}' keeps copies itself`;
  if (volume.standby === false) return "it has 'standby: false'";
  return volume.removed || number > 0 ? "no program declares it" : undefined;
}

/** Ceph declares one volume for each OSD, and says that it can spare any of them. */
function replicates({ members, essential, standby, standbyEveryMs }: Volume): boolean {
  return members > 1 || (essential === false && !standby && standbyEveryMs === undefined);
}
