/**
 * A Docker volume's data lies on one node, and another node would give an instance an empty volume of
 * the same name. So the node on which such an instance has been ready is its home.
 */
import type { ServiceSpec } from "../../../model/service";
import { writesDockerVolume } from "../../../model/task/image-folders";
import { explainNode } from "../../kit/constraints";
import { isDying } from "../../kit/known-task";
import { wantedOf } from "../state/service-state";
import type { Sight } from "../state/sight";

type Seen = Omit<Sight, "at">;

/** The other kinds of services keep their nodes by their own rules. */
export function mayHaveHomes(spec: ServiceSpec): boolean {
  return writesDockerVolume(spec) && !spec.everywhere && !spec.volumes && !spec.sharedPorts;
}

/** The items of `all` that are left when each of `some` has taken one equal item away. */
export function without(all: readonly string[], some: readonly string[]): string[] {
  const left = [...all];
  for (const item of some) if (left.includes(item)) left.splice(left.indexOf(item), 1);
  return left;
}

/**
 * A node once for each instance that it has had, those with a living instance first. The homes of
 * surplus instances stay at the end, because their data is still there when the service grows again.
 */
export function homesOf({ service: { spec }, counts, cluster }: Seen): string[] {
  if (!cluster.master || !mayHaveHomes(spec)) return [];
  const all = [...counts.instances.values()];
  const elsewhere = new Set(all.filter((one) => one.hasNetworkVolumes).map(({ node }) => node));
  const present = all
    .filter((one) => one.wasReady && !isDying(one) && writesDockerVolume(one.spec))
    .map(({ node }) => node)
    .sort();
  const { facts } = cluster.nodes;
  const hasLeft = (node: string): boolean =>
    cluster.isCertain && facts.isLost(node) && !facts.lostNodes().includes(node);
  return [...present, ...without(cluster.master.homes.of(spec.name), present)].filter(
    (node) => !elsewhere.has(node) && !hasLeft(node),
  );
}

/** The homes of the wanted instances. Constraints that exclude a home give it up. */
export function wantedHomes(sight: Seen): string[] {
  const { service, cluster } = sight;
  const isAllowed = (node: string): boolean => {
    const attributes = cluster.nodes.fit.get(node) ?? cluster.nodes.lastSeen.get(node)?.attributes;
    const known = service.spec.constraints.filter(
      ({ attribute }) => attributes !== undefined || attribute === "node",
    );
    return !explainNode(known, { node, attributes: attributes ?? {} });
  };
  return homesOf(sight).filter(isAllowed).slice(0, wantedOf(service));
}

export function takesTasks({ cluster: { nodes } }: Seen, node: string): boolean {
  return nodes.fit.has(node) && !nodes.draining.has(node);
}

/** The way out for an instance that cannot run at its home. */
export function homeSentence(service: string, node: string, fault: string): string {
  return (
    `the Docker volume of '${service}' is on node '${node}', which ${fault}. ` +
    `To start with an empty volume on another node, add Constraint.unlike("node", "${node}") to the service, or remove the node`
  );
}
