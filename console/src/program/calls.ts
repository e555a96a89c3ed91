/** The calls that declare what the cluster has, with the properties that people change most. */
import type { LiveJob, RoleView, ServiceView, VolumeView } from "../contract";
import { type Call, listCode, type Properties, quoted, sizeCode } from "./lines";

type Workload = Pick<ServiceView["spec"], "image" | "command" | "cpus" | "memMiB" | "constraints">;
type Constraint = Workload["constraints"][number];

export function serviceCall({ spec }: Pick<ServiceView, "spec">): Call {
  const { image, ...workload } = workloadProperties(spec);
  const count = spec.everywhere ? { everywhere: "true" } : { instances: String(spec.instances) };
  return { method: "addService", name: spec.name, properties: { image, ...count, ...workload } };
}

export function jobCall({ spec }: Pick<LiveJob, "spec">): Call {
  const { name, schedule, timeZone, after, retries } = spec;
  const properties = {
    ...workloadProperties(spec),
    schedule: schedule === undefined ? undefined : scheduleCode(schedule, timeZone),
    after: listCode(after?.map(quoted)),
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

function workloadProperties({ image, command, cpus, memMiB, constraints }: Workload): Properties {
  return {
    image: quoted(image),
    command: listCode(command?.map(quoted)),
    cpus: String(cpus),
    memory: sizeCode(memMiB),
    constraints: listCode(constraints.map(constraintCode)),
  };
}

function scheduleCode(schedule: string, timeZone: string | undefined): string {
  const words = timeZone === undefined ? [schedule] : [schedule, timeZone];
  const method = schedule.startsWith("R") ? "repeat" : "cron";
  return `Schedule.${method}(${words.map(quoted).join(", ")})`;
}

const constraintMethods: Readonly<Record<Constraint["operator"], string>> = {
  UNIQUE: "unique",
  CLUSTER: "cluster",
  GROUP_BY: "groupBy",
  LIKE: "like",
  UNLIKE: "unlike",
  MAX_PER: "maxPer",
};

function constraintCode({ attribute, operator, value }: Constraint): string {
  const isCount = operator === "GROUP_BY" || operator === "MAX_PER";
  const second = value === undefined ? "" : `, ${isCount ? value : quoted(value)}`;
  return `Constraint.${constraintMethods[operator]}(${quoted(attribute)}${second})`;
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
