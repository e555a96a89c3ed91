/** Checks of a plan in which one volume takes the place of another. */
import { isUnknown } from "../../plugin";
import { allKnown } from "../known";
import { type Finding, refusal } from "../plan/finding";
import type { ClusterPlan, Declared, PlanRecord } from "../plan/record";
import type { Planned } from "../replacements/planned";
import { capitalized } from "../replacements/whole-plan";
import type { ServiceModel, ServicePlan } from "../service/schema";
import type { VolumeModel, VolumePlan } from "./schema";

/** Terraform may destroy the former volume first, so its data must last until the new one is made. */
const handOverMs = 10_000;

/** The name of the volume whose data this one takes over in this apply. */
export function takenBy({ type, model, prior }: Declared): string | undefined {
  const from = model["renamed_from"];
  const isNews = typeof from === "string" && from !== prior?.model["renamed_from"];
  return type === "covey_volume" && isNews ? from : undefined;
}

/** Refuses a volume that would take data which another one needs, or which is deleted too early. */
export function ofTakeOvers(latest: Planned, record: PlanRecord): Finding[] {
  if (latest.type !== "covey_volume") return [];
  return record.declared.flatMap((heir) => {
    const from = takenBy(heir);
    if (from === undefined || from === heir.name) return [];
    if (heir.name === undefined || ![heir.name, from].includes(latest.name ?? "")) return [];
    const summary = `Volume '${heir.name}' cannot take over '${from}' yet`;
    return obstaclesTo(from, record.around(heir), record).map((why) => refusal(summary, why));
  });
}

function obstaclesTo(from: string, plan: ClusterPlan, record: PlanRecord): string[] {
  // An unknown key may be that of any cluster. A volume that is new there has no data to lose.
  const isSure = plan !== record.unknown;
  if (plan.named("covey_volume", from).some(({ prior }) => isSure || prior))
    return [
      `The program still declares '${from}', whose tasks would get an empty volume. Remove it, or remove renamed_from. A later deploy may use the name again.`,
    ];
  return (isSure ? plan : record).destroyed
    .filter(({ type, name }) => type === "covey_volume" && name === from)
    .map(({ model }) => model as VolumeModel)
    .filter((one) => one.on_destroy === "delete" && one.delete_after_ms < handOverMs)
    .map(
      (one) =>
        `Terraform may destroy '${from}' first, and its data is deleted ${one.delete_after_ms} ms later. Deploy it with on_destroy = "keep" before you rename it.`,
    );
}

/**
 * Refuses to give a service or job a volume without data where it had another one. Terraform plans a volume
 * before the services that refer to it.
 * @param service its `prior` is the same service, or the one whose place it takes
 */
export function ofEmptyVolumes(service: Declared, record: PlanRecord): Finding[] {
  const { name, volumes } = service.model as Partial<ServicePlan>;
  if (volumes === undefined || isUnknown(name) || !allKnown(volumes)) return [];
  const prior = service.prior?.model as ServiceModel | undefined;
  const kept = (volumes ?? []).map(({ volume }) => volume);
  const lost = (prior?.volumes ?? []).filter(({ volume }) => !kept.includes(volume));
  return (volumes ?? []).flatMap(({ volume, target }) => {
    const former = lost.find((one) => one.target === target)?.volume;
    if (former === undefined || !startsEmpty(record.around(service).find("covey_volume", volume)))
      return [];
    return refusal(
      `${capitalized(service.title)} would get an empty volume at ${target}`,
      `It has had volume '${former}' there, and '${volume}' has no data yet. Nothing was changed. To keep the data, give '${volume}' renamedFrom: "${former}". To start it empty, give it startEmpty: true (in HCL: renamed_from, start_empty).`,
    );
  });
}

/** Refuses to leave a volume's backups behind, as a rename would when its program forgets the first name. */
export function ofLeftBackups(latest: Planned, record: PlanRecord): Finding[] {
  if (latest.type !== "covey_volume") return [];
  const { declared, destroyed } = record.home(latest);
  return declared.flatMap((next) => {
    const { name, backup } = next.model as VolumePlan;
    const former = [next.prior, ...destroyed].find(
      (one) => one?.type === next.type && [name, takenBy(next)].includes(one.name),
    );
    if (next.type !== latest.type || !former || !backup || isUnknown(backup)) return [];
    const { repository, subfolder } = (former.model as VolumeModel).backup ?? {};
    if (!subfolder || repository !== backup.repository) return [];
    if (isUnknown(backup.subfolder) || backup.subfolder === subfolder) return [];
    return refusal(
      `${capitalized(next.title)} would leave its backups behind`,
      `They are in '${subfolder}' of its repository, where no restore would look and nothing would be pruned. Nothing was changed. Give the volume or its system:\n\n  backup: { subfolder: "${subfolder}" },`,
    );
  });
}

function startsEmpty(volume: Declared | undefined): boolean {
  if (!volume || volume.model["start_empty"] || takenBy(volume) !== undefined) return false;
  const { restore_from: source, fill_from: files, adopt, nodes } = volume.model as VolumePlan;
  const isUnused = !volume.prior || (!isUnknown(nodes) && nodes?.length === 0);
  return isUnused && [source, files, adopt].every((one) => one === null);
}
