/** A task whose storage is destroyed hangs in its next read, so such a plan is refused. */
import { servicesOfStorage, storageLabels } from "@covey/agent/contract";
import type { DeferrableContext } from "../../plugin";
import { accessOf } from "../cluster-client";
import { declaredId } from "../declared";
import { askBriefly } from "../plan/ask-briefly";
import type { Finding } from "../plan/finding";
import type { PlanPart, PlanRecord } from "../plan/record";
import type { ProviderData } from "../provider-data";
import type { ServiceModel } from "../service/schema";
import type { VolumeModel } from "../volume/schema";
import type { Planned } from "./planned";
import type { AddressOf } from "./refusals";
import { capitalized, mountsOf } from "./whole-plan";

const askWithinMs = 5000;

const moveOff = (volume: string): string =>
  `Keep the storage and its name. Or first deploy the volume without 'storage', and run 'covey volumes move ${volume}'. To rename the storage with its data, see "Storage in use" in docs/guides/renaming.md.`;

export function ofStoragesInUse(latest: Planned, record: PlanRecord): Finding[] {
  const plan = record.home(latest);
  const services = plan.destroyed.filter(({ type }) => type === "covey_service");
  if (services.length === 0) return [];
  const storages = storageServicesIn(plan);
  return services
    .filter((one) => storages.has(one.name ?? "") || mountsOf(one).length > 0)
    .flatMap((former) => storageInUse(former, plan));
}

/** The names of all services that may be a part of a storage. */
function storageServicesIn({ destroyed, declared }: PlanPart): ReadonlySet<string> {
  const all = [...destroyed, ...declared.flatMap(({ prior }) => prior ?? [])];
  return new Set(
    all.flatMap((one) => {
      if (one.type === "covey_volume") return (one.model as VolumeModel).storage ?? [];
      const { labels } = one.model as ServiceModel;
      return isStorage(one) ? servicesOfStorage(one.name ?? "", labels) : [];
    }),
  );
}

/** @param former a service that the plan destroys */
function storageInUse(former: Planned, plan: PlanPart): Finding[] {
  const kept = plan.declared.flatMap(({ prior }) => prior ?? []);
  const storages = [former, ...kept].filter(
    ({ type, name = "", model }) =>
      type === "covey_service" &&
      servicesOfStorage(name, (model as ServiceModel).labels).includes(former.name ?? ""),
  );
  return storages.flatMap((storage) =>
    [...kept, ...plan.destroyed]
      .filter((one) => one.type === "covey_volume" && liesOn(storage, one))
      .flatMap((volume) => {
        const why = whyInUse(volume, plan);
        return why === undefined ? [] : refusal(former, storage.name ?? "", volume.name ?? "", why);
      }),
  );
}

/** `nodes` also has names of nodes, which a service may share. */
function liesOn(storage: Planned, { model }: Planned): boolean {
  const { nodes, storage: declared } = model as VolumeModel;
  const isMeant = declared === storage.name || isStorage(storage);
  return isMeant && (nodes ?? []).includes(storage.name ?? "");
}

function isStorage({ type, model }: Planned): boolean {
  const { labels } = model as ServiceModel;
  return type === "covey_service" && labels?.[storageLabels.health] !== undefined;
}

function whyInUse(volume: Planned, { declared }: PlanPart): string | undefined {
  const { name = "" } = volume;
  const volumes = declared.filter(({ type }) => type === volume.type);
  if (volumes.some((one) => one.prior === volume))
    return `The program still declares the volume. ${moveOff(name)}`;
  const heir = volumes.find(({ model }) => model["renamed_from"] === name);
  if (heir) return `${capitalized(heir.title)} takes that data over. ${moveOff(heir.name ?? "")}`;
  const user = declared.find(
    ({ type, prior }) =>
      type === "covey_service" &&
      prior?.model["instances"] !== 0 &&
      prior &&
      mountsOf(prior).includes(name),
  );
  return (
    user &&
    `${capitalized(user.title)} mounts it, and Terraform would update that only after the storage is gone. Remove the mount in one deploy, and the storage in the next.`
  );
}

function refusal(former: Planned, storage: string, volume: string, why: string): Finding {
  return {
    refuses: true,
    summary: `This plan would destroy the storage of volume '${volume}'`,
    detail: `It destroys ${former.title}, and the volume's data is on '${storage}'. Nothing was changed. ${why}`,
  };
}

/**
 * The refusals for volumes of other programs, which the plan does not show. If the cluster or the state
 * cannot be read, only the API refuses, during the apply.
 */
export async function usedElsewhere(
  context: DeferrableContext<ProviderData>,
  former: Planned,
  addressOf: AddressOf,
): Promise<Finding[]> {
  if (!isStorage(former)) return [];
  const { id, name, cluster } = former.model as ServiceModel;
  if ((await addressOf(former.type, id)) === undefined) return [];
  const access = accessOf(cluster);
  const views = await askBriefly(
    context,
    cluster,
    (client, call) => client.volumes(call),
    askWithinMs,
  );
  const found: Finding[] = [];
  for (const { declared, members, spec } of views ?? []) {
    if (!declared || !members.some(({ storage }) => storage === name)) continue;
    if (await addressOf("covey_volume", declaredId(access, spec.name))) continue;
    const why = `Another program declares the volume: destroy it there first, or by DELETE /v1/volumes/${spec.name} of the cluster's API.`;
    found.push(refusal(former, name, spec.name, why));
  }
  return found;
}
