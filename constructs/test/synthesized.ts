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
  const { resource } = JSON.parse(Testing.synth(stack)) as {
    resource: Record<string, Record<string, Resource>>;
  };
  return (type, name) => {
    const found = Object.values(resource[`covey_${type}`] ?? {}).find((one) => one.name === name);
    if (!found) throw new Error(`the program has no ${type} '${name}'`);
    return found;
  };
}

/** The service without `system` and `scratch`, whose change restarts nothing. */
export function running(service: object): object {
  return { ...service, system: undefined, scratch: undefined };
}
