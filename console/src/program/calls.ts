/** The calls that declare what the cluster has, with the properties that people change most. */
import type { LiveJob, RoleView, ServiceView, VolumeView } from "../contract";
import {
  code,
  constraintCode,
  listCode,
  scheduleCode,
  sizeCode,
  workloadProperties,
} from "../contract";
import type { Call } from "./lines";

export function serviceCall({ spec }: Pick<ServiceView, "spec">): Call {
  const { image, ...workload } = workloadProperties(spec);
  return {
    method: "addService",
    name: spec.name,
    properties: { image, ...countOf(spec), ...workload },
  };
}

function countOf({
  everywhere,
  instances,
  scale,
  yields,
}: ServiceView["spec"]): Call["properties"] {
  if (!scale) return everywhere ? { everywhere: "true" } : { instances: String(instances) };
  const { min, max, on } = scale;
  const report =
    on?.kind === "report" && `from(${code(on.service ?? "")}, ${code(on.path ?? "")}, ${on.each})`;
  const load = on ? `, on: Load.${report || `${on.kind}(${on.each})`}` : "";
  return { scale: `{ min: ${min}, max: ${max}${load} }`, yields: yields ? "true" : undefined };
}

export function jobCall({ spec }: Pick<LiveJob, "spec">): Call {
  const { name, schedule, timeZone, after, retries } = spec;
  const properties = {
    ...workloadProperties(spec),
    schedule: schedule === undefined ? undefined : scheduleCode({ schedule, timeZone }),
    after: listCode(after?.map(code)),
    retries: retries?.toString(),
  };
  return { method: "addJob", name, properties };
}

export function volumeCall({ spec }: Pick<VolumeView, "spec">): Call {
  const properties = {
    size: sizeCode(spec.sizeMiB),
    members: spec.members > 1 ? String(spec.members) : undefined,
    constraints: listCode(spec.constraints.map(constraintCode)),
  };
  return { method: "addVolume", name: spec.name, properties };
}

export function roleCall({ name, weight, guarantee, limit }: RoleView): Call {
  const properties = {
    weight: String(weight),
    guarantee: amountsCode(guarantee),
    limit: amountsCode(limit),
  };
  return { method: "addRole", name, properties };
}

function amountsCode({ cpus, memMiB, diskMiB, gpus }: RoleView["limit"]): string | undefined {
  const parts = [
    cpus !== undefined && `cpus: ${cpus}`,
    memMiB !== undefined && `memory: ${sizeCode(memMiB)}`,
    diskMiB !== undefined && `disk: ${sizeCode(diskMiB)}`,
    gpus !== undefined && `gpus: ${gpus}`,
  ].filter((part) => part !== false);
  return parts.length === 0 ? undefined : `{ ${parts.join(", ")} }`;
}
