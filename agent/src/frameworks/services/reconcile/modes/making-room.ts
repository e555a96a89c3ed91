/** If a new instance finds no place, an old one ends first, but only if its node then has room. */
import { leastOf } from "../../../../model/scale";
import { addResources, noResources, normalisePorts } from "../../../../model/sharing/resources";
import { taskResources } from "../../../../model/task/task";
import { remembering } from "../../../kit/node-facts";
import { Placing, type PlacingTerms, type Room, unranked } from "../../../kit/placement";
import { fixedPort } from "../../../kit/ports";
import { placingTerms } from "../../placement/terms";
import { isBlocked, mayKill } from "../../state/hold";
import type { Instance } from "../../state/instance";
import { lacksRoom } from "../../state/service-state";
import { type Sight, sightOf } from "../../state/sight";
import type { Kill } from "../plan";
import { numbersInput, numbersOf, spareInstances } from "./numbers";

/** An old instance that may end for a new one of its service. */
interface Spare {
  readonly sight: Sight;
  readonly instance: Instance;
}

/** For a service with a number of instances. `old`: the instances that it can spare, in their order. */
export function makeRoom(sight: Sight, old: () => readonly Instance[]): Kill[] {
  const { spec, holds, search } = sight.service;
  // The pool tells a yielding instance of no node, and an old one above `min` may go in any case.
  const lacksIdleRoom = spec.yields === true && sight.counts.good >= leastOf(spec);
  if (isBlocked(holds, "making-room") || !(search.unplaced || lacksIdleRoom)) return [];
  const spares = sparesOf(sight, old());
  const enough = spares.find((one) => lacksIdleRoom || wouldMakeRoom(one, []));
  return (enough ? [enough] : portCycle(sight, spares)).map(killFor);
}

/** For a service with an instance on each node. The successor must run on the node of the old one. */
export function makeRoomOnNode(sight: Sight, old: readonly Instance[]): Kill[] {
  if (!lacksRoom(sight.service)) return [];
  const terms = { need: sight.service.spec, facts: remembering(sight.cluster.nodes.facts) };
  const spare = sparesOf(sight, old).find(
    ({ instance }) =>
      !hasRoom(sight, terms, instance.node) && hasRoom(sight, terms, instance.node, instance),
  );
  return spare ? [killFor(spare)] : [];
}

function sparesOf(sight: Sight, old: readonly Instance[]): Spare[] {
  return old
    .filter((instance) => mayKill(sight.service.holds, instance))
    .map((instance) => ({ sight, instance }));
}

function killFor({ sight, instance }: Spare): Kill {
  return { instance, reason: `makes room for version ${sight.service.version}`, makesRoom: true };
}

/**
 * Old instances on one node whose services want each other's fixed ports. Each would wait for the
 * next for ever, so they end together. Empty: none of `own` is in such a cycle.
 */
function portCycle({ service: self, cluster, at }: Sight, own: readonly Spare[]): Spare[] {
  if (own.length === 0) return [];
  const all = [...cluster.seeking].flatMap((name) => {
    if (name === self.spec.name) return own;
    const service = cluster.services.get(name);
    if (!service?.search.unplaced || service.spec.volumes || service.spec.everywhere) return [];
    const sight = sightOf(cluster, service, at);
    const input = numbersInput(sight);
    return sparesOf(sight, spareInstances(input, numbersOf(input)));
  });
  const holders = ({ sight, instance: { node } }: Spare): Spare[] => {
    const { spec } = sight.service;
    const wanted = spec.ports.map((port) => fixedPort(port, spec.network));
    const holds = ({ spec: { ports } }: Instance): boolean =>
      ports.some(({ hostPort, front }) => wanted.includes(front ?? hostPort));
    return all.filter(({ instance }) => instance.node === node && holds(instance));
  };
  for (const first of own) {
    const reached = new Set(holders(first));
    for (const one of reached) for (const next of holders(one)) reached.add(next);
    const cycle = [...reached];
    if (reached.has(first) && cycle.length > 1 && fitTogether(cycle)) return cycle;
  }
  return [];
}

/** Whether each new instance fits with its predecessor's resources and the others' ports. */
function fitTogether(cycle: readonly Spare[]): boolean {
  const all = cycle.map(({ instance }) => instance);
  return cycle.every((one) => wouldMakeRoom(one, all));
}

/** Whether an instance fits on the node with the resources that were left there, once `old` is gone. */
function hasRoom(
  { cluster: { nodes } }: Sight,
  terms: Pick<PlacingTerms<Room>, "need" | "facts">,
  node: string,
  old?: Instance,
): boolean {
  const more = old ? taskResources(old.spec) : noResources;
  const seen = nodes.lastSeen.get(node);
  const room = {
    node,
    attributes: nodes.fit.get(node) ?? {},
    free: addResources(seen?.free ?? noResources, more),
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const placing = new Placing({ ...terms, going: old && [old], rooms: [room], tasks: [] });
  return placing.next().kind === "placed";
}

/** Whether a new instance would fit on the node of this old one if that were gone, and the ports of `others` free. */
function wouldMakeRoom({ sight, instance: spare }: Spare, others: readonly Instance[]): boolean {
  const { node } = spare;
  const seen = sight.cluster.nodes.lastSeen.get(node);
  const own = taskResources(spare.spec);
  const ports = others.flatMap(({ spec }) => taskResources(spec).ports);
  const given = { ...own, ports: normalisePorts([...own.ports, ...ports]) };
  const room = {
    node,
    attributes: seen?.attributes ?? {},
    free: seen ? addResources(seen.free, given) : given,
    nextPort: seen?.nextPort ?? 0,
    ...unranked,
  };
  const terms = placingTerms(sight, [room]);
  const tasks = terms.tasks.filter((one) => one !== spare);
  return new Placing({ ...terms, tasks, going: [spare, ...others] }).next().kind === "placed";
}
