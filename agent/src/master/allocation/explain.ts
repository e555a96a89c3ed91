import { amountWords } from "../../model/sharing/resources";
import type { Refusal } from "../../model/sharing/scheduler";
import type { Claimant } from "./claimant";
import { ineligibility } from "./eligibility";
import type { Hindrance } from "./offering";
import { Offering } from "./offering";
import type { AllocatorState } from "./state";
import type { SupplyNode } from "./supply-node";
import { isWorth } from "./claimant";
import type { Scalars, ScalarUnits } from "./quantity/scalars";
import {
  addScaled,
  at,
  copyScalars,
  kinds,
  scalarKinds,
  unitsOf,
  zeroScalars,
} from "./quantity/scalars";
import { mayUse } from "../../model/sharing/role";
import { owed, roomBesideGuarantees, roomUnderLimits } from "./roles";
import type { Role } from "./roles";
import { sumInto, sumOf, unreserved } from "./supply-node";

export type Reason = Omit<Refusal, "node">;

const held = { rule: "held", message: "room is being made on it for a task that waits" };

/**
 * Why this framework is not offered this node. The reason is computed from the current state,
 * because a cycle records nothing. undefined: the next cycle may offer the node.
 */
export function explain(
  state: AllocatorState,
  node: SupplyNode,
  who: { readonly framework: string; readonly role: string },
  nowMs: number,
): Refusal | undefined {
  const reason =
    explainAbsence(node) ??
    (node.held ? held : undefined) ??
    ofClaimant(state, who) ??
    ofPair(state, node, who, nowMs);
  return reason && { node: node.name, ...reason };
}

/** Why the node is not offered to anybody. undefined: it is. */
export function explainAbsence(node: SupplyNode): Reason | undefined {
  if (node.inactive) return node.inactive;
  return node.closed
    ? { rule: "maintenance", message: "it is out of service, as scheduled" }
    : undefined;
}

function ofClaimant(
  state: AllocatorState,
  who: { readonly framework: string; readonly role: string },
): Reason | undefined {
  const framework = state.frameworks.get(who.framework);
  const name = `framework '${who.framework}'`;
  if (!framework?.active) return { rule: "unsubscribed", message: `${name} is not subscribed` };
  const claimant = framework.claimants.get(who.role);
  if (!claimant?.member) return { rule: "role", message: `${name} is not in role '${who.role}'` };
  if (claimant.suppressed)
    return { rule: "suppressed", message: `${name} has suppressed its offers` };
  return undefined;
}

function ofPair(
  state: AllocatorState,
  node: SupplyNode,
  who: { readonly framework: string; readonly role: string },
  nowMs: number,
): Reason | undefined {
  const claimant = state.claimant(who.framework, who.role);
  const hindrance = new Offering(state).hindrance(claimant, node, "fair");
  return hindrance && reasonOf(hindrance, { state, node, claimant, nowMs });
}

/** Why the framework could not use the node whatever was free there. */
export function explainIneligibility(
  claimant: Claimant,
  node: SupplyNode,
  region: string | undefined,
): Reason | undefined {
  const found = ineligibility(claimant, node, region);
  return found && ofAbilities(found, claimant);
}

function ofAbilities(
  lacking: NonNullable<ReturnType<typeof ineligibility>>,
  { framework }: Claimant,
): Reason {
  switch (lacking) {
    case "region":
      return { rule: "region", message: `it is in another region than the master` };
    case "gpus":
      return { rule: "gpus", message: `it has gpus, which '${framework.name}' does not use` };
    case "constraint":
      return { rule: "constraint", message: "the framework's offer constraints exclude it" };
  }
}

interface Case {
  readonly state: AllocatorState;
  readonly node: SupplyNode;
  readonly claimant: Claimant;
  readonly nowMs: number;
}

function reasonOf(hindrance: Hindrance, given: Case): Reason | undefined {
  switch (hindrance) {
    case "declined":
      return ofFilter(given);
    case "too-little":
      return explainTooLittle(given.state, given.node, given.claimant);
    // Occurs only in the stage of guarantees.
    case "nothing-owed":
      return undefined;
    default:
      return ofAbilities(hindrance, given.claimant);
  }
}

function ofFilter({ node, claimant, nowMs }: Case): Reason | undefined {
  const untilMs = claimant.filters.get(node)?.untilMs ?? nowMs;
  if (untilMs <= nowMs) return undefined;
  const seconds = Math.ceil((untilMs - nowMs) / 1000);
  const message = `framework '${claimant.framework.name}' declined it and is asked again in ${seconds} s`;
  return { rule: "declined", message };
}

const words = scalarKinds.map((kind) => amountWords[kind]);

