/**
 * A changed default image does not move existing data to another version of its system. Terraform lets
 * a provider plan an attribute's prior value in place of the configured one.
 */
import { isDeepStrictEqual } from "node:util";
import { isUnknown } from "../../plugin";
import type { DeferrableContext } from "../../plugin";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import type { Declared } from "../plan/record";
import type { ProviderData } from "../provider-data";
import { takenBy } from "../volume/renames";
import { askInstances } from "./ask-instance";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;
type Key = ServicePlan["cluster"];

/** In the private state: the service has another image than its program names. */
const keptKey = "image kept";
const manual = "see 'Default images' in docs/operations/upgrade.md";

/** The plan with the present image, if the data must stay on that. */
export async function withKeptImage(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<ServicePlan> {
  const { image, former_images: former, may_change_image: command } = planned;
  const wasKept = context.private.get(keptKey) === true;
  context.private.set(keptKey, undefined);
  if (!prior || former === null || image === prior.image) return planned;
  if (!allKnown(former) || (isUnknown(image) && command === null)) {
    context.diagnostics.error(
      `The image of service '${prior.name}' cannot be planned`,
      "With former_images, the plan decides which image runs, but image or former_images is known only later. Write both out.",
    );
    return planned;
  }
  const why = await reasonToStay(context, planned, prior, { former, wasKept });
  if (why === undefined) return planned;
  context.private.set(keptKey, true);
  // The other parts of a system would repeat the warning of those with its data.
  if (prior.volumes?.length)
    context.diagnostics.warn(
      `Service '${prior.name}' stays on ${prior.image}`,
      `${why} To stay without this warning, give it image: "${prior.image}".`,
    );
  const kept = { ...planned, image: prior.image };
  // The framework has made these unknown, because it saw another image.
  const { id, version, healthy, effect } = prior;
  const settled = { ...kept, id, version, healthy, effect };
  return isDeepStrictEqual(settled, { ...prior }) ? settled : kept;
}

async function reasonToStay(
  context: Context,
  { image, may_change_image: command }: ServicePlan,
  prior: ServiceModel,
  { former, wasKept }: { readonly former: readonly string[]; readonly wasKept: boolean },
): Promise<string | undefined> {
  const isFormer = former.includes(prior.image);
  if (command === null)
    return isFormer
      ? `The default for new data is ${String(image)}, and data may be unable to return from there. To upgrade, back the data up and give its system image: "${String(image)}"; ${manual}.`
      : undefined;
  const answer = await askInstances(context, prior, command);
  if (answer) return answer.objection;
  // Data that is on the default already needs no proof, and may need the new build to come back.
  if (!isFormer && !wasKept && prior.may_change_image !== null) return undefined;
  return "Not every instance could say whether its data may move, so the next plan asks again.";
}

/** Warns if a new service with `former_images` gets data, whose version the state does not tell. */
export async function warnOfEarlierData(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  const { name, cluster, image, former_images: former, volumes } = planned;
  const known = { name, image, former, volumes };
  // A system that can move by itself needs no conversion of its data.
  if (planned.may_change_image !== null) return;
  if (prior || !allKnown(known) || !known.former?.length) return;
  if (known.former.includes(known.image)) return;
  for (const volume of new Set(known.volumes?.map((mount) => mount.volume))) {
    if (await hasDataOfUnknownImage(context, cluster, volume))
      context.diagnostics.warn(
        `Service '${known.name}' starts ${known.image} on existing data`,
        `The data of volume '${volume}' may come from an earlier default: ${known.former.join(" or ")}. Give its system the image that wrote the data; ${manual}.`,
      );
  }
}

async function hasDataOfUnknownImage(
  context: Context,
  cluster: Key,
  volume: string,
): Promise<boolean> {
  const planned = context.providerData.plan.in(cluster).find("covey_volume", volume);
  if (planned && (await hasWriter(context, cluster, planned))) return false;
  return (planned !== undefined && getsData(planned)) || hasData(context, cluster, volume);
}

function getsData({ model }: Declared): boolean {
  return Boolean(model["renamed_from"] ?? model["restore_from"] ?? model["adopt"]);
}

/** While a service mounts the data, the check of the whole plan knows its image. */
async function hasWriter(context: Context, cluster: Key, volume: Declared): Promise<boolean> {
  const former = takenBy(volume);
  if (former === undefined) return false;
  const services = await askBriefly(context, cluster, (client, call) => client.services(call));
  return (services ?? []).some(({ spec }) => spec.volumes?.some((one) => one.volume === former));
}

/** A destroy leaves the data in the cluster. false also if the cluster does not tell. */
async function hasData(context: Context, cluster: Key, volume: string): Promise<boolean> {
  const view = await askBriefly(context, cluster, (client, call) =>
    client.findVolume(volume, call),
  );
  return view?.members.some(({ node, storage }) => (storage ?? node) !== undefined) ?? false;
}
