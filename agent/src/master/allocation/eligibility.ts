import type { OfferConstraints } from "../../model/sharing/offer-wishes";
import type { Claimant, FrameworkTerms } from "./claimant";
import type { NodeTraits, SupplyNode } from "./supply-node";
import { sumOf } from "./supply-node";

type Trait = OfferConstraints[number][number];

function meetsConstraints(traits: NodeTraits, groups: OfferConstraints): boolean {
  return groups.length === 0 || groups.some((group) => group.every((one) => holds(traits, one)));
}

function holds(traits: NodeTraits, { selector, predicate }: Trait): boolean {
  const text = selected(traits, selector);
  switch (predicate.kind) {
    case "exists":
      return text !== undefined;
    case "not-exists":
      return text === undefined;
    case "text-equals":
      return text === predicate.value;
    case "text-not-equals":
      return text !== predicate.value;
    case "text-matches":
      return text !== undefined && predicate.matches(text);
    case "text-not-matches":
      return text === undefined || !predicate.matches(text);
  }
}

function selected(traits: NodeTraits, selector: Trait["selector"]): string | undefined {
  switch (selector.kind) {
    case "hostname":
      return traits.hostname;
    case "region":
      return traits.domain?.region;
    case "zone":
      return traits.domain?.zone;
    case "attribute":
      return Object.hasOwn(traits.attributes, selector.name)
        ? traits.attributes[selector.name]
        : undefined;
  }
}

const gpus = 3;
const ofOtherRegions = 1;
const ofGpus = 2;

/** The framework's abilities as a lane of the fair tree. */
export function abilitiesOf(terms: FrameworkTerms): number {
  return (terms.regionAware ? ofOtherRegions : 0) | (terms.gpus ? ofGpus : 0);
}

/** The abilities that a framework needs before it is offered the node. */
export function laneOf(node: SupplyNode, region: string | undefined): number {
  const { domain } = node.traits;
  const remote = region !== undefined && domain !== undefined && domain.region !== region;
  // Scarce machines are kept for frameworks that can use what is scarce (Mesos
  // --filter_gpu_resources).
  return (remote ? ofOtherRegions : 0) | (sumOf(node.total, gpus) > 0 ? ofGpus : 0);
}

/** Why the framework could never use this node, whatever is free. undefined: it could. */
export function ineligibility(
  claimant: Claimant,
  node: SupplyNode,
  region: string | undefined,
): "region" | "gpus" | "constraint" | undefined {
  const missing = laneOf(node, region) & ~abilitiesOf(claimant.framework.terms);
  if (missing & ofOtherRegions) return "region";
  if (missing & ofGpus) return "gpus";
  const { constraints } = claimant;
  return constraints.length === 0 || meetsConstraints(node.traits, constraints)
    ? undefined
    : "constraint";
}
