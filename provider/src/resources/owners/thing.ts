import type { Claim, OwnedKind } from "@covey/agent/contract";
import { timeoutMs } from "../../plugin";
import { backup } from "../backup/backup";
import { accessOf } from "../cluster-client";
import type { Declared } from "../declared";
import { framework } from "../framework/framework";
import type { ThingModel } from "../guard";
import { image } from "../image/image";
import { job } from "../job/job";
import type { AccessKey } from "../keys/access-key";
import { claimsOfBalancer } from "../load-balancer/load-balancer";
import { notify } from "../notify/notify";
import { role } from "../role/role";
import { claimsOfService } from "../service/domains";
import { service } from "../service/operations";
import { imageTimeouts, serviceTimeouts } from "../timeouts";
import { volume } from "../volume/volume";

export interface ThingType {
  readonly kind: OwnedKind;
  readonly declared: Declared<unknown>;
  /** A cluster has one, so the resource has no name. */
  readonly isSingle?: true;
  /** The attribute that names another thing of its kind, whose place and data it takes. */
  readonly takesOver?: string;
  /** The domains that a planned resource has, as far as they are known. Absent: it has none. */
  readonly claims?: (planned: never) => readonly Claim[];
  /** The limit of a create by the attribute `timeouts`. Absent: it has none. */
  readonly createMs?: (given: never) => number;
}

const serviceType: ThingType = {
  kind: "service",
  declared: service,
  createMs: (given) => timeoutMs(serviceTimeouts, given, "create"),
};

/** The resources that are things in a cluster, by Terraform's type. */
export const thingTypes: Readonly<Record<string, ThingType>> = {
  covey_service: { ...serviceType, claims: claimsOfService },
  covey_load_balancer: { ...serviceType, claims: claimsOfBalancer },
  covey_image: {
    kind: "image",
    declared: image,
    createMs: (given) => timeoutMs(imageTimeouts, given, "create"),
  },
  covey_job: { kind: "job", declared: job },
  covey_volume: { kind: "volume", declared: volume, takesOver: "renamed_from" },
  covey_role: { kind: "role", declared: role },
  covey_framework: { kind: "framework", declared: framework },
  covey_notify: { kind: "notify", declared: notify, isSingle: true },
  covey_backup: { kind: "backup", declared: backup, isSingle: true },
};

/** One thing in one cluster. */
export interface Thing extends ThingType {
  readonly name: string;
  /** The attribute `cluster`. */
  readonly cluster: string;
  readonly access: AccessKey;
  /** Its key among the cluster's owners. */
  readonly key: string;
}

export function thingOf(type: ThingType, { name = type.kind, cluster }: ThingModel): Thing {
  return { ...type, name, cluster, access: accessOf(cluster), key: `${type.kind}/${name}` };
}

/** The thing whose place this one takes by the change from `prior`. undefined: there is none. */
export function takenOver(
  type: ThingType,
  model: ThingModel,
  prior: ThingModel | undefined,
): Thing | undefined {
  if (type.takesOver === undefined) return undefined;
  const name = model[type.takesOver];
  const isNew = typeof name === "string" && name !== prior?.[type.takesOver];
  return isNew ? thingOf(type, { ...model, name }) : undefined;
}
