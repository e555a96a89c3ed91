/** Checks of a plan in which one volume takes the place of another. */
import { isUnknown } from "../../plugin";
import type { DeferrableContext } from "../../plugin";
import { isSameCluster } from "../cluster-client";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import type { ServiceModel, ServicePlan } from "../service/schema";
import type { VolumeModel, VolumePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

/** Terraform may destroy the former volume first, so its data must last until the new one is made. */
const handOverMs = 10_000;

interface Planned {
  readonly plan: VolumePlan;
  /** The state does not have a volume of this name. */
  readonly isNew: boolean;
  /** The volume whose data it takes over in this apply. */
  readonly takes: string | undefined;
}

interface Plans {
  readonly declared: Map<string, Planned>;
  readonly destroyed: Map<string, VolumeModel>;
}

/** Terraform plans a volume before the services that refer to it, in the same process. */
const plans = new WeakMap<ProviderData, Plans>();

export function plansOf({ providerData }: Context): Plans {
  const known = plans.get(providerData) ?? { declared: new Map(), destroyed: new Map() };
  plans.set(providerData, known);
  return known;
}

/** Terraform plans volumes in any order, so the later one of a pair does the check. */
export function noteDeclared(
  context: Context,
  plan: VolumePlan,
  prior: VolumeModel | undefined,
): void {
  const { name, renamed_from: from } = plan;
  if (isUnknown(name)) return;
  const isNew = prior?.name !== name;
  if (prior && isNew) plansOf(context).destroyed.set(prior.name, prior);
  const isNews = typeof from === "string" && (isNew || from !== prior.renamed_from);
  plansOf(context).declared.set(name, { plan, isNew, takes: isNews ? from : undefined });
  checkPairs(context, name);
}

export function noteDestroyed(context: Context, state: VolumeModel): void {
  plansOf(context).destroyed.set(state.name, state);
  checkPairs(context, state.name);
}

function checkPairs(context: Context, one: string): void {
  const { declared, destroyed } = plansOf(context);
  for (const [name, { plan, takes }] of declared) {
    if (takes === undefined || takes === name || ![name, takes].includes(one)) continue;
    const title = `Volume '${name}' cannot take over '${takes}' yet`;
    const namesake = declared.get(takes);
    if (namesake && mayHaveDataFor(plan, namesake))
      context.diagnostics.error(
        title,
        `The program still declares '${takes}', whose tasks would get an empty volume. Remove it, or remove renamed_from. A later deploy may use the name again.`,
      );
    const former = destroyed.get(takes);
    if (former?.on_destroy === "delete" && former.delete_after_ms < handOverMs)
      context.diagnostics.error(
        title,
        `Terraform may destroy '${takes}' first, and its data is deleted ${former.delete_after_ms} ms later. Deploy it with on_destroy = "keep" before you rename it.`,
      );
  }
}

/** The keys of new clusters are not known, so they cannot be told apart. But they have no data. */
function mayHaveDataFor({ cluster }: VolumePlan, { plan, isNew }: Planned): boolean {
  if (isUnknown(cluster) || isUnknown(plan.cluster)) return !isNew;
  return isSameCluster(cluster, plan.cluster);
}

/** Warns if the service gets a volume without data where it had another one. */
export function warnOfEmptyVolume(context: Context, plan: ServicePlan, prior?: ServiceModel): void {
  for (const warning of emptyVolumeWarnings(context, plan, prior))
    context.diagnostics.warn(...warning);
}

/** @param prior the same service, or the one whose place it takes */
export function emptyVolumeWarnings(
  context: Context,
  { name, volumes }: ServicePlan,
  prior: ServiceModel | undefined,
): (readonly [summary: string, detail: string])[] {
  if (isUnknown(name) || !allKnown(volumes)) return [];
  const kept = (volumes ?? []).map(({ volume }) => volume);
  const lost = (prior?.volumes ?? []).filter(({ volume }) => !kept.includes(volume));
  return (volumes ?? []).flatMap(({ volume, target }) => {
    const former = lost.find((one) => one.target === target)?.volume;
    if (former === undefined || !startsEmpty(plansOf(context).declared.get(volume))) return [];
    return [
      [
        `Service '${name}' gets an empty volume at ${target}`,
        `Service '${prior?.name}' has had volume '${former}' there, and '${volume}' has no data yet. To keep the data, give '${volume}' renamedFrom: "${former}" (in HCL: renamed_from).`,
      ],
    ];
  });
}

function startsEmpty(planned: Planned | undefined): boolean {
  if (!planned || planned.takes !== undefined) return false;
  const { restore_from: source, fill_from: files, adopt, nodes } = planned.plan;
  const isUnused = planned.isNew || (!isUnknown(nodes) && nodes?.length === 0);
  return isUnused && [source, files, adopt].every((one) => one === null);
}
