import type { Supply } from "../../../contract/index";
import { stalledMsOf } from "../../../model/rollout";
import type { ServiceSpec } from "../../../model/service";
import { compareRanks, withTasks } from "../../../model/sharing/rank";
import type { Instant } from "../../../ports/framework";
import { forecast } from "../../kit/forecast";
import { isReady } from "../../kit/known-task";
import { crowdOf } from "../placement/ranking";
import type { Instance } from "../state/instance";
import type { SchedulerState } from "../state/scheduler-state";
import { type Sight, sightOf } from "../state/sight";
import { standingOf } from "./modes/index";

/** A move is given up if its target is not offered in this time. */
const offeredWithinMs = 60_000;
/** A longer absence is neither the restart of an agent nor its return to a new master. */
const longAbsenceMs = 60_000;

/** An instance on its way to a node with fewer instances. It ends when its successor is ready. */
interface Move {
  readonly instance: Instance;
  readonly target: string;
  readonly spec: ServiceSpec;
  readonly sinceMs: number;
  hasSuccessor: boolean;
}

/** A node that has joined or returned. Times are monotonic. */
interface Arrival {
  readonly awaySinceMs: number;
  readonly backMs: number;
  /** Services whose move to this node was given up. They do not try again. */
  readonly givenUp: Set<string>;
}

/**
 * Moves instances to nodes that join or return, one at a time. Only an instance that was placed
 * without the node moves there, so a new master, an upgrade or the death of a host moves nothing.
 */
export class Rebalancer {
  private move: Move | undefined;
  private readonly arrivals = new Map<string, Arrival>();
  private readonly awaySinceMs = new Map<string, number>();
  /**
   * When the first node was reported. A node that was never reported has been unavailable since
   * then.
   */
  private begunMs: number | undefined;

  constructor(private readonly state: SchedulerState) {}

  /** Call it before `KnownNodes.setFit`. */
  noteNode(node: string, isFit: boolean, { nowMs }: Instant): void {
    this.begunMs ??= nowMs;
    if (isFit === this.state.nodes.fit.has(node)) return;
    if (!isFit) {
      this.awaySinceMs.set(node, nowMs);
      return;
    }
    const awaySinceMs = this.awaySinceMs.get(node) ?? this.begunMs;
    this.awaySinceMs.delete(node);
    if (!this.arrivals.has(node))
      this.arrivals.set(node, { awaySinceMs, backMs: nowMs, givenUp: new Set() });
  }

  /** Begins the next move unless one is under way. Returns false if nothing is left to move. */
  advance(supply: () => Supply, at: Instant): boolean {
    this.check(at);
    if (this.move) return true;
    let free: Supply | undefined;
    for (const service of this.state.services.values()) {
      const sight = sightOf(this.state, service, at);
      if (!mayMove(sight)) continue;
      for (const [instance, target] of this.candidates(sight)) {
        if (!hasRoom(this.state, service.spec, target, (free ??= supply()))) continue;
        const { spec } = service;
        this.move = { instance, target, spec, sinceMs: at.nowMs, hasSuccessor: false };
        this.setLeaves(instance, true);
        return true;
      }
    }
    this.arrivals.clear();
    return false;
  }

  /** The only node where the service's next instance may start. undefined: any node. */
  targetOf(service: string): string | undefined {
    return this.move?.spec.name === service ? this.move.target : undefined;
  }

  /** The target was offered, and has taken the successor or refused it. */
  noteOffer(isLaunched: boolean): void {
    if (!this.move) return;
    if (isLaunched) this.move.hasSuccessor = true;
    else this.giveUp(this.move);
  }

  /** Call it before each decision: a move ends no instance of a service that has other trouble. */
  check(at: Instant): void {
    const { move, state } = this;
    if (!move) return;
    const { instance, spec } = move;
    const isPresent = state.instance(instance.spec) === instance;
    if (!isPresent || state.services.get(spec.name) === undefined) this.move = undefined;
    else if (instance.killAskedMs === undefined && !isUndisturbed(state, move, at))
      this.giveUp(move);
    // The next move does not wait for a kill that hangs.
    else if (at.nowMs - move.sinceMs >= stalledMsOf(spec)) this.move = undefined;
  }

  private giveUp({ instance, target, spec }: Move): void {
    this.move = undefined;
    this.arrivals.get(target)?.givenUp.add(spec.name);
    this.setLeaves(instance, false);
  }

  private setLeaves(instance: Instance, leaves: boolean): void {
    this.state.alter(instance, (one) => {
      one.leaves = leaves;
    });
  }

  /** For each node that has arrived, emptiest first: the newest instance of the fullest node. */
  private *candidates(sight: Sight): Iterable<readonly [Instance, target: string]> {
    const { name } = sight.service.spec;
    const crowdOn = crowdOf(sight);
    const compare = (a: string, b: string): number => compareRanks(crowdOn(a), crowdOn(b));
    const gains = (from: string, to: string): boolean =>
      compareRanks(withTasks(crowdOn(to), 1), crowdOn(from)) < 0;
    const ordered = [...sight.counts.instances.values()]
      .filter(isReady)
      .sort((a, b) => compare(b.node, a.node) || b.knownSinceMs - a.knownSinceMs);
    const fullest = ordered[0]?.node ?? "";
    const targets = [...this.arrivals]
      .filter(([node, { givenUp }]) => gains(fullest, node) && !givenUp.has(name))
      .sort(([a], [b]) => compare(a, b));
    for (const [target, arrival] of targets) {
      const found = ordered.find((one) => wasPlacedWithout(one, arrival));
      if (found && gains(found.node, target) && isOpen(this.state, target)) yield [found, target];
    }
  }
}

function wasPlacedWithout(one: Instance, { awaySinceMs, backMs }: Arrival): boolean {
  if (one.knownSinceMs > backMs) return false;
  if (backMs - awaySinceMs >= longAbsenceMs) return true;
  return !one.isAdopted && one.knownSinceMs >= awaySinceMs;
}

function isOpen({ nodes }: SchedulerState, node: string): boolean {
  return nodes.fit.has(node) && !nodes.draining.has(node);
}

/** Whether nothing has happened to the service but the move itself. */
function isUndisturbed(state: SchedulerState, move: Move, { nowMs }: Instant): boolean {
  const { spec, target, sinceMs, hasSuccessor } = move;
  const service = state.services.get(spec.name);
  const { alive, good } = state.counts(spec.name);
  return (
    service?.version === move.instance.version &&
    alive === service.spec.instances + Number(hasSuccessor) &&
    alive - good === 1 &&
    (hasSuccessor || isOpen(state, target)) &&
    nowMs - sinceMs < (hasSuccessor ? stalledMsOf(spec) : offeredWithinMs)
  );
}

function mayMove(sight: Sight): boolean {
  const { spec, unread, failures } = sight.service;
  // A service that scales has `instances` 1, and spreads anew as it grows and shrinks.
  if (spec.rebalance === false || spec.instances < 2 || isBoundToNodes(spec)) return false;
  if (unread || failures.backoff.untilMs > sight.at.nowMs) return false;
  return standingOf(sight).isWhole;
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

/** The instance that leaves counts for the constraints, because its successor starts first. */
function hasRoom(state: SchedulerState, need: ServiceSpec, node: string, all: Supply): boolean {
  const supply = { ...all, nodes: all.nodes.filter((one) => one.node === node) };
  const staying = [...state.counts(need.name).instances.values()];
  const { facts } = state.nodes;
  if (facts.isUnfit(node, need)) return false;
  return forecast({ need, count: 1, supply, facts, staying, going: [] }).placed === 1;
}
