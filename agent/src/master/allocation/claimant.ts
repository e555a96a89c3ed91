import type { OfferConstraints } from "../../model/sharing/offer-wishes";
import type { Stock } from "./quantity/stock";
import type { Scalars, ScalarUnits } from "./quantity/scalars";
import { covers, isZero, scalarsOf } from "./quantity/scalars";
import type { Role } from "./roles";
import type { SupplyNode } from "./supply-node";

/** The terms that a framework states when it subscribes or updates itself. */
export interface FrameworkTerms {
  /** At least one. '*' is an ordinary role, except that nothing can be reserved for it. */
  readonly roles: readonly string[];
  /**
   * The framework can use gpus. Otherwise it is not offered machines that have some (Mesos
   * GPU_RESOURCES).
   */
  readonly gpus: boolean;
  /** The framework also wants machines outside the master's region (Mesos REGION_AWARE). */
  readonly regionAware: boolean;
  /**
   * An offer must contain at least one of these amounts. undefined: the allocator's own minimum
   * applies.
   */
  readonly minimum: readonly ScalarUnits[] | undefined;
}

export interface Framework {
  readonly name: string;
  terms: FrameworkTerms;
  minimum: readonly Scalars[];
  active: boolean;
  /** By role. */
  readonly claimants: Map<string, Claimant>;
}

/** A framework in one of its roles: a leaf of the fair tree, and the receiver of offers. */
export interface Claimant {
  readonly framework: Framework;
  readonly role: Role;
  readonly leaf: number;
  /** false: the framework has left the role but still holds something in it. */
  member: boolean;
  suppressed: boolean;
  /** As the fair tree knows it. */
  wants: boolean;
  constraints: OfferConstraints;
  readonly filters: Map<SupplyNode, Filter>;
  /** Nodes on which the claimant holds something. */
  readonly on: Set<SupplyNode>;
}

/** Resources that a claimant has refused for a while. */
export interface Filter {
  readonly kind: "filter";
  readonly claimant: Claimant;
  readonly node: SupplyNode;
  readonly untilMs: number;
  /** Offers of at most these resources are held back. */
  readonly refused: readonly Stock[];
}

/**
 * The smallest useful offer: what the smallest service may need. Both amounts are required, unlike
 * in Mesos, because nothing runs without cpus or without memory.
 */
export const smallest: readonly Scalars[] = [scalarsOf({ cpus: 0.01, memMiB: 4 })];

/** Ignores minimums of zero. */
export function minimumOf(terms: FrameworkTerms): readonly Scalars[] {
  const own = terms.minimum?.map((units) => scalarsOf(units)).filter((one) => !isZero(one)) ?? [];
  return own.length > 0 ? own : smallest;
}

export function isWorth(amount: Scalars, minimum: readonly Scalars[]): boolean {
  for (const one of minimum) if (covers(amount, one)) return true;
  return false;
}
