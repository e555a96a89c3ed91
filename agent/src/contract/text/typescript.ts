/** Prints parts of a user's program, for the importers and the console. */
import type { Schedule } from "../../calendar/schedule";
import type { Constraint, ServiceSpec } from "../../model/service";

/** Code by property. undefined: the property is not printed. */
export type Properties = Readonly<Record<string, string | undefined>>;

type Workload = Pick<
  ServiceSpec,
  "image" | "command" | "cpus" | "memMiB" | "memLimitMiB" | "constraints"
>;

/** A value as Prettier writes it on one line. Terraform must not take a text for its own template. */
export function code(value: unknown): string {
  if (typeof value === "string" && /[$%]\{/.test(value)) return `literal(${JSON.stringify(value)})`;
  if (Array.isArray(value)) return `[${value.map(code).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value)
    .filter(([, one]) => one !== undefined)
    .map(
      ([name, one]) =>
        `${/^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name)}: ${code(one)}`,
    );
  return `{ ${fields.join(", ")} }`;
}

/** undefined for an empty list. */
export function listCode(items: readonly string[] = []): string | undefined {
  return items.length === 0 ? undefined : `[${items.join(", ")}]`;
}

export function sizeCode(mebibytes: number): string {
  return mebibytes >= 1024 && mebibytes % 1024 === 0
    ? `Size.gibibytes(${mebibytes / 1024})`
    : `Size.mebibytes(${mebibytes})`;
}

export function scheduleCode({ schedule, timeZone }: Schedule): string {
  const zone = timeZone === undefined ? "" : `, ${code(timeZone)}`;
  return `Schedule.${schedule.startsWith("R") ? "repeat" : "cron"}(${code(schedule)}${zone})`;
}

const constraintMethods: Readonly<Record<Constraint["operator"], string>> = {
  UNIQUE: "unique",
  CLUSTER: "cluster",
  GROUP_BY: "groupBy",
  LIKE: "like",
  UNLIKE: "unlike",
  MAX_PER: "maxPer",
};

export function constraintCode({ attribute, operator, value }: Constraint): string {
  const isCount = operator === "GROUP_BY" || operator === "MAX_PER";
  const second = value === undefined ? "" : `, ${isCount ? value : code(value)}`;
  return `Constraint.${constraintMethods[operator]}(${code(attribute)}${second})`;
}

/** The properties that services and jobs have in common. */
export function workloadProperties(workload: Workload): Properties {
  const { image, command, cpus, memMiB, memLimitMiB, constraints } = workload;
  return {
    image: code(image),
    command: command && code(command),
    cpus: String(cpus),
    memory: sizeCode(memMiB),
    memoryLimit: memLimitMiB === undefined ? undefined : sizeCode(memLimitMiB),
    constraints: listCode(constraints.map(constraintCode)),
  };
}
