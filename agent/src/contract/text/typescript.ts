/** Prints parts of a user's program, for the importers and the console. */
import type { Schedule } from "../../lib/calendar/schedule";
import type { Constraint, ServiceSpec } from "../../model/service";
import { call, type Expression, type Fields, filled } from "./expression";
import { code } from "./layout";

export * from "./expression";
export { code };

/** Code by property. undefined: the property is not printed. */
export type Properties = Readonly<Record<string, string | undefined>>;

type Workload = Pick<
  ServiceSpec,
  "image" | "command" | "cpus" | "memMiB" | "memLimitMiB" | "constraints"
>;

/** Sizes and times are texts, so a program into which they are pasted needs no further import. */
export function size(mebibytes: number): string {
  return mebibytes >= 1024 && mebibytes % 1024 === 0 ? `${mebibytes / 1024}GiB` : `${mebibytes}MiB`;
}

export function duration(ms: number): string {
  const units = [
    ["h", 3_600_000],
    ["m", 60_000],
    ["s", 1000],
  ] as const;
  const [unit, unitMs] = units.find(([, one]) => ms >= one && ms % one === 0) ?? ["ms", 1];
  return `${ms / unitMs}${unit}`;
}

export function schedule({ schedule: text, timeZone }: Schedule): Expression {
  return call(`Schedule.${text.startsWith("R") ? "repeat" : "cron"}`, text, timeZone);
}

const constraintMethods: Readonly<Record<Constraint["operator"], string>> = {
  UNIQUE: "unique",
  CLUSTER: "cluster",
  GROUP_BY: "groupBy",
  LIKE: "like",
  UNLIKE: "unlike",
  MAX_PER: "maxPer",
};

export function constraint({ attribute, operator, value }: Constraint): Expression {
  const isCount = value !== undefined && (operator === "GROUP_BY" || operator === "MAX_PER");
  return call(
    `Constraint.${constraintMethods[operator]}`,
    attribute,
    isCount ? Number(value) : value,
  );
}

/** The properties that services and jobs have in common. */
export function workloadFields(workload: Workload): Fields {
  const { image, command, cpus, memMiB, memLimitMiB, constraints } = workload;
  return {
    image,
    command,
    cpus,
    memory: size(memMiB),
    memoryLimit: memLimitMiB === undefined ? undefined : size(memLimitMiB),
    constraints: filled(constraints.map(constraint)),
  };
}

/** Each field on one line, as the console shows it. */
export function propertiesOf(fields: Fields): Properties {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      value === undefined ? value : code(value),
    ]),
  );
}

export function sizeCode(mebibytes: number): string {
  return code(size(mebibytes));
}
