import type { Supply } from "../../contract/index";
import type { ServiceSpec } from "../../model/service";
import type { Instant } from "../../ports/framework";
import { forecast } from "../kit/forecast";
import { isReady } from "../kit/known-task";
import type { Instance } from "./instance";
import type { SchedulerState } from "./scheduler-state";
import { isWhole, type ServiceState } from "./service-state";

/** A move that finds no room in this time is given up. */
const givenUpMs = 60_000;

/**
 * Chooses one instance that moves to a node with at least two fewer of its service, as a node has
 * that joins or returns. Another one starts there first, so the number of healthy instances never
 * falls. undefined: all services are spread well.
 */
export function chooseMove(
  state: SchedulerState,
  supply: () => Supply,
  at: Instant,
): Instance | undefined {
  let free: Supply | undefined;
  for (const service of state.services.values()) {
    const found = mayMove(state, service, at) ? fullest(state, service) : undefined;
    if (found && hasBetterPlace(state, service, found, (free ??= supply()))) return found;
  }
  return undefined;
}

/** Whether an instance is moving. A move that takes too long is given up. */
export function isMoving(state: SchedulerState, at: Instant): boolean {
  const { move } = state;
  if (!move) return false;
  const { service, taskId } = move.instance;
  const present = state.counts(service).instances.get(taskId);
  if (present && at.nowMs - move.sinceMs < givenUpMs) return true;
  if (present)
    state.alter(present, (one) => {
      one.leaves = false;
    });
  state.move = undefined;
  return false;
}

function mayMove(state: SchedulerState, service: ServiceState, at: Instant): boolean {
  const { spec, unread, backoff } = service;
  if (spec.rebalance === false || spec.instances < 2 || isBoundToNodes(spec)) return false;
  if (unread || backoff.untilMs > at.nowMs) return false;
  return isWhole(service, state.counts(spec.name));
}

function isBoundToNodes({
  everywhere,
  exclusive,
  sharedPorts,
  container,
  volumes,
}: ServiceSpec): boolean {
  // The data would stay behind.
  const writesToNode = container?.volumes?.some(({ readOnly }) => !readOnly);
  return [everywhere, exclusive, sharedPorts?.length, writesToNode, volumes].some(Boolean);
}

/** The newest instance on the node that has most of them, if another node has two fewer. */
function fullest(state: SchedulerState, { spec }: ServiceState): Instance | undefined {
  const { instances, nodes } = state.counts(spec.name);
  const [first] = [...instances.values()]
    .filter(isReady)
    .sort((a, b) => nodes.on(b.node) - nodes.on(a.node) || b.knownSinceMs - a.knownSinceMs);
  if (!first) return undefined;
  const open = [...state.nodes.fit.keys()].filter((node) => !state.nodes.draining.has(node));
  return open.some((node) => nodes.on(node) <= nodes.on(first.node) - 2) ? first : undefined;
}

function hasBetterPlace(
  state: SchedulerState,
  { spec }: ServiceState,
  leaving: Instance,
  supply: Supply,
): boolean {
  const { instances, nodes } = state.counts(spec.name);
  const held = state.heldPorts(spec);
  const staying = [...instances.values()].filter((one) => one !== leaving);
  const found = forecast({
    need: spec,
    count: 1,
    supply,
    staying,
    going: [],
    explainHeldPort: (node) => held.get(node),
  });
  return Object.entries(found.nodes).some(
    ([node, count]) =>
      node !== leaving.node && count > nodes.on(node) && count <= nodes.on(leaving.node) - 1,
  );
}