/** Says which resource the node lacks for the claimant, and who keeps it if it is there. */
function explainTooLittle(state: AllocatorState, node: SupplyNode, claimant: Claimant): Reason {
  const { role, framework } = claimant;
  const { minimum } = framework;
  const usable = zeroScalars();
  for (const stock of node.free)
    if (mayUse(role.path, stock.role)) addScaled(usable, stock.scalars, 1);
  if (!isWorth(usable, minimum)) {
    const lacking = lackingOf(usable, minimum);
    const least = wordsOf(lacking, (k) => leastOf(minimum, k));
    const amounts = { needed: unitsAt(lacking, (k) => leastOf(minimum, k)), free: unitsOf(usable) };
    const message = `has ${freeWords(node, claimant, usable)} free; '${framework.name}' takes at least ${least}`;
    return isWorth(sumInto(zeroScalars(), node.free), minimum)
      ? {
          rule: "reserved",
          message: `${message}, and the rest is reserved for other roles`,
          ...amounts,
        }
      : { rule: "resources", message, ...amounts };
  }
  const within = lessened(usable, node, (k) => roomUnderLimits(role, k));
  const [overLimit] = lackingOf(within, minimum);
  if (overLimit !== undefined && !isWorth(within, minimum)) return ofLimit(claimant, overLimit);
  const beside = lessened(usable, node, (k) =>
    roomBesideGuarantees(owed(role, k), at(state.available, k), at(state.roles.headroom, k)),
  );
  return ofGuarantee(state, role, lackingOf(beside, minimum)[0] ?? 0);
}

function ofLimit({ role, framework }: Claimant, k: number): Reason {
  const left = (one: Role): number => Math.max(0, at(one.limit, k) - at(one.consumed, k));
  const tightest = role.limited.reduce((a, b) => (left(b) < left(a) ? b : a), role);
  const message = `the quota of role '${tightest.path}' allows only ${amount(left(tightest), k)} more`;
  return {
    rule: "quota-limit",
    message,
    needed: unitsAt([k], () => leastOf(framework.minimum, k)),
    free: unitsAt([k], () => left(tightest)),
    roles: [tightest.path],
  };
}

/**
 * Roles above the claimant's own hold resources back only for the roles below them, which are named
 * themselves.
 */
function ofGuarantee({ roles }: AllocatorState, role: Role, k: number): Reason {
  const missing = (one: Role): number => at(one.guarantee, k) - at(one.consumed, k);
  const [first, ...others] = [...roles.guaranteed()]
    .filter((one) => missing(one) > 0 && !mayUse(role.path, one.path))
    .sort((a, b) => missing(b) - missing(a) || (a.path < b.path ? -1 : 1));
  const whose = first
    ? `the guarantee of role '${first.path}', which lacks ${amount(missing(first), k)}`
    : "guarantees of other roles";
  const more = others.length > 0 ? `, and for ${others.length} more` : "";
  const message = `the free resources are kept for ${whose}${more}`;
  // The reader may have no right to see other roles, so the data names no more than the sentence.
  return { rule: "quota-guarantee", message, roles: first ? [first.path] : [] };
}

/** `usable`, with at most `room` of the unreserved resources. */
function lessened(usable: Scalars, node: SupplyNode, room: (k: number) => number): Scalars {
  const rest = zeroScalars();
  copyScalars(usable, rest);
  for (let k = 0; k < kinds; k++)
    rest[k] = at(rest, k) - Math.max(0, at(unreserved(node).scalars, k) - room(k));
  return rest;
}

function lackingOf(amounts: Scalars, minimum: readonly Scalars[]): number[] {
  return words.flatMap((_, k) => (minimum.some((one) => at(one, k) > at(amounts, k)) ? [k] : []));
}

function leastOf(minimum: readonly Scalars[], k: number): number {
  return Math.min(...minimum.map((one) => at(one, k)).filter((least) => least > 0));
}

/** Names disk, gpus and ports only if the node has some or the framework needs them. */
function freeWords(node: SupplyNode, { role, framework }: Claimant, free: Scalars): string {
  const told = words.flatMap((_, k) =>
    k < 2 || sumOf(node.total, k) > 0 || framework.minimum.some((one) => at(one, k) > 0) ? [k] : [],
  );
  const ports = node.free
    .filter((stock) => mayUse(role.path, stock.role))
    .flatMap((stock) => stock.ports)
    .reduce((sum, { begin, end }) => sum + end - begin + 1, 0);
  const anyPorts = node.total.some((stock) => stock.ports.length > 0);
  return wordsOf(told, (k) => at(free, k), anyPorts ? [`${ports} ports`] : []);
}

function wordsOf(
  which: readonly number[],
  of: (k: number) => number,
  more: readonly string[] = [],
): string {
  const all = [...which.map((k) => amount(of(k), k)), ...more];
  return all.length < 2 ? all.join("") : `${all.slice(0, -1).join(", ")} and ${all.at(-1) ?? ""}`;
}

function unitsAt(which: readonly number[], of: (k: number) => number): ScalarUnits {
  return Object.fromEntries(
    scalarKinds.flatMap((kind, k) => (which.includes(k) ? [[kind, of(k) / 1000]] : [])),
  );
}

function amount(thousandths: number, k: number): string {
  return `${thousandths / 1000} ${words[k] ?? ""}`;
}
