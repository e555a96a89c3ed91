/** The calls that declare what the cluster has, with the properties that people change most. */
import type { LiveJob, RoleView, ServiceView, VolumeView } from "../contract";
import {
  code,
  constraint,
  filled,
  propertiesOf,
  schedule,
  size,
  workloadFields,
} from "../contract";
import { type Call, nameIn } from "./lines";

export function serviceCall({ spec }: Pick<ServiceView, "spec">): Call {
  const { image, ...workload } = propertiesOf(workloadFields(spec));
  return {
    method: "addService",
    name: spec.name,
    scope: spec.scope,
    properties: { image, ...countOf(spec), ...workload },
  };
}

function countOf({
  everywhere,
  instances,
  scale,
  scope,
  yields,
}: ServiceView["spec"]): Call["properties"] {
  if (!scale) return everywhere ? { everywhere: "true" } : { instances: String(instances) };
  const { min, max, on } = scale;
  const report =
    on?.kind === "report" &&
    `from(${code(nameIn(scope, on.service ?? ""))}, ${code(on.path ?? "")}, ${on.each})`;
  const load = on ? `, on: Load.${report || `${on.kind}(${on.each})`}` : "";
  return { scale: `{ min: ${min}, max: ${max}${load} }`, yields: yields ? "true" : undefined };
}

export function jobCall({ spec }: Pick<LiveJob, "spec">): Call {
  const { name, scope, schedule: text, timeZone, after, retries } = spec;
  const properties = propertiesOf({
    ...workloadFields(spec),
    schedule: text === undefined ? undefined : schedule({ schedule: text, timeZone }),
    after: filled(after?.map((one) => nameIn(scope, one))),
    retries,
  });
  return { method: "addJob", name, scope, properties };
}

export function volumeCall({ spec }: Pick<VolumeView, "spec">): Call {
  const properties = propertiesOf({
    size: size(spec.sizeMiB),
    members: spec.members > 1 ? spec.members : undefined,
    constraints: filled(spec.constraints.map(constraint)),
  });
  return { method: "addVolume", name: spec.name, scope: spec.scope, properties };
}

export function roleCall({ name, weight, guarantee, limit }: RoleView): Call {
  const [least, most] = [guarantee, limit].map(({ cpus, memMiB, diskMiB, gpus }) =>
    filled({
      cpus,
      memory: memMiB === undefined ? undefined : size(memMiB),
      disk: diskMiB === undefined ? undefined : size(diskMiB),
      gpus,
    }),
  );
  const properties = propertiesOf({ weight, guarantee: least, limit: most });
  return { method: "addRole", name, properties };
}
