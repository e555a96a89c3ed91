import type { TaskSpec } from "../task/task";

interface Place {
  readonly cluster: string;
  readonly node: string;
}

/** The interface of each network for aliases begins with this, so that a firewall's rule can name it. */
export const aliasBridgePrefix = "br-covey";

/** Docker's default bridge has no resolver at 127.0.0.11, so tasks with aliases join this network. */
export function aliasNetwork({ cluster, node }: Place): string {
  // No node's name has an underscore, so this is not the network of a local node.
  return `covey-${cluster}-${node}_aliases`;
}

/** The node's subnet of the cluster network, as a network of Docker. */
export function subnetNetwork({ cluster, node }: Place): string {
  return `covey-${cluster}-${node}_tasks`;
}

export function hasAliases({ container }: TaskSpec): boolean {
  return (container?.aliases?.length ?? 0) > 0;
}

/** The Docker network that the task's container joins. */
export function dockerNetworkOf(
  spec: TaskSpec,
  place: Place & { readonly network: string | undefined },
): string {
  if (spec.network === "host") return "host";
  if (spec.network === "cluster") return subnetNetwork(place);
  const usual = spec.container?.network ?? place.network ?? "bridge";
  return usual === "bridge" && hasAliases(spec) ? aliasNetwork(place) : usual;
}
