/** The fields by which a service follows its load. */
import type { StoredOf } from "./definition/field";
import { choice, decimal, object, text, whole } from "./definition/field";
import { taskLimits } from "./task/limits";
import { servicePattern } from "./task/task-names";

export const instancesMost = 10_000;

const loadFields = {
  kind: choice({
    words: ["requests", "cpu", "report"],
    says: "`requests`: a second, through all load balancers. `cpu`: the use of the instances' processors. `report`: a number that a service reports.",
  }),
  each: decimal({
    default: 1,
    min: 0.01,
    max: 1e12,
    says: "The load that one instance carries. With `cpu` it is a part of the instance's `cpus`, such as 0.7.",
  }),
  service: text({
    optional: true,
    pattern: servicePattern,
    says: "With `report`: the service that reports. The master asks one of its ready instances.",
  }),
  path: text({
    optional: true,
    pattern: {
      regex: /^\/[!-~]*$/,
      rule: "a path that begins with '/', without blanks, such as /backlog",
    },
    max: taskLimits.labelBytes,
    says: "With `report`: the path that the master reads by HTTP on that service's first port. If that service has a load command, the command runs instead, and finds the path in `COVEY_LOAD_PATH`.",
  }),
} as const;

export const scaleFields = {
  min: whole({ min: 0, max: instancesMost, says: "The fewest instances." }),
  max: whole({ min: 1, max: instancesMost, says: "The most instances." }),
  on: object({
    optional: true,
    fields: loadFields,
    says: "The load that the number follows. Without it, a service that yields wants `max` instances.",
  }),
  downAfterMs: whole({
    default: 300_000,
    min: 0,
    max: 86_400_000,
    says: "The service shrinks when the load has been lower for this long.",
  }),
} as const;

export type Scale = StoredOf<typeof scaleFields>;
export type LoadSource = StoredOf<typeof loadFields>;

export const loadPathVariable = "COVEY_LOAD_PATH";

/** The number of instances without which the service is not whole. */
export function leastOf(spec: {
  readonly instances: number;
  readonly scale?: Scale | undefined;
}): number {
  return spec.scale?.min ?? spec.instances;
}
