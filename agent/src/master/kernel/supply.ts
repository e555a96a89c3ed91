import type { Offered } from "../allocation/index";
import type { MemberStatus } from "../../model/mesh/member";
import { shutsDown } from "../../model/node/maintenance";
import type { AdmittedNode, NodeInfo } from "../../model/node/node-info";
import {
  type NodeReserved,
  nothingReserved,
  suppliedPortions,
} from "../../model/sharing/reservations";
import { faultDomainOf } from "../../model/sharing/offer-wishes";
import type { Refusal } from "../../model/sharing/scheduler";
import type { KernelNode, KernelState, KernelFramework } from "./state";
import type { Supply } from "../../contract/index";

/** The kernel knows all nodes. The allocator knows only those that have attached in this term. */
export function newNode(admitted: AdmittedNode): KernelNode {
  return {
    admitted,
    info: undefined,
    attached: false,
    attachedAtMs: undefined,
    lostAtMs: undefined,
    drainUntilMs: undefined,
    reserved: nothingReserved(admitted.name),
    reservationUpdates: [],
    storing: undefined,
    unavailability: undefined,
    used: undefined,
    tasks: new Set(),
    offers: new Map(),
  };
}

/**
 * Tells the allocator what the node offers now. Frameworks that had declined parts of it are asked
 * again.
 */
export function supply(state: KernelState, info: NodeInfo, reserved: NodeReserved): void {
  const { name, address, attributes, resources, reserved: own = [] } = info;
  const terms = {
    hostname: address,
    attributes,
    domain: faultDomainOf(attributes),
    resources: suppliedPortions(resources, own, reserved),
  };
  if (state.allocator.hasNode(name)) state.allocator.updateNode(name, terms);
  else state.allocator.addNode(name, terms);
}

/** Call this whenever something changes that `unfitReason` depends on. */
export function updateAvailability(state: KernelState, name: string): void {
  const node = state.nodes.get(name);
  const away = isUp(state.members.get(name)) && !node?.attached;
  if (!away) state.missing.delete(name);
  else if (!state.missing.has(name)) state.missing.set(name, state.at.nowMs);
  if (!node || !state.allocator.hasNode(name)) return;
  const why = unfitReason(state, name, node);
  if (why) state.allocator.deactivateNode(name, why);
  else state.allocator.reactivateNode(name);
}

/** Why nothing of the node can be offered. undefined: it is fit. */
export function unfitReason(
  state: KernelState,
  name: string,
  node: KernelNode,
): Pick<Refusal, "rule" | "message"> | undefined {
  const status = state.members.get(name);
  if (status === "dead")
    return { rule: "unreachable", message: "the mesh has lost it: it is dead or cut off" };
  if (status === "left") return { rule: "left", message: "it has left the cluster" };
  if (!node.attached)
    return {
      rule: "detached",
      message: `its agent is not connected to the master (the mesh sees it ${status ?? "not at all"})`,
    };
  const leaving = leavingReason(state, name, node);
  if (leaving !== undefined) return { rule: "draining", message: leaving };
  if (state.deactivated.has(name))
    return { rule: "deactivated", message: "an operator has deactivated it" };
  const unhealthy = node.info?.unhealthy;
  if (unhealthy !== undefined) return { rule: "unhealthy", message: unhealthy };
  return node.storing
    ? { rule: "reserving", message: "its reservations are being stored" }
    : undefined;
}

function leavingReason(
  state: KernelState,
  name: string,
  { admitted, info }: KernelNode,
): string | undefined {
  if (admitted.gone === "now") return "it was drained and is gone until an operator undrains it";
  if (admitted.draining) return "it is being drained";
  return shutsDown(state, name, info) ? "it is shutting down" : undefined;
}

/** A `suspect` node counts as up: its agent may well return before the mesh has decided. */
function isUp(status: MemberStatus | undefined): boolean {
  return status === "alive" || status === "suspect";
}

/**
 * The resources that a framework could have in one of its roles if all open offers, and `returned`, were free.
 */
export function freeSupply(
  state: KernelState,
  framework: KernelFramework | undefined,
  role = framework?.roles[0],
  returned: readonly Offered[] = [],
): Supply {
  if (!framework || role === undefined)
    return { nodes: [], refusals: [], underLimits: {}, besideGuarantees: {} };
  const offered = [...[...state.offers.values()].map(({ offer }) => offer), ...returned];
  const { nodes, refusals, ...room } = state.allocator.outlook(
    { framework: framework.id, role },
    offered,
  );
  return {
    nodes: nodes.map((one) => {
      const { info, unavailability: unavailability } = state.nodes.get(one.node) ?? {};
      return { ...one, attributes: info?.attributes ?? {}, unavailability };
    }),
    refusals: [...refusals, ...neverSeen(state)],
    ...room,
  };
}

/** Nodes that have not attached in this term. The allocator does not know them. */
function neverSeen(state: KernelState): Refusal[] {
  return [...state.nodes].flatMap(([name, node]) => {
    const why = state.allocator.hasNode(name) ? undefined : unfitReason(state, name, node);
    return why ? [{ node: name, ...why }] : [];
  });
}
