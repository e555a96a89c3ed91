import { type Construct, Lazy, type TerraformResource } from "./engine";
import { Job } from "./generated/job";
import { LoadBalancer } from "./generated/load-balancer";
import { Node } from "./generated/node";
import { Service } from "./generated/service";
import { Survival } from "./generated/survival";
import { Volume } from "./generated/volume";
import { checked } from "./late";

interface Surviving extends Construct {
  readonly name: string;
  readonly accessKey: string;
  readonly nodes: readonly { readonly name: string }[];
}

/** @throws RangeError unless `servers` is 0 or 1 */
export function declareSurvival(cluster: Surviving, servers: number): void {
  const error = () =>
    new RangeError(
      `cluster '${cluster.name}': survives is ${servers}, must be 0 or 1; 'covey what-if NODE NODE' tells the cost of several servers`,
    );
  // A node's id is its name, which has no underscore.
  const survival = new Survival(cluster, "cluster_survival", {
    cluster: cluster.accessKey,
    servers: checked(servers, () => servers === 0 || servers === 1, error),
    nodes: Lazy.listValue({ produce: () => cluster.nodes.map(({ name }) => name) }),
  });
  // Its plan must follow all that it judges. With 0 it judges nothing, and should silence the others.
  const kinds = servers === 0 ? [Node] : [Node, Service, Job, Volume, LoadBalancer];
  const produce = (): string[] =>
    cluster.node
      .findAll()
      .filter((one): one is TerraformResource => kinds.some((kind) => one instanceof kind))
      .map((one) => `${one.terraformResourceType}.${one.friendlyUniqueId}`);
  survival.addOverride("depends_on", Lazy.anyValue({ produce }));
}
