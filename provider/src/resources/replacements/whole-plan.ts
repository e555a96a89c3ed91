import { leadsTo } from "@covey/agent/contract";
import { isUnknown } from "../../plugin";
import { allKnown } from "../known";
import type { ServiceModel } from "../service/schema";
import { isInSameCluster, type Planned } from "./planned";

/** A resource that the program declares. `prior` undefined: the plan creates it. */
export interface Declared extends Planned {
  readonly prior: Planned | undefined;
}

/** The resources that Terraform has planned so far. */
export interface WholePlan {
  readonly destroyed: readonly Planned[];
  readonly declared: readonly Declared[];
}

export interface Finding {
  readonly refuses: boolean;
  readonly summary: string;
  readonly detail: string;
}

/** The part of the plan that is in the same cluster as `former`. */
export function around(former: Planned, { destroyed, declared }: WholePlan): WholePlan {
  // A node has a join key in the place of an access key, and uses no service.
  const isNear = (one: Planned): boolean =>
    one.type !== "covey_node" && isInSameCluster(former, one);
  return {
    destroyed: destroyed.filter(isNear),
    declared: declared.filter((one) => isNear(one.prior ?? one)),
  };
}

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

const targets = new WeakMap<Planned["model"], ReadonlySet<string>>();

/** Whether the resource has a link to the service, or one of its names in DNS. */
export function uses({ model }: Planned, service: string | undefined): boolean {
  if (!targets.has(model)) {
    const links = isUnknown(model["links"]) ? {} : (model["links"] ?? {});
    const all = [
      ...leadsTo({ ...model, links: undefined }),
      ...(Object.values(links) as unknown[]),
    ];
    const names = all.filter((one) => typeof one === "string");
    // `NAME--LABEL` is a member or a role of the service `NAME`.
    targets.set(model, new Set(names.flatMap((one) => [one, one.split("--")[0] ?? one])));
  }
  return service !== undefined && targets.get(model)?.has(service) === true;
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
