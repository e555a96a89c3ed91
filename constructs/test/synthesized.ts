import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, type ClusterProps, Host } from "../src/index";

/** A resource in Terraform's JSON. */
export interface Resource {
  readonly name: string;
  readonly env: Record<string, string>;
  readonly secrets: Record<string, string>;
  readonly depends_on: readonly string[];
  readonly [attribute: string]: unknown;
}

/**
 * Synthesizes a cluster of one node with the declared things.
 * @returns a function that finds a resource, such as `("service", "shop")`
 */
export function synthesized(
  declare: (cluster: Cluster, stack: TerraformStack) => void,
  props: Partial<ClusterProps> = {},
  host = Host.local(),
): (type: string, name: string) => Resource {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1, ...props });
  cluster.addNode("a", host);
  declare(cluster, stack);
  const { resource } = printed(JSON.parse(Testing.synth(stack))) as {
    resource: Record<string, Record<string, Resource>>;
  };
  return (type, name) => {
    const found = Object.values(resource[`covey_${type}`] ?? {}).find((one) => one.name === name);
    if (!found) throw new Error(`the program has no ${type} '${name}'`);
    return found;
  };
}

/** Terraform's configuration as the provider gets it, with the values of Covey's own programs. */
export function printed<T>(configuration: T): T {
  return JSON.parse(JSON.stringify(configuration), (_, value: unknown) => {
    const json = typeof value === "string" && /^\$\{sensitive\((["[{].*)\)\}$/.exec(value)?.[1];
    return json ? (JSON.parse(json, sorted) as unknown) : value;
  }) as T;
}

/** The engine writes an object's keys in this order. */
function sorted(_: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The service without the attributes whose change restarts nothing. */
export function running(service: object): object {
  return { ...service, system: undefined, scratch: undefined, program_digest: undefined };
}
