import type { Refusal } from "../../model/sharing/scheduler";
import { causeOnOnlyNode, type Home, leadingFirst } from "./leading-cause";

/** The tasks without a place, in the terms of their framework. */
export interface Unplaced {
  readonly name: string;
  readonly cpus: number;
  readonly memMiB: number;
  /** The framework's term for one task: `instance`. */
  readonly unit: string;
  /** The way out when ports are taken. */
  readonly portsWayOut: string;
  /** The attribute that says how many tasks there are; undefined: there is none. */
  readonly countedBy?: string | undefined;
  readonly home?: Home | undefined;
}

/** The sentence names at most this many nodes and counts the others. */
const nodesListed = 8;

/** Says why none of these nodes takes a task, and the way out. */
export function explainRefusals(what: Unplaced, refusals: readonly Refusal[]): string {
  if (refusals.length === 0)
    return `no node is there to take ${oneOf(what)}: add a node, or wait for one to come back`;
  const only = causeOnOnlyNode(refusals, what.home);
  if (only) return `${only.cause}. ${only.wayOut}`;
  const [lack, wayOut] = lackOf(what, refusals);
  return `${lack}: ${listRefusals(leadingFirst(refusals))}. ${wayOut}`;
}

/** The cause with one node as an example. undefined: there is no node. */
export function briefRefusals(what: Unplaced, refusals: readonly Refusal[]): string | undefined {
  const [first] = leadingFirst(refusals);
  if (!first) return undefined;
  const only = causeOnOnlyNode(refusals, what.home);
  return only?.cause ?? `${lackOf(what, refusals)[0]}. On ${first.node}: ${first.message}`;
}

export function listRefusals(refusals: readonly Refusal[]): string {
  const list = refusals.slice(0, nodesListed).map(({ node, message }) => `${node}: ${message}`);
  const more = refusals.length - list.length;
  if (more > 0) list.push(`and ${more} nodes more`);
  return list.join("; ");
}

function lackOf(what: Unplaced, refusals: readonly Refusal[]): [string, string] {
  const { name, cpus, memMiB, unit, countedBy } = what;
  const all = (test: (refusal: Refusal) => boolean) => refusals.every(test);
  const add = `or add a node that has it`;
  if (all(({ lacks }) => lacks === "memMiB"))
    return [`no node has ${memMiB} MiB of memory for one ${unit}`, `Lower 'memMiB', ${add}`];
  if (all(({ lacks }) => lacks === "cpus"))
    return [`no node has ${cpus} cpus for one ${unit}`, `Lower 'cpus', ${add}`];
  if (all(({ rule }) => rule === "resources"))
    return [
      `no node has ${cpus} cpus and ${memMiB} MiB of memory for one ${unit}`,
      `Lower 'cpus' or 'memMiB', ${add}`,
    ];
  if (all(({ rule }) => rule === "port"))
    return [`no node has the ports of '${name}' free for one ${unit}`, what.portsWayOut];
  if (all(({ rule }) => rule === "platform"))
    return [
      `the image of '${name}' runs on no node`,
      "Set 'platforms' of Image.build, or deploy again",
    ];
  if (all(({ rule }) => rule === "constraint"))
    return [
      `the constraints of '${name}' leave no node for one ${unit}`,
      `Loosen 'constraints', ${countedBy ? `lower '${countedBy}', ` : ""}or add a node that meets them`,
    ];
  if (refusals.some(({ rule }) => rule === "volume"))
    return [`no node has the volumes and capacity for ${oneOf(what)}`, "See 'covey volumes why'"];
  return [`no node takes ${oneOf(what)}`, "Free or add a node, or ask for less"];
}

function oneOf({ name, unit }: Unplaced): string {
  return `${/^[aeiou]/.test(unit) ? "an" : "a"} ${unit} of '${name}'`;
}

/**
 * By these rules the master only says that we declined a node. Then our own reason is the answer.
 */
const hollowRules: ReadonlySet<string> = new Set(["declined", "suppressed", "offered"]);

/** The master's reasons node by node, with ours where we declined the node. */
export function mergeRefusals(
  ours: ReadonlyMap<string, Refusal>,
  masters: readonly Refusal[],
): Refusal[] {
  return masters.map((refusal) =>
    hollowRules.has(refusal.rule) ? (ours.get(refusal.node) ?? refusal) : refusal,
  );
}

/** Nodes may be offered one by one, so their reasons add up. A node that takes no tasks drops out. */
export function addRefusals(
  earlier: readonly Refusal[],
  latest: readonly Refusal[],
  fit: ReadonlyMap<string, unknown>,
): Refusal[] {
  const all = [...earlier.filter(({ node }) => fit.has(node)), ...latest];
  return [...new Map(all.map((one) => [one.node, one])).values()];
}
