/** Questions that the checks ask about the resources of a plan. */
import { leadsTo, serviceBehind } from "@covey/agent/contract";
import { allKnown } from "../known";
import type { ClusterPlan } from "../plan/record";
import type { ServiceModel } from "../service/schema";
import type { Planned } from "./planned";

const serviceTypes = ["covey_service", "covey_load_balancer"];

export function systemOf({ model }: Planned): NonNullable<ServiceModel["system"]> | undefined {
  const system = model["system"] as ServiceModel["system"] | undefined;
  return system && allKnown(system) ? system : undefined;
}

/** In messages: `HDFS 'data'` for each of its services. */
export function ownerOf(one: Planned): string {
  const system = systemOf(one);
  return system ? `${system.kind} '${system.name}'` : one.title;
}

/** The names of the volumes that a service or a job mounts. */
export function mountsOf({ model }: Planned): string[] {
  const volumes = model["volumes"] as ServiceModel["volumes"] | undefined;
  return volumes && allKnown(volumes) ? volumes.map(({ volume }) => volume) : [];
}

/** The service of the plan to which a name in DNS or the target of a link belongs. */
export function serviceIn(plan: ClusterPlan, target: string): string | undefined {
  return serviceBehind(
    target,
    (name) =>
      serviceTypes.some((type) => plan.find(type, name)) ||
      plan.destroyed.some((one) => one.name === name && serviceTypes.includes(one.type)),
  );
}

/** Whether the resource has a link to the service, or one of its names in DNS. */
export function uses({ model }: Planned, service: Planned, plan: ClusterPlan): boolean {
  // The target of a link may not be known yet.
  const targets: unknown[] = [...leadsTo(model)];
  return targets.some((one) => typeof one === "string" && serviceIn(plan, one) === service.name);
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
